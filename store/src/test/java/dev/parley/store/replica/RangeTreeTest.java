package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RangeTreeTest {
    private record Item(int id, KeyRange range) {}

    private final RangeTree<Item> tree = new RangeTree<>(this::examine, Comparator.comparingInt(Item::id));
    private int examined;

    private KeyRange examine(Item item) {
        examined++;
        return item.range();
    }

    static Key randomKey(Random random) {
        return Key.of(Integer.toString(random.nextInt(60), 4));
    }

    /** Includes ranges that are empty, inverted or without an end. */
    static KeyRange randomRange(Random random) {
        Key start = randomKey(random);
        return switch (random.nextInt(10)) {
            case 0 -> new KeyRange(start.bytes(), Optional.empty());
            case 1, 2, 3 -> KeyRange.single(start);
            case 4, 5, 6 -> KeyRange.prefix(start.bytes());
            default -> new KeyRange(start.bytes(), Optional.of(randomKey(random).bytes()));
        };
    }

    private List<Item> containing(Key key) {
        List<Item> found = new ArrayList<>();
        tree.forEachContaining(key, found::add);
        found.sort(Comparator.comparingInt(Item::id));
        return found;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void searchesAgreeWithAList(long seed) {
        Random random = new Random(seed);
        List<Item> items = new ArrayList<>();
        for (int id = 0; id < 2_000; id++) {
            if (random.nextInt(300) < items.size()) {
                tree.remove(items.remove(random.nextInt(items.size())));
            } else {
                items.add(new Item(id, randomRange(random)));
                tree.add(items.getLast());
            }
            Key key = randomKey(random);
            KeyRange range = randomRange(random);
            assertEquals(
                    items.stream().filter(item -> item.range().contains(key)).toList(), containing(key));
            assertEquals(
                    items.stream().filter(item -> item.range().equals(range)).findFirst(), tree.firstWith(range));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ascending", "descending", "shuffled"})
    void aSearchExaminesAFewOfTenThousandPrefixes(String arrival) {
        List<Item> items = new ArrayList<>();
        for (int id = 10_000; id < 20_000; id++) {
            items.add(new Item(id, KeyRange.prefix(Bytes.utf8(id + "/"))));
        }
        if (arrival.equals("shuffled")) {
            Collections.shuffle(items, new Random(1));
        }
        (arrival.equals("descending") ? items.reversed() : items).forEach(tree::add);
        Item everything = new Item(0, KeyRange.ALL);
        tree.add(everything);

        for (Item item : items) {
            examined = 0;
            assertEquals(List.of(everything, item), containing(Key.of(item.id() + "/key")));
            // Each of the two matches takes one path, and an AVL tree of this size has at most 18 levels.
            assertTrue(examined <= 2 * 18, examined + " ranges");
            tree.remove(item);
        }
    }
}
