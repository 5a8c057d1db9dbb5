package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.watch.SharedSteps;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import dev.parley.store.watch.WatchCursor.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class RangeChangesTest {
    private final TableStore store = TableStore.open(
            new SimulatedDisk(),
            TableConfig.DEFAULT.withFlushLogEntries(700).withMerging(2, 4),
            Runnable::run,
            () -> new UUID(1, 1));
    private final List<Key> history = new ArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();

    private record Counting(MapView source, AtomicInteger reads) implements ReadThrough {
        @Override
        public Optional<RevisionRecord> revision(long revision) {
            reads.incrementAndGet();
            return source.revision(revision);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void write(Keyspace keyspace, String name, boolean delete) {
        Key key = Key.of(name);
        history.add(key);
        long revision = history.size();
        store.map()
                .put(
                        keyspace,
                        key,
                        delete
                                ? new Version.Tombstone(revision)
                                : new Version.Live(revision, revision, 1, 0, "", Bytes.EMPTY));
        store.map()
                .record(new RevisionRecord(revision, 0, "n1", "", List.of(new RevisionRecord.Change(keyspace, key))));
        store.publish(new Position(new LogIndex(revision), revision, revision));
        store.maintain(revision);
    }

    private void assertCatchesUp(StateView view, KeyRange range, long from) {
        long newest = view.position().revision();
        var cursor = new WatchCursor(new Watch(range, Watch.Filter.ALL), from);
        var steps = new SharedSteps(new Counting(view, reads), newest);
        for (long revision = from; revision <= newest; revision++) {
            Key key = history.get((int) revision - 1);
            if (range.contains(key)) {
                assertEquals(new Step.Changed(revision, List.of(key)), steps.advance(cursor));
            }
        }
        assertEquals(new Step.AtEnd(), steps.advance(cursor));
        assertEquals(newest + 1, cursor.next());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void oldAndNewViewsMissNoChangeThroughMergesAndCompactions(long seed) {
        var random = new SplittableRandom(seed);
        List<StateView> views = new ArrayList<>();
        for (int round = 0; round < 40; round++) {
            if (round % 16 == 15) {
                ClusterState.giveUpHistoryBelow(store.map(), history.size() / 2);
            }
            for (int i = 0; i < 150; i++) {
                write(Keyspace.KV, randomName(random), random.nextBoolean());
            }
            views.add(store.view());
            for (int i = 0; i < 10; i++) {
                StateView view = random.nextBoolean() ? views.getLast() : views.get(random.nextInt(views.size()));
                Key key = Key.of(randomName(random));
                assertCatchesUp(
                        view,
                        random.nextBoolean() ? KeyRange.single(key) : KeyRange.prefix(key.bytes()),
                        random.nextLong(
                                Math.max(1, ClusterState.compactionRevision(view)),
                                view.position().revision()));
            }
        }
        views.forEach(StateView::close);
    }

    /** Short names are frequent, and are the prefixes of many others. */
    private static String randomName(SplittableRandom random) {
        return Integer.toBinaryString(random.nextInt(1 << random.nextInt(1, 8)));
    }

    @Test
    void theWatchesOfALargeQuietRangeShareOneSearch() {
        for (int i = 0; i < 6_000; i++) {
            write(Keyspace.KV, (i < 3_000 ? "quiet/" : "busy/") + i, false);
        }
        try (StateView view = store.view()) {
            for (int i = 0; i < 300; i++) {
                assertCatchesUp(view, KeyRange.prefix(Bytes.utf8("quiet/")), 3_000 + i);
            }
        }
        assertTrue(reads.get() < 3_000, reads + " revisions were read");
    }

    @Test
    void aNamedClientDoesNotSkipTheStepOfARollout() {
        write(Keyspace.KV, "a", false);
        write(Keyspace.CONFIG_TRAIL, "a", false);
        write(Keyspace.CONFIG, "a", false);
        try (StateView view = store.view()) {
            var named = new ClientMap(view, new ConfigClient("web-1", List.of()), ClientMap.Reader.NOBODY);
            assertEquals(2, view.unchangedUpTo(Keyspace.CONFIG, KeyRange.ALL, 0));
            assertEquals(1, named.unchangedUpTo(Keyspace.CONFIG, KeyRange.ALL, 0));
        }
    }

    @Test
    void watchesOfQuietKeysDoNotReadTheChangesOfTheirNeighbours() {
        for (int i = 0; i < 2_000; i++) {
            write(Keyspace.KV, i == 1_000 ? "7/quiet" : i % 100 + "/busy", false);
        }
        try (StateView view = store.view()) {
            for (int i = 0; i < 100; i++) {
                assertCatchesUp(view, KeyRange.prefix(Bytes.utf8(i + "/quiet")), 1);
            }
        }
        assertTrue(reads.get() < 200, reads + " revisions were read");
    }
}
