package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.RangeRead;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.replica.MemoryDisk;
import dev.parley.store.replica.MemoryStateStore;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.RangeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A view shows keys and cells as of the same log entry, whatever is applied while it is open. The in-memory store must behave alike,
 * because other tests read its views while a replica's thread applies entries.
 */
@ParameterizedClass(name = "in memory: {0}")
@ValueSource(booleans = {false, true})
final class ViewIsolationTest {
    private static final Bytes PREFIX = Bytes.utf8("cell/");

    private final StateStore store;

    ViewIsolationTest(boolean inMemory) {
        UUID id = new UUID(1, 2);
        store = inMemory
                ? new MemoryStateStore(new MemoryDisk(id), 0, 0)
                : TableStore.open(
                        new SimulatedDisk(), TableConfig.DEFAULT.withFlushLogEntries(1), Runnable::run, () -> id);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** Rewrites a key and the revision, adds a cell, and removes the cell of the previous entry. */
    private void write(long entry) {
        store.map().put(Keyspace.KV, Key.of("a"), new Version.Live(1, entry, entry, 0, "", Bytes.EMPTY));
        store.map().record(new RevisionRecord(entry, 0, "n1", "", List.of()));
        SystemKeys.putNumber(store.map(), SystemKeys.REVISION, entry);
        store.map().putCell(Bytes.utf8("cell/" + entry), Bytes.EMPTY);
        store.map().removeCell(Bytes.utf8("cell/" + (entry - 1)));
    }

    private void apply(long entry) {
        write(entry);
        store.publish(new Position(new LogIndex(entry), 0, entry));
    }

    private static void assertHistoryAsOf(long entry, MapView view) {
        List<Long> scanned = new ArrayList<>();
        view.scan(Keyspace.KV, KeyRange.ALL, Long.MAX_VALUE, false, (key, live) -> scanned.add(live.modRevision()));
        assertEquals(List.of(entry), scanned);
        assertEquals(
                entry,
                view.at(Keyspace.KV, Key.of("a"), Long.MAX_VALUE).orElseThrow().modRevision());
        assertEquals(entry, view.revision(entry).orElseThrow().revision());
        assertEquals(Optional.empty(), view.revision(entry + 1));
    }

    private static void assertCellsAsOf(long entry, MapView view) {
        List<String> names = new ArrayList<>();
        view.cells(PREFIX, (name, content) -> names.add(name.utf8()));
        assertEquals(List.of("cell/" + entry), names);
        assertEquals(entry, ClusterState.revision(view));
    }

    @Test
    void aRangeShowsTheChangeOfTheRevisionThatItNames() {
        apply(1);
        try (StateView view = store.view()) {
            apply(2);
            var all = new RangeRead(
                    KeyRange.ALL,
                    0,
                    0,
                    RangeRead.Order.KEY,
                    false,
                    RangeRead.Revisions.ANY,
                    RangeRead.Revisions.ANY,
                    RangeRead.Content.VALUES);
            var read = assertInstanceOf(
                    RangeReader.Answer.Read.class, RangeReader.read(view, all, bytes -> {}, OptionalLong.empty()));
            assertEquals(
                    read.newest(), read.found().items().getFirst().version().modRevision());
        }
    }

    @Test
    void anOpenViewKeepsItsCellsThroughLaterEntriesAndFlushes() {
        apply(1);
        try (StateView view = store.view()) {
            for (long entry = 2; entry <= 4; entry++) {
                apply(entry);
                assertCellsAsOf(1, view);
                store.maintain(0);
                assertCellsAsOf(1, view);
            }
        }
    }

    @Test
    void cellsOfAHalfAppliedEntryAreVisibleOnlyToApply() {
        apply(1);
        write(2);
        assertCellsAsOf(2, store.map());
        try (StateView view = store.view()) {
            assertCellsAsOf(1, view);
        }
    }

    @Test
    void keysAndRevisionsOfAHalfAppliedEntryAreVisibleOnlyToApply() {
        apply(1);
        write(2);
        assertHistoryAsOf(2, store.map());
        try (StateView view = store.view()) {
            assertHistoryAsOf(1, view);
        }
    }

    @Test
    void aFlushThatEndsDuringAnEntryDoesNotPublishItsCells() {
        apply(1);
        store.maintain(0);
        apply(2);
        write(3);
        store.maintain(0);
        assertEquals(1, store.durable().revision());
        try (StateView view = store.view()) {
            assertCellsAsOf(2, view);
        }
    }
}
