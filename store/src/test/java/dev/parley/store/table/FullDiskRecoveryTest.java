package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.DiskShortage.Garbage;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateStore.Room;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.file.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A disk that refuses writes accepts them again after deletes and a compaction. The disk fails the test if a write does not fit. */
final class FullDiskRecoveryTest {
    private static final long MIB = 1 << 20;
    private static final long RESERVE = 2 * MIB;
    private static final int LARGE_VALUE = 10_000;

    private final Queue<Runnable> background = new ArrayDeque<>();
    private final Map<Key, NavigableMap<Long, Version>> history = new HashMap<>();
    private final Map<Bytes, Bytes> cells = new HashMap<>();
    private SplittableRandom random = new SplittableRandom(1);
    private SimulatedDisk disk = new SimulatedDisk(4 << 20);
    private TableStore store = open();
    private long revision;
    private long compaction;
    private long nowNanos;
    private int backgroundTasks;

    /** No permit is ever granted, because a full disk must not wait for other nodes. */
    private TableStore open() {
        background.clear();
        return TableStore.open(
                disk,
                TableConfig.DEFAULT.withFlushBytes(200 << 10).withReserve(RESERVE),
                background::add,
                () -> new UUID(1, 1),
                (task, timeout) -> new CompletableFuture<>());
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void put(int key, int valueBytes) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        write(key, new Version.Live(revision + 1, revision + 1, 1, 0, "", Bytes.wrap(value)));
    }

    private void delete(int key) {
        write(key, new Version.Tombstone(revision + 1));
    }

    private void write(int number, Version version) {
        Key key = Key.of("tenant" + number % 3 + "/" + number);
        revision++;
        history.computeIfAbsent(key, unused -> new TreeMap<>()).put(revision, version);
        store.map().put(Keyspace.KV, key, version);
        store.map().record(new RevisionRecord(revision, 0, "n1", "", List.of(new Change(Keyspace.KV, key))));
        publish();
    }

    private void publish() {
        store.publish(new Position(new LogIndex(store.position().applied().value() + 1), 0, revision));
        tick(10_000_000L);
    }

    private void tick(long nanos) {
        nowNanos += nanos;
        store.maintain(nowNanos);
        while (!background.isEmpty()) {
            backgroundTasks++;
            background.remove().run();
            nowNanos += 500_000_000L;
        }
    }

    private void settle() {
        for (int i = 0; i < 300; i++) {
            tick(1_000_000_000L);
        }
    }

    /** Returns the number of puts. A merge's copy can cause refusals for a moment, so the disk counts as full only when it stays so. */
    private int fill(int valueBytes, int keysMax) {
        int puts = 0;
        while (store.room() == Room.ENOUGH) {
            while (store.room() == Room.ENOUGH) {
                put(puts++ % keysMax, valueBytes);
            }
            settle();
        }
        return puts;
    }

    private void compact(long upTo) {
        compaction = upTo;
        TableScript.putCompaction(store.map(), upTo);
        publish();
    }

    private void deleteEveryThird(int keys) {
        for (int key = 0; key < keys; key += 3) {
            assertNotEquals(Room.SPENT, store.room(), "deletes are refused");
            delete(key);
        }
    }

    private Garbage garbage() {
        return store.diskShortage().orElseThrow().garbage().orElseThrow();
    }

    private List<Table> tables() {
        return ((LayeredState) store.map()).layers().tables();
    }

    /** Leaves one large table, as a version without a limit on tables did. */
    private void writeOneTable(int keys, int puts) {
        for (int i = 0; i < puts; i++) {
            put(i % keys, LARGE_VALUE);
        }
        compact(1);
        settle();
        store.rewrite(1);
        settle();
        assertEquals(1, tables().size());
    }

    @ParameterizedTest
    @CsvSource({"10000, 16", "800, 7"})
    void deletingEveryThirdKeyFreesWhatTheShortageAnnounced(int valueBytes, int mebibytes) {
        disk.capacity(mebibytes * MIB);
        int keys = fill(valueBytes, Integer.MAX_VALUE);
        assertTrue(disk.freeBytes() < 2 * RESERVE, "refused with " + disk.freeBytes() + " bytes free");
        assertTrue(tables().size() < 48, tables().size() + " tables");
        deleteEveryThird(keys);
        settle();
        long announced = garbage().historyBytes();
        long before = disk.usedBytes();
        assertReadable();
        compact(revision);
        settle();
        long freed = before - disk.usedBytes();
        assertEquals(Room.ENOUGH, store.room());
        assertTrue(freed > before / 4, freed + " of " + before);
        assertEquals((double) freed, (double) announced, freed / 4.0);
        assertReadable();
    }

    @Test
    void overwrittenValuesAreFreedOnlyBelowTheCompaction() {
        disk.capacity(8 * MIB);
        fill(LARGE_VALUE, 100);
        assertReadable();
        long before = disk.usedBytes();
        compact(revision / 2);
        settle();
        assertEquals(Room.ENOUGH, store.room());
        assertTrue(disk.usedBytes() < before * 3 / 4, disk.usedBytes() + " of " + before);
        assertReadable();
    }

    @Test
    void anOversizedTableIsSplitWhileItsCopyStillFits() {
        // The versions of one key fill more than a part.
        writeOneTable(2, 300);
        disk.capacity(30 * MIB);
        settle();
        assertEquals(1, tables().size(), "there is plenty of room");
        disk.capacity(disk.usedBytes() * 2 + RESERVE / 2);
        settle();
        assertEquals(1, tables().size(), "the copy would cause refusals of deletes");
        disk.capacity(10 * MIB);
        settle();
        assertTrue(tables().size() >= 4, tables().size() + " tables");
        assertReadable();
    }

    @Test
    void aTableWhoseRestDoesNotFitNeedsExactlyTheRoomThatTheShortageNames() {
        writeOneTable(400, 400);
        disk.capacity(disk.usedBytes() + RESERVE * 3 / 4);
        deleteEveryThird(400);
        compact(revision);
        settle();
        Garbage stuck = garbage();
        assertEquals(134.0 * LARGE_VALUE, (double) stuck.compactedBytes(), 100_000);
        assertTrue(
                stuck.neededBytes() > 266L * LARGE_VALUE && stuck.neededBytes() < 350L * LARGE_VALUE, stuck::toString);
        long used = disk.usedBytes();

        disk.capacity(used + stuck.neededBytes() - 1);
        backgroundTasks = 0;
        settle();
        assertEquals(0, backgroundTasks, "the table was scanned again");
        assertEquals(used, disk.usedBytes());

        disk.capacity(used + stuck.neededBytes());
        settle();
        assertTrue(disk.usedBytes() < used * 4 / 5, disk.usedBytes() + " of " + used);
        assertReadable();
    }

    static LongStream seeds() {
        return LongStream.range(0, Tier.seeds(4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void crashesDuringTheRecoveryLoseNothingAndReviveNothing(long seed) {
        random = new SplittableRandom(seed);
        disk.capacity(6 * MIB);
        while (store.room() == Room.ENOUGH) {
            writeAtRandom();
        }
        settle();
        long before = disk.usedBytes();
        disk.capacity(before + RESERVE * 3 / 4);
        compact(revision - random.nextInt(50));
        store.requestFlush();
        while (!store.durable().equals(store.position())) {
            tick(1);
        }
        int crashes = 0;
        // Later crashes come after more steps, so that the recovery ends.
        while (crashesWithin(random.nextInt(4 + 2 * crashes))) {
            crashes++;
            disk = disk.afterCrash(random);
            disk.capacity(before + RESERVE * 3 / 4);
            store = open();
            assertReadable();
        }
        assertTrue(crashes > 2, crashes + " crashes");
        assertEquals(Room.ENOUGH, store.room());
        assertReadable();
    }

    private boolean crashesWithin(int steps) {
        disk.crashAfter(steps);
        try {
            settle();
            disk.crashAfter(Integer.MAX_VALUE);
            return false;
        } catch (SimulatedDisk.Crash expected) {
            return true;
        }
    }

    private void writeAtRandom() {
        Bytes name = Bytes.utf8("cell" + random.nextInt(40));
        if (random.nextInt(4) == 0) {
            cells.remove(name);
            store.map().removeCell(name);
        } else if (random.nextInt(4) == 0) {
            Bytes content = Bytes.utf8("at " + revision);
            cells.put(name, content);
            store.map().putCell(name, content);
        }
        if (random.nextInt(3) == 0) {
            delete(random.nextInt(300));
        } else {
            put(random.nextInt(300), random.nextBoolean() ? LARGE_VALUE : 100);
        }
    }

    /** Compares the store with the model at the compaction revision, at the newest one, and in between. */
    private void assertReadable() {
        long oldest = Math.max(1, compaction);
        try (StateView view = store.view()) {
            for (long at : List.of(oldest, (oldest + revision) / 2, revision)) {
                Map<Key, Version> expected = new HashMap<>();
                history.forEach((key, versions) -> {
                    Optional<Version> live = Optional.ofNullable(versions.floorEntry(at))
                            .map(Map.Entry::getValue)
                            .filter(Version.Live.class::isInstance);
                    live.ifPresent(version -> expected.put(key, version));
                    assertEquals(live, view.liveAt(Keyspace.KV, key, at), () -> key + " at " + at);
                });
                List<Key> listed = new ArrayList<>();
                view.scan(Keyspace.KV, KeyRange.ALL, at, false, (key, version) -> {
                    assertEquals(expected.get(key), version);
                    return listed.add(key);
                });
                assertEquals(expected.size(), listed.size());
                assertTrue(view.revision(at).isPresent(), "the record of " + at);
            }
            Map<Bytes, Bytes> found = new HashMap<>();
            view.cells(Bytes.utf8("cell"), (name, content) -> found.put(name, content) == null);
            assertEquals(cells, found);
        }
    }
}
