package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.config.Spellings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The order in which files define their values.
 *
 * @param paths relative to the layer; empty if the client does not say, which leaves the stored order as it is
 */
public record FileOrder(List<String> paths, Extent extent) {
    public static final FileOrder UNKNOWN = new FileOrder(List.of(), false);

    /** Which maps get the order. */
    public enum Extent {
        /** The caller cannot store an order, and only learns where it differs. */
        NONE,
        /** The maps that have an order already, and those in which a value changes. */
        CHANGED,
        ALL
    }

    /** @param isRequested whether the maps that are still sorted get the order even if none of their values changes */
    public FileOrder(List<String> paths, boolean isRequested) {
        this(paths, isRequested ? Extent.ALL : Extent.CHANGED);
    }

    public boolean isRequested() {
        return extent == Extent.ALL;
    }

    /** @param stored the paths of the files' values, some of which have taken their {@linkplain StoredSpelling stored spelling} */
    List<String> arrange(Collection<String> stored) {
        Map<String, Integer> positions = new HashMap<>();
        for (int position = 0; position < paths.size(); position++) {
            String name = PropertyNames.of(paths.get(position));
            positions.putIfAbsent(name, position);
            positions.putIfAbsent(PropertyNames.withoutIndex(name), position);
        }
        Map<String, Integer> byPath = new HashMap<>();
        stored.forEach(path -> byPath.put(path, positionOf(PropertyNames.of(path), positions)));
        return stored.stream()
                .sorted(Comparator.comparingInt(path -> byPath.getOrDefault(path, Integer.MAX_VALUE)))
                .toList();
    }

    private static int positionOf(String name, Map<String, Integer> positions) {
        Integer exact = positions.get(name);
        if (exact != null) {
            return exact;
        }
        String variable = Spellings.variable(name);
        return Stream.of(variable, variable + "_0")
                .mapToInt(spelling -> positions.getOrDefault(spelling, Integer.MAX_VALUE))
                .min()
                .orElseThrow();
    }
}
