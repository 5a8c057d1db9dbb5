package dev.parley.coordination.config.layer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A map whose keys change their order. Keys that are only added or removed are left out.
 *
 * @param name of the map; empty for the top level
 */
public record Reordering(String name, List<String> from, List<String> to) {
    /** Returns the maps whose keys are served in a different order after the change. */
    public static List<Reordering> between(MergedConfig before, MergedConfig after) {
        return before.orders().equals(after.orders()) ? List.of() : ofKeys(keysOf(before), keysOf(after));
    }

    private static List<List<String>> keysOf(MergedConfig config) {
        return config.inOrder(config.properties(), Property::name).stream()
                .map(config::spelling)
                .toList();
    }

    /** Compares two sequences of paths within a layer. */
    public static List<Reordering> between(List<String> before, List<String> after) {
        return ofKeys(
                before.stream().map(PropertyNames::keys).toList(),
                after.stream().map(PropertyNames::keys).toList());
    }

    private static List<Reordering> ofKeys(List<List<String>> before, List<List<String>> after) {
        // A value that comes or goes must not seem to move the map that contains it.
        Set<List<String>> common = new HashSet<>(before);
        common.retainAll(new HashSet<>(after));
        Map<List<String>, Set<String>> former = maps(before, common);
        List<Reordering> reorderings = new ArrayList<>();
        maps(after, common).forEach((map, keys) -> {
            List<String> from = List.copyOf(former.getOrDefault(map, keys));
            List<String> to = List.copyOf(keys);
            if (!from.equals(to)) {
                reorderings.add(
                        new Reordering(map.stream().reduce(PropertyNames::join).orElse(""), from, to));
            }
        });
        return reorderings;
    }

    private static Map<List<String>, Set<String>> maps(List<List<String>> values, Set<List<String>> selected) {
        Map<List<String>, Set<String>> maps = new LinkedHashMap<>();
        for (List<String> keys : values) {
            if (selected.contains(keys)) {
                for (int depth = 0; depth < keys.size(); depth++) {
                    maps.computeIfAbsent(keys.subList(0, depth), absent -> new LinkedHashSet<>())
                            .add(keys.get(depth));
                }
            }
        }
        return maps;
    }

    /** The full names of the keys that get another position. */
    public List<String> movedNames() {
        return IntStream.range(0, to.size())
                .filter(index -> !to.get(index).equals(from.get(index)))
                .mapToObj(index -> name.isEmpty() ? to.get(index) : PropertyNames.join(name, to.get(index)))
                .toList();
    }

    /** What a plan shows in place of a value's name. */
    public String label() {
        return (name + " (order of keys)").stripLeading();
    }

    /** This reordering among the differences of a plan. */
    public ValueChange asValueChange() {
        return new ValueChange(
                label(), KeyOrder.of(from).json(), KeyOrder.of(to).json());
    }
}
