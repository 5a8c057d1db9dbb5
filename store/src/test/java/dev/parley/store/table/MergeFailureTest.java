package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A merge is optional, so the store outlives its failure. */
final class MergeFailureTest {
    private static final int WIDTH = 3;
    private static final int TABLES_MAX = 6;

    private SimulatedDisk disk = new SimulatedDisk();
    private TableStore store = open();
    private long revision;
    private long nowNanos;

    private TableStore open() {
        TableConfig config = TableConfig.DEFAULT.withFlushLogEntries(1).withMerging(WIDTH, TABLES_MAX);
        return TableStore.open(disk, config, Runnable::run, () -> new UUID(1, 1));
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** Writes a table, which the next call of {@link #maintain} collects. */
    private void flush(int key) {
        revision++;
        var value = new Version.Live(revision, revision, 1, 0, "", Bytes.wrap(new byte[3_000]));
        store.map().put(Keyspace.KV, Key.of("k" + key), value);
        store.publish(new Position(new LogIndex(revision), 0, revision));
        store.maintain(nowNanos);
    }

    private void maintain() {
        for (int i = 0; i < 5; i++) {
            store.maintain(nowNanos);
        }
    }

    private void write(int firstKey, int lastKey) {
        for (int key = firstKey; key <= lastKey; key++) {
            flush(key);
            maintain();
        }
    }

    private boolean has(int key) {
        try (StateView view = store.view()) {
            return view.at(Keyspace.KV, Key.of("k" + key), revision).isPresent();
        }
    }

    private int tables() {
        try (Checkpoint checkpoint = store.checkpoint()) {
            return checkpoint.tables().size();
        }
    }

    private void damageFirstValue() {
        byte[] content = disk.content("1.values");
        content[1_500] ^= 1;
        disk.damage("1.values", content);
    }

    @Test
    void aMergeThatFailsAtAnyStepIsRepeatedAMinuteLater() {
        for (int step = 0; ; step++) {
            store.close();
            disk = new SimulatedDisk();
            store = open();
            revision = 0;
            write(1, WIDTH - 1);
            flush(WIDTH);
            List<String> files = disk.list();
            disk.failOnceAfter(step);
            maintain();
            if (tables() == 1) {
                assertTrue(step > 5, "the merge took only " + step + " steps");
                return;
            }
            if (step < 4) {
                assertEquals(files, disk.list(), "unfinished files after step " + step);
            }
            try (TableStore restarted = TableStore.open(
                    disk.afterCrash(new SplittableRandom(step)),
                    TableConfig.DEFAULT,
                    Runnable::run,
                    UUID::randomUUID)) {
                assertTrue(
                        restarted.map().at(Keyspace.KV, Key.of("k1"), revision).isPresent(), "step " + step);
            }

            nowNanos += MergeFailures.RETRY_DELAY.toNanos();
            maintain();
            assertEquals(1, tables(), "step " + step);
            assertTrue(has(1) && has(WIDTH));
            assertEquals(Optional.empty(), store.mergeDamage(), "a failed write is no damage");
        }
    }

    @Test
    void damagedTablesStayInUseAndNewerOnesAreStillMerged() {
        write(1, 1);
        damageFirstValue();
        write(2, 60);

        assertTrue(store.mergeDamage().orElseThrow().what().startsWith("1.values"));
        assertTrue(tables() <= WIDTH + TABLES_MAX, tables() + " tables");
        assertTrue(has(2) && has(60));
        assertThrows(DamagedTables.class, () -> has(1));
        assertFalse(rewrite());
    }

    @Test
    void aRewriteOfDamagedTablesFailsAndOneOfIntactTablesSucceeds() {
        write(1, 1);
        damageFirstValue();
        assertFalse(rewrite());

        assertTrue(store.isolateTables());
        write(1, 1);
        store.dropIsolatedTables();

        assertEquals(Optional.empty(), store.mergeDamage());
        assertFalse(disk.list().contains("1.values"));
        assertTrue(rewrite());
        assertTrue(has(1));
    }

    @Test
    void aTableThatWasJustFlushedIsIsolatedAndDroppedToo() {
        flush(1);
        assertEquals(1, tables(), "a scrub can already find damage in this table");
        assertFalse(store.isolateTables());

        maintain();
        assertTrue(store.isolateTables());
        store.dropIsolatedTables();
        assertEquals(0, tables());
    }

    @Test
    void tablesAreNotIsolatedForACopyThatWouldFillTheDisk() {
        write(1, 1);
        disk.free(TableConfig.DEFAULT.reserveBytes() + 1_000);
        assertFalse(store.isolateTables());
        disk.free(TableConfig.DEFAULT.reserveBytes() + 1_000_000);
        assertTrue(store.isolateTables());
    }

    @Test
    void onlyAViewForOptionalWorkKeepsDamageToItself() {
        List<String> reported = new ArrayList<>();
        store.onDamage((directory, damage) -> reported.add(damage));
        write(1, 1);
        damageFirstValue();
        try (StateView view = store.view()) {
            view.keepTablesOnDamage();
            assertThrows(DamagedTables.class, () -> view.at(Keyspace.KV, Key.of("k1"), revision));
        }
        assertEquals(List.of(), reported);

        assertThrows(DamagedTables.class, () -> has(1));
        assertEquals(1, reported.size());
    }

    private boolean rewrite() {
        ClusterState.giveUpHistoryBelow(store.map(), ++revision);
        store.publish(new Position(new LogIndex(revision), 0, revision));
        var result = store.rewrite(revision);
        maintain();
        assertTrue(result.isDone());
        return result.join();
    }
}
