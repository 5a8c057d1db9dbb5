package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.parley.store.Tier;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.DeletionSweep.Swept;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
final class DeletionSweepTest {
    /** The keys are long, so that few of them fill many pages. */
    private static final String PADDING = "-".repeat(900);

    private static final int KEYS = 4_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final ModelMap model = new ModelMap();
    private TableStore store = open();
    private long revision;

    static LongStream seeds() {
        return LongStream.range(0, Tier.seeds(8));
    }

    private TableStore open() {
        return TableStore.open(disk, TableConfig.DEFAULT.withMerging(3, 6), Runnable::run, () -> new UUID(1, 1));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static Key key(int number) {
        return Key.of((100_000 + number) + PADDING);
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private void write(List<Integer> numbers, boolean live) {
        revision++;
        numbers.forEach(number -> put(key(number), live));
        publish();
    }

    private void put(Key key, boolean live) {
        Version version =
                live ? new Version.Live(revision, revision, 1, 0, "", Bytes.EMPTY) : new Version.Tombstone(revision);
        model.put(Keyspace.KV, key, version);
        store.map().put(Keyspace.KV, key, version);
    }

    private void publish() {
        store.publish(new Position(new LogIndex(revision), revision, revision));
    }

    private void flush() {
        store.requestFlush();
        for (int i = 0; i < 4; i++) {
            store.maintain(0);
        }
    }

    private Layers layers() {
        return ((LayeredState) store.map()).layers();
    }

    private MapView mapWith(DeletedRanges ranges) {
        return new LayeredMap(layers().all(), Long.MAX_VALUE, new EmptyRanges(Long.MAX_VALUE), ranges);
    }

    /** A scan copies each key that it reads, so its allocations measure its work without a clock. */
    private long costOfCounting(MapView map) {
        long expected = model.count(Keyspace.KV, KeyRange.ALL, revision);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        long count = map.count(Keyspace.KV, KeyRange.ALL, revision);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertEquals(expected, count);
        return bytes;
    }

    private void assertSkipsDeletedKeys(MapView map) {
        long walking = costOfCounting(mapWith(DeletedRanges.NONE));
        long skipping = costOfCounting(map);
        assertTrue(skipping < walking / 5, skipping + " of " + walking + " bytes");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFirstScanSkipsKeysThatWereDeletedInAnyOrder(long seed) {
        List<Integer> order = new ArrayList<>(numbers(0, KEYS));
        write(order, true);
        flush();
        Collections.shuffle(order, new Random(seed));
        // The last flushes are too small to add anchors of their own, and three keys survive.
        for (int left = KEYS; left > 3; left /= 3) {
            write(order.subList(Math.max(3, left / 3), left), false);
            flush();
        }
        assertSkipsDeletedKeys(store.map());

        store.close();
        store = open();
        write(List.of(KEYS / 2), true);
        flush();
        try (StateView view = store.view()) {
            assertSkipsDeletedKeys(view);
        }
    }

    @Test
    void aScanSkipsGapsThatAreShorterThanAPage() {
        int keys = 40_000;
        for (boolean live : new boolean[] {true, false}) {
            revision++;
            for (int number = 0; number < keys; number++) {
                if (live || number % 1_500 != 0) {
                    put(Key.of("k" + (100_000 + number)), live);
                }
            }
            publish();
            flush();
        }
        assertSkipsDeletedKeys(store.map());
    }

    @Test
    void sweepsContinueWhereTheirBudgetEndedAndThenHaveNothingToDo() {
        write(numbers(0, KEYS), true);
        flush();
        write(numbers(0, KEYS), false);
        flush();

        var swept = new Swept(DeletedRanges.NONE, true);
        int sweeps = 0;
        for (; swept.unfinished() && sweeps < 100; sweeps++) {
            swept = new DeletionSweep(Optional.empty(), layers().tables(), swept.ranges(), KEYS / 4).run();
        }

        assertEquals(5, sweeps);
        assertSkipsDeletedKeys(mapWith(swept.ranges()));
        assertFalse(new DeletionSweep(Optional.empty(), layers().tables(), swept.ranges(), 1)
                .run()
                .unfinished());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void scansFindExactlyTheLiveKeysAtEveryRevision(long seed) {
        var random = new Random(seed);
        int keys = 600;
        write(numbers(0, keys), true);
        for (int round = 0; round < 60; round++) {
            int first = random.nextInt(keys);
            boolean many = random.nextBoolean();
            write(
                    numbers(first, Math.min(keys, first + 1 + random.nextInt(many ? 400 : 3))),
                    random.nextInt(many ? 5 : 2) == 0);
            if (random.nextBoolean()) {
                flush();
            }
            for (int scan = 0; scan < 4; scan++) {
                long at = random.nextBoolean() ? revision : random.nextLong(revision + 1);
                int from = random.nextInt(keys);
                var range = new KeyRange(
                        key(from).bytes(),
                        Optional.of(key(from + 1 + random.nextInt(keys)).bytes()));
                boolean reverse = random.nextBoolean();
                assertEquals(
                        Compare.scan(model, Keyspace.KV, range, at, reverse, keys),
                        Compare.scan(mapWith(layers().deleted()), Keyspace.KV, range, at, reverse, keys),
                        "round " + round);
            }
        }
    }
}
