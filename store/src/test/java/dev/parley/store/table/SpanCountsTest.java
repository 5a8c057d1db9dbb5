package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class SpanCountsTest {
    private final ModelMap model = new ModelMap();
    private final MemTable table = new MemTable();
    private SpanCounts counts = new SpanCounts(0);
    private long revision;
    private long visited;

    /** Every second key extends the previous one by a zero byte, which the encoding has to escape. */
    private static Key key(int number) {
        return new Key(Bytes.utf8("k" + (100_000 + number / 2) + "\0".repeat(number % 2)));
    }

    private static KeyRange range(int from, int to) {
        return new KeyRange(key(from).bytes(), Optional.of(key(to).bytes()));
    }

    private static KeyRange randomRange(SplittableRandom random, int keys) {
        return random.nextInt(4) == 0 ? KeyRange.ALL : range(random.nextInt(keys / 2), random.nextInt(keys));
    }

    /** Puts or deletes consecutive keys in one revision. */
    private void write(int first, int length, boolean delete, BiConsumer<Key, Version> target) {
        revision++;
        for (int number = first; number < first + length; number++) {
            long created = model.liveAt(Keyspace.KV, key(number), revision)
                    .map(Version.Live::createRevision)
                    .orElse(revision);
            Version version = delete
                    ? new Version.Tombstone(revision)
                    : new Version.Live(created, revision, 1, 0, "", Bytes.EMPTY);
            model.put(Keyspace.KV, key(number), version);
            target.accept(key(number), version);
        }
    }

    private void write(int first, int length, boolean delete) {
        write(first, length, delete, (key, version) -> counts.written(table.put(Keyspace.KV, key, version), version));
    }

    private void write(TableStore store, int first, int length, boolean delete) {
        write(first, length, delete, (key, version) -> store.map().put(Keyspace.KV, key, version));
        store.publish(new Position(new LogIndex(revision), revision, revision));
        store.maintain(revision);
    }

    /** @param meanwhile stands for other threads, and runs before each key that the count visits */
    private void assertCount(KeyRange range, long at, Runnable meanwhile) {
        var map = new LayeredMap(List.of(table.snapshot()), at, new EmptyRanges(Long.MAX_VALUE), DeletedRanges.NONE);
        long count = counts.count(
                EncodedKeys.versionBound(Keyspace.KV, range.start()),
                LayeredMap.end(Keyspace.KV, range),
                at,
                (from, to, visitor) -> map.liveKeys(at).scan(from, to, key -> {
                    meanwhile.run();
                    visitor.accept(key);
                }));
        assertEquals(model.count(Keyspace.KV, range, at), count, () -> range + " at " + at + " of " + revision);
    }

    private long keysVisited(KeyRange range) {
        visited = 0;
        assertCount(range, revision, () -> visited++);
        return visited;
    }

    @Test
    void aRepeatedCountVisitsOnlyItsEndsAndTheSpansThatGainedOrLostKeys() {
        write(0, 20_000, false);
        assertEquals(20_000, keysVisited(KeyRange.ALL));
        assertEquals(0, keysVisited(KeyRange.ALL));
        assertTrue(keysVisited(range(1_000, 19_000)) < 256);

        write(0, 20_000, false);
        assertEquals(0, keysVisited(KeyRange.ALL));

        write(5_000, 1, true);
        assertEquals(127, keysVisited(KeyRange.ALL));
        assertEquals(0, keysVisited(KeyRange.ALL));
    }

    @Test
    void spansGrowUntilTheyFitIntoTheirMemory() {
        counts = new SpanCounts(0, 2, 5_000);
        write(0, 5_000, false);
        for (int round = 0; round < 4; round++) {
            keysVisited(KeyRange.ALL);
            assertTrue(counts.size() <= 50, counts.size() + " spans");
        }
        assertEquals(0, keysVisited(KeyRange.ALL));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void countsAreExactAmongConcurrentWritesAndCounts(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        counts = new SpanCounts(0, random.nextInt(1, 5), seed % 2 == 0 ? 2_000 : 100_000);
        write(0, 200, false);
        for (int step = 0; step < 1_000; step++) {
            randomStep(random, () -> {
                if (random.nextInt(20) == 0) {
                    randomStep(random, () -> {});
                }
            });
        }
    }

    private void randomStep(SplittableRandom random, Runnable meanwhile) {
        if (random.nextInt(3) == 0) {
            write(random.nextInt(200), random.nextInt(1, 10), random.nextInt(3) == 0);
        } else {
            long at = random.nextBoolean() ? revision : Math.max(0, revision - random.nextInt(20));
            assertCount(randomRange(random, 200), at, meanwhile);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void newAndOldViewsCountExactlyThroughFlushesAndMerges(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (TableStore store = open(10)) {
            write(store, 0, 2_000, false);
            List<StateView> views = new ArrayList<>();
            for (int round = 0; round < 100; round++) {
                write(store, random.nextInt(2_000), random.nextInt(1, 100), random.nextInt(3) == 0);
                views.add(store.view());
                for (StateView view : List.of(views.get(random.nextInt(views.size())), views.getLast())) {
                    long at = random.nextBoolean() ? Long.MAX_VALUE : random.nextLong(revision + 1);
                    KeyRange range = randomRange(random, 2_000);
                    assertEquals(
                            model.count(
                                    Keyspace.KV,
                                    range,
                                    Math.min(at, view.position().revision())),
                            view.count(Keyspace.KV, range, at));
                }
            }
            views.forEach(StateView::close);
        }
    }

    @Test
    void aCountAtACompactedRevisionDoesNotAffectLaterCounts() {
        try (TableStore store = open(1)) {
            write(store, 0, 1_000, false);
            for (int round = 0; round < 20; round++) {
                ClusterState.giveUpHistoryBelow(store.map(), revision);
                write(store, 0, 1_000, false);
            }
            try (StateView view = store.view()) {
                assertEquals(0, view.count(Keyspace.KV, KeyRange.ALL, 1), "merges have dropped the first versions");
                assertEquals(1_000, view.count(Keyspace.KV, KeyRange.ALL, revision));
            }
        }
    }

    private static TableStore open(int flushEvery) {
        TableConfig config = TableConfig.DEFAULT.withFlushLogEntries(flushEvery).withMerging(2, 4);
        return TableStore.open(new SimulatedDisk(), config, Runnable::run, () -> new UUID(1, 1));
    }
}
