package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.data.Bytes;
import dev.parley.store.table.file.Layer.CellEntry;
import dev.parley.store.table.file.Layer.CellState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CellTreeTest {
    private static final int KEYS = 300;

    private record Snapshot(CellTree tree, NavigableMap<Integer, CellState> expected) {}

    private static byte[] key(int number) {
        return ByteBuffer.allocate(4).putInt(number).array();
    }

    private static List<Map.Entry<Integer, CellState>> entries(Iterator<CellEntry> cells) {
        List<Map.Entry<Integer, CellState>> entries = new ArrayList<>();
        cells.forEachRemaining(
                cell -> entries.add(Map.entry(ByteBuffer.wrap(cell.key()).getInt(), cell.state())));
        return entries;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void everyEarlierTreeStillEqualsASortedMapOfItsTime(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Snapshot> snapshots = new ArrayList<>();
        CellTree tree = CellTree.EMPTY;
        NavigableMap<Integer, CellState> model = new TreeMap<>();
        for (int write = 0; write < 2 * KEYS; write++) {
            snapshots.add(new Snapshot(tree, new TreeMap<>(model)));
            int number = random.nextInt(KEYS);
            CellState state = new CellState.Present(Bytes.utf8("write " + write));
            tree = tree.with(key(number), state);
            model.put(number, state);
        }
        for (Snapshot snapshot : snapshots) {
            int from = random.nextInt(KEYS);
            int to = random.nextInt(from, KEYS + 1);
            assertEquals(
                    Optional.ofNullable(snapshot.expected().get(from)),
                    snapshot.tree().get(key(from)));
            assertEquals(
                    List.copyOf(snapshot.expected().subMap(from, to).entrySet()),
                    entries(snapshot.tree().range(key(from), key(to))));
            assertEquals(
                    List.copyOf(snapshot.expected().entrySet()),
                    entries(snapshot.tree().all().iterator()));
        }
    }

    /** Many cells are named by a sequence number. Without balancing, these insertions would overflow the stack. */
    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void sequentialNamesKeepTheTreeShallow(int step) {
        int count = 100_000;
        CellTree tree = CellTree.EMPTY;
        for (int i = 0; i < count; i++) {
            tree = tree.with(key(count + step * i), new CellState.Removed());
        }
        assertEquals(count, entries(tree.all().iterator()).size());
    }
}
