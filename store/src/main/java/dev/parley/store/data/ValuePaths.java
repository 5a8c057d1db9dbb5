package dev.parley.store.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The paths of a change as people read them. The {@linkplain LayerPath#KEY_ORDER order of a layer} has a path too, but is neither counted
 * nor named as a value.
 *
 * @param orderedLayers the prefixes of the layers whose order is among the paths
 */
public record ValuePaths(List<String> values, List<String> orderedLayers) {
    private static final String ORDER = "the order of keys";

    public static ValuePaths of(List<String> paths) {
        List<String> values = new ArrayList<>();
        List<String> layers = new ArrayList<>();
        paths.forEach(path -> orderedLayer(path).ifPresentOrElse(layers::add, () -> values.add(path)));
        return new ValuePaths(values, layers);
    }

    public static ValuePaths ofKeys(List<Key> paths) {
        return of(paths.stream().map(Key::toString).toList());
    }

    /** Names one path in a list of changes. */
    public static String label(String path) {
        return orderedLayer(path).map(layer -> layer + " (order of keys)").orElse(path);
    }

    private static Optional<String> orderedLayer(String path) {
        return path.endsWith(LayerPath.KEY_ORDER)
                ? LayerPath.of(path)
                        .filter(parts -> parts.entry().equals(LayerPath.KEY_ORDER))
                        .map(LayerPath::layer)
                : Optional.empty();
    }

    /** For example "3 values and the order of keys". @param naming words the values */
    public String phrase(Function<List<String>, String> naming) {
        if (orderedLayers.isEmpty()) {
            return naming.apply(values);
        }
        if (values.isEmpty()) {
            return ORDER + " under " + orderedLayers.getFirst() + (orderedLayers.size() > 1 ? " and elsewhere" : "");
        }
        return naming.apply(values) + " and " + ORDER;
    }
}
