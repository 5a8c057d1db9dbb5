package dev.parley.coordination.config.layer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The order in which merged values are served. As on Spring's server, the names of the weakest layer come first, a stronger layer appends
 * its new names, and an overridden name keeps its place.
 *
 * <p>A map that no layer {@linkplain KeyOrder orders} stays sorted across all layers. Its names therefore share one place, which is the
 * first that any of them has.
 */
final class MergedOrder {
    /** The place of all names if no layer has an order. */
    static final long SORTED = 0;

    private final Map<String, Long> places = new HashMap<>();

    /**
     * @param orders those of the layers, by their rank
     * @param listedName the name by which an order lists a definition
     */
    MergedOrder(List<KeyOrder> orders, List<Property> definitions, Function<Property, String> listedName) {
        if (orders.stream().allMatch(KeyOrder::isEmpty)) {
            return;
        }
        List<Map<String, Integer>> positions =
                orders.stream().map(KeyOrder::positions).toList();
        Set<String> listed = new HashSet<>();
        positions.forEach(layer -> listed.addAll(layer.keySet()));
        Set<String> ordered = KeyOrder.sectionsOf(listed, name -> name);
        Map<String, String> groups = HashMap.newHashMap(definitions.size());
        Map<String, Long> placesOfGroups = HashMap.newHashMap(definitions.size());
        for (Property definition : definitions) {
            String name = listedName.apply(definition);
            String group = listed.contains(name) ? name : outermostSorted(name, ordered);
            int rank = definition.source().rank();
            long place = ((rank + 1L) << Integer.SIZE) + KeyOrder.nearest(name, positions.get(rank), Integer.MAX_VALUE);
            groups.put(definition.name(), group);
            placesOfGroups.merge(group, place, Math::min);
        }
        groups.forEach((name, group) -> places.put(name, placesOfGroups.getOrDefault(group, Long.MAX_VALUE)));
    }

    private static String outermostSorted(String name, Set<String> ordered) {
        for (int end = 1; end < name.length(); end++) {
            if (KeyOrder.beginsKey(name.charAt(end)) && !ordered.contains(name.substring(0, end))) {
                return name.substring(0, end);
            }
        }
        return name;
    }

    boolean isSorted() {
        return places.isEmpty();
    }

    /** @param name of a property, or of an element of its list */
    long placeOf(String name) {
        return isSorted() ? SORTED : KeyOrder.nearest(name, places, Long.MAX_VALUE);
    }

    /** Items that share a place stay in the given order. */
    <T> List<T> arrange(Collection<T> items, Function<T, String> naming) {
        if (isSorted()) {
            return List.copyOf(items);
        }
        record Placed<T>(T item, long place) {}
        List<Placed<T>> placed = new ArrayList<>(items.size());
        items.forEach(item -> placed.add(new Placed<>(item, placeOf(naming.apply(item)))));
        placed.sort(Comparator.comparingLong(Placed::place));
        return placed.stream().map(Placed::item).toList();
    }
}
