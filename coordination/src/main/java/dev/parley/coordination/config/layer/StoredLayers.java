package dev.parley.coordination.config.layer;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Lists the layers that have entries. */
public final class StoredLayers {
    public static final int SEEKS_MAX = 100_000;

    /** Explains why {@link #list} has no result. */
    public static final String TOO_MANY = "The services cannot be listed, because the configuration has more than "
            + SEEKS_MAX + " layers and entries outside layers.";

    private StoredLayers() {}

    /**
     * Seeks from one layer to the next, so that the cost depends on the number of layers and not on their entries.
     *
     * @param scan visits the entries of a range in the order of their paths
     * @return the prefixes of the layers; empty if there are too many
     */
    public static Optional<List<String>> list(KeyRange range, BiConsumer<KeyRange, MapView.Visitor> scan) {
        return list(range, scan, LayerNames::isLayer);
    }

    /** @param isWanted selects among all prefixes that have two segments */
    public static Optional<List<String>> list(
            KeyRange range, BiConsumer<KeyRange, MapView.Visitor> scan, Predicate<String> isWanted) {
        List<String> layers = new ArrayList<>();
        KeyRange remaining = range;
        for (int seeks = 0; seeks < SEEKS_MAX; seeks++) {
            List<Key> first = new ArrayList<>(1);
            if (!remaining.isEmpty()) {
                scan.accept(remaining, (path, entry) -> !first.add(path));
            }
            if (first.isEmpty()) {
                return Optional.of(layers);
            }
            // An order that has outlived its values is no layer.
            Optional<String> prefix = LayerPath.split(first.getFirst())
                    .filter(path -> !LayerPath.isKeyOrder(first.getFirst()))
                    .map(LayerPath::layer);
            prefix.filter(isWanted).ifPresent(layers::add);
            KeyRange passed = prefix.map(text -> KeyRange.prefix(Bytes.utf8(text)))
                    .orElseGet(() -> KeyRange.single(first.getFirst()));
            remaining = new KeyRange(passed.end().orElseThrow(), range.end());
        }
        return Optional.empty();
    }
}
