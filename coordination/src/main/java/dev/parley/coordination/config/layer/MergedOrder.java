package dev.parley.coordination.config.layer;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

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

    /** Names that are served at the same place: either one listed name, or all names of a map that stays sorted. */
    private static final class Group {
        long place = Long.MAX_VALUE;
    }

    private static final Group UNPLACED = new Group();

    private final Map<String, Group> groups;

    /**
     * @param orders those of the layers, by their rank
     * @param listedName the name by which an order lists a definition
     */
    MergedOrder(List<KeyOrder> orders, List<Property> definitions, Function<Property, String> listedName) {
        if (orders.stream().allMatch(KeyOrder::isEmpty)) {
            groups = Map.of();
            return;
        }
        List<Map<String, Integer>> positions =
                orders.stream().map(KeyOrder::positions).toList();
        // Computed on demand, because only a name that no order lists needs the set of ordered maps.
        Supplier<Set<String>> ordered = Suppliers.memoize(() -> KeyOrder.sectionsOf(
                positions.stream().flatMap(layer -> layer.keySet().stream()).toList(), name -> name));
        groups = HashMap.newHashMap(definitions.size());
        Map<String, Group> byKey = HashMap.newHashMap(definitions.size());
        for (Property definition : definitions) {
            String name = listedName.apply(definition);
            int rank = definition.source().rank();
            Integer own = positions.get(rank).get(name);
            boolean isListed = own != null || positions.stream().anyMatch(layer -> layer.containsKey(name));
            Group group =
                    byKey.computeIfAbsent(isListed ? name : outermostSorted(name, ordered.get()), _ -> new Group());
            int position = own != null ? own : KeyOrder.nearest(name, positions.get(rank), Integer.MAX_VALUE);
            group.place = Math.min(group.place, ((rank + 1L) << Integer.SIZE) + position);
            groups.put(definition.name(), group);
        }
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
        return groups.isEmpty();
    }

    /** @param name of a property, or of an element of its list */
    long placeOf(String name) {
        return isSorted() ? SORTED : KeyOrder.nearest(name, groups, UNPLACED).place;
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
