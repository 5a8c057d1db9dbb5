package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.Version;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EmptyRangesTest {
    private static final int KEYS = 5_000;
    private static final int SCRIPT_KEYS = 1_000;

    private static Key key(int number) {
        return Key.of("k%05d".formatted(number));
    }

    private static Version.Live live(long revision) {
        return new Version.Live(revision, revision, 1, 0, "", Bytes.EMPTY);
    }

    // -- what scans cost ------------------------------------------------------------------------------------------

    /** Counts the entries that scans look at. */
    private static final class Counted implements Layer {
        private final MemTable table;
        private long steps;
        private final List<Bytes> begins = new ArrayList<>();

        Counted(MemTable table) {
            this.table = table;
        }

        @Override
        public Optional<Version> version(Probe probe) {
            return table.version(probe);
        }

        @Override
        public Optional<RevisionRecord> record(long revision) {
            return table.record(revision);
        }

        @Override
        public Optional<CellState> cell(Probe probe) {
            return table.cell(probe);
        }

        @Override
        public Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse) {
            begins.add(Bytes.wrap(reverse ? to : from));
            Iterator<VersionEntry> entries = table.versions(from, to, reverse);
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return entries.hasNext();
                }

                @Override
                public VersionEntry next() {
                    steps++;
                    return entries.next();
                }
            };
        }

        @Override
        public Iterator<CellEntry> cells(byte[] from, byte[] to) {
            return table.cells(from, to);
        }
    }

    private final MemTable table = new MemTable();
    private final Counted counted = new Counted(table);
    private final EmptyRanges empty = new EmptyRanges(0);

    private long firstCosts(boolean reverse, long revision, int expected) {
        counted.steps = 0;
        LayeredMap map = new LayeredMap(List.of(counted), revision, empty, DeletedRanges.NONE);
        assertEquals(
                List.of(key(expected)),
                Compare.scan(map, Keyspace.KV, KeyRange.prefix(Bytes.utf8("k")), revision, reverse, 1).stream()
                        .map(Compare.Found::key)
                        .toList());
        return counted.steps;
    }

    private void put(int number, long revision) {
        empty.written(table.put(Keyspace.KV, key(number), live(revision)));
    }

    private void delete(int number, long revision) {
        table.put(Keyspace.KV, key(number), new Version.Tombstone(revision));
    }

    @Test
    void onlyTheFirstListPassesWhatWasDeleted() {
        for (int number = 0; number <= 2 * KEYS; number++) {
            put(number, number + 1);
        }
        long revision = 2 * KEYS + 1;
        for (int number = 0; number <= 2 * KEYS; number++) {
            if (number != KEYS) {
                delete(number, ++revision);
            }
        }
        for (boolean reverse : new boolean[] {false, true}) {
            assertTrue(firstCosts(reverse, revision, KEYS) >= KEYS);
            long again = firstCosts(reverse, revision, KEYS);
            assertTrue(again < 10, again + " steps");
        }
    }

    /** Whoever deletes a large range in parts begins each behind the last, and has no layer bring the deleted keys in order. */
    @Test
    void aScanBeginsBehindWhatIsKnownToBeEmpty() {
        for (int number = 0; number < 10; number++) {
            put(number, number + 1);
        }
        byte[] bound = EncodedKeys.versionBound(Keyspace.KV, key(5).bytes());
        for (boolean reverse : new boolean[] {false, true}) {
            byte[] outer = EncodedKeys.versionBound(Keyspace.KV, Bytes.utf8(reverse ? "l" : "k"));
            EmptyRanges known = new EmptyRanges(0);
            known.found(reverse ? bound : outer, reverse ? outer : bound, 10);
            counted.begins.clear();
            var map = new LayeredMap(List.of(counted), 10, known, DeletedRanges.NONE);
            assertEquals(
                    5,
                    Compare.scan(map, Keyspace.KV, KeyRange.prefix(Bytes.utf8("k")), 10, reverse, 10)
                            .size());
            assertEquals(List.of(Bytes.wrap(bound)), counted.begins);
        }
    }

    @Test
    void aRangeOfOneKeyIsLookedUpInsteadOfScanned() {
        put(1, 1);
        put(2, 2);
        delete(1, 3);
        var map = new LayeredMap(List.of(counted), 3, empty, DeletedRanges.NONE);
        KeyRange one = KeyRange.single(key(1));

        assertEquals(
                List.of(key(1)),
                Compare.scan(map, Keyspace.KV, one, 2, false, 10).stream()
                        .map(Compare.Found::key)
                        .toList());
        assertEquals(List.of(), Compare.scan(map, Keyspace.KV, one, 3, false, 10));
        assertEquals(List.of(), counted.begins);
    }

    /** The first of a queue costs no more with each that was taken, though every list comes after another change. */
    @Test
    void takingTheFirstOfAQueueStaysCheap() {
        for (int number = 0; number < KEYS; number++) {
            put(number, number + 1);
        }
        long revision = KEYS;
        long most = 0;
        for (int number = 0; number < KEYS - 1; number++) {
            most = Math.max(most, firstCosts(false, revision, number));
            delete(number, ++revision);
            put(KEYS + number, ++revision);
        }
        assertTrue(most < 200, most + " steps");
    }

    // -- what they find -------------------------------------------------------------------------------------------

    private final ModelMap model = new ModelMap();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private long revision;

    private void change(StateMap map, int first, int count, boolean delete, long at) {
        for (int number = first; number < Math.min(SCRIPT_KEYS, first + count); number++) {
            map.put(Keyspace.KV, key(number), delete ? new Version.Tombstone(at) : live(at));
        }
        map.record(new RevisionRecord(at, at, "n1", "", List.of()));
    }

    private void change(TableStore store, int first, int count, boolean delete) {
        revision++;
        change(model, first, count, delete, revision);
        change(store.map(), first, count, delete, revision);
        store.publish(new Position(new LogIndex(revision), revision, revision));
        store.maintain(revision);
        while (!background.isEmpty()) {
            background.remove().run();
        }
    }

    private void compare(StateView view, SplittableRandom random, String what) {
        long at = random.nextInt(4) == 0
                ? random.nextLong(view.position().revision() + 1)
                : view.position().revision();
        int from = random.nextInt(SCRIPT_KEYS);
        KeyRange range = random.nextBoolean()
                ? KeyRange.prefix(Bytes.utf8("k00" + random.nextInt(10)))
                : new KeyRange(
                        key(from).bytes(),
                        Optional.of(key(from + random.nextInt(SCRIPT_KEYS)).bytes()));
        boolean reverse = random.nextBoolean();
        int limit = random.nextBoolean() ? 2 : 500;
        assertEquals(
                Compare.scan(model, Keyspace.KV, range, at, reverse, limit),
                Compare.scan(view, Keyspace.KV, range, at, reverse, limit),
                () -> what + ", " + range + " at " + at + " of " + view.position() + (reverse ? " backwards" : ""));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @Tag("slow")
    void scansOfNewAndOldStatesFindWhatLives(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TableConfig config = TableConfig.DEFAULT.withFlushLogEntries(40).withMerging(2, 4);
        try (TableStore store = TableStore.open(new SimulatedDisk(), config, background::add, () -> new UUID(1, 1))) {
            change(store, 0, SCRIPT_KEYS, false);
            List<StateView> views = new ArrayList<>();
            for (int round = 0; round < 150; round++) {
                boolean large = random.nextInt(3) == 0;
                change(
                        store,
                        random.nextInt(SCRIPT_KEYS),
                        1 + random.nextInt(large ? 500 : 3),
                        large ? random.nextInt(4) > 0 : random.nextBoolean());
                if (random.nextInt(8) == 0) {
                    views.add(store.view());
                }
                try (StateView newest = store.view()) {
                    compare(newest, random, "seed " + seed);
                }
                if (!views.isEmpty()) {
                    compare(views.get(random.nextInt(views.size())), random, "old view, seed " + seed);
                }
            }
            views.forEach(StateView::close);
        }
    }

    @Test
    void rangesWithLongBoundsAreLimitedBySize() {
        EmptyRanges ranges = new EmptyRanges(0);
        List<byte[]> starts = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            starts.add(longBound(2 * i));
            ranges.found(starts.getLast(), longBound(2 * i + 1), 1);
        }

        long kept = starts.stream()
                .filter(start -> ranges.reach(start, 1, false).isPresent())
                .count();

        assertEquals(MemoryBudget.SCAN_SHORTCUTS.bytes() / 4 / (2 * 1_024), kept);
    }

    private static byte[] longBound(int number) {
        return ByteBuffer.allocate(1_024).putInt(number).array();
    }
}
