package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.data.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** A promotion gives the source layer's order to the sections that it selects, and to the maps to which it adds a key. */
final class PromotedOrder {
    private PromotedOrder() {}

    /**
     * @param before the target layer
     * @param after the target layer with the promoted values
     * @param isInSection whether a name lies in a selected section
     */
    static OrderComparison of(
            ConfigLayer source, ConfigLayer before, ConfigLayer after, Predicate<String> isInSection) {
        Map<String, Bytes> former = valuesByPath(before);
        Map<String, Bytes> values = valuesByPath(after);
        Map<String, String> pathsByName = new HashMap<>();
        values.keySet().forEach(path -> pathsByName.put(PropertyNames.of(path), path));
        Set<String> extended = new HashSet<>();
        values.keySet().stream()
                .filter(path -> !former.containsKey(path))
                .forEach(path -> extended.add(mapOf(PropertyNames.of(path), path)));
        List<String> moved = source.order().names().stream()
                .map(pathsByName::get)
                .filter(Objects::nonNull)
                .filter(path -> isInSection.test(PropertyNames.of(path))
                        || extended.contains(mapOf(PropertyNames.of(path), path)))
                .distinct()
                .toList();
        if (moved.isEmpty()) {
            return new OrderComparison(
                    before.order(), former.keySet(), List.of(), values.keySet(), List.of(), FileOrder.Extent.NONE);
        }
        List<String> changed = moved.stream()
                .filter(path -> !Objects.equals(former.get(path), values.get(path)))
                .toList();
        List<String> wanted = KeyOrder.rearranged(before.order().sorted(values.keySet()), moved);
        return new OrderComparison(
                before.order(), former.keySet(), wanted, List.of(), changed, FileOrder.Extent.CHANGED);
    }

    /** The names of a properties file are all keys of the top level, so there the last dot or bracket ends the map's name. */
    private static String mapOf(String name, String path) {
        int slash = path.lastIndexOf('/');
        if (slash >= 0) {
            return PropertyNames.of(path.substring(0, slash));
        }
        return name.substring(0, Math.max(0, name.lastIndexOf(name.endsWith("]") ? '[' : '.')));
    }

    static Map<String, Bytes> valuesByPath(ConfigLayer layer) {
        Map<String, Bytes> values = new HashMap<>();
        MergedConfig.of(List.of(layer))
                .properties()
                .forEach(property -> values.put(NamedSetting.pathOf(property), property.json()));
        return values;
    }
}
