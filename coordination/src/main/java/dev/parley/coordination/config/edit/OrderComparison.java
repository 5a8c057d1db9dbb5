package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Reordering;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which {@link KeyOrder} a layer gets when its values should follow some order.
 *
 * <p>A stored map that has no order yet stays sorted until one of its values changes. Otherwise, the first unchanged file after an upgrade
 * would restart every program that reads the layer. The new order lists such a map by its own name only.
 */
final class OrderComparison {
    /** The order is written with every new name, and shares the room of a release with the values. */
    static final int NAMES_MAX = 5_000;

    static final int BYTES_MAX = 250_000;

    /** A key in brackets may contain dots. */
    private static final Pattern KEY_OF_NAME = Pattern.compile("\\[[^\\[\\]]*+]|[^.\\[]++");

    private final KeyOrder stored;
    private final List<String> wanted;
    private final Set<String> storedPaths;
    private final Set<String> listed = new LinkedHashSet<>();
    private final KeyOrder result;

    /**
     * All paths are those of single values, relative to the layer.
     *
     * @param wanted in the wanted order
     * @param kept the other values that the layer will have
     * @param changed the values that are added, changed or deleted
     */
    OrderComparison(
            KeyOrder stored,
            Set<String> storedPaths,
            List<String> wanted,
            Collection<String> kept,
            Collection<String> changed,
            FileOrder.Extent extent) {
        boolean isRequested = extent == FileOrder.Extent.ALL;
        this.stored = stored;
        this.wanted = wanted;
        this.storedPaths = storedPaths;
        List<String> storedNames = stored.names();
        Set<String> ordered = KeyOrder.sectionsOf(storedNames, name -> name);
        ordered.addAll(KeyOrder.sectionsOf(isRequested ? wanted : changed, PropertyNames::of));
        wanted.forEach(path -> listed.add(sectionsAround(path).stream()
                .filter(section -> !ordered.contains(section))
                .findFirst()
                .orElseGet(() -> PropertyNames.of(path))));

        Set<String> known = new HashSet<>(storedNames);
        boolean mayAdd = isRequested || !changed.isEmpty();
        if (extent == FileOrder.Extent.NONE || (!mayAdd && listed.stream().noneMatch(known::contains))) {
            listed.clear();
            result = stored;
            return;
        }
        List<String> names = KeyOrder.rearranged(stillUsed(storedNames, kept), listed);
        KeyOrder candidate = KeyOrder.of(names);
        if (names.size() > NAMES_MAX || candidate.json().size() > BYTES_MAX) {
            if (isRequested) {
                throw new PlanRefusal(
                        PlanRefusal.Reason.TOO_LARGE,
                        "A layer can keep the order of at most " + NAMES_MAX + " names with " + BYTES_MAX
                                + " bytes in total. Use a list where the order matters.");
            }
            listed.clear();
            result = stored;
            return;
        }
        boolean differs = (mayAdd && !known.containsAll(listed))
                || !reorderingsBy(candidate).isEmpty();
        result = differs ? candidate : stored;
    }

    /** Outermost first. A properties file has no nesting, so there the parts of a name are its sections. */
    private static List<String> sectionsAround(String path) {
        List<String> keys = PropertyNames.keys(path);
        if (keys.size() == 1) {
            String name = keys.getFirst();
            return KEY_OF_NAME
                    .matcher(name)
                    .results()
                    .filter(key -> key.end() < name.length() && ".[".indexOf(name.charAt(key.end())) >= 0)
                    .map(key -> name.substring(0, key.end()))
                    .toList();
        }
        List<String> sections = new ArrayList<>(List.of(keys.getFirst()));
        keys.subList(1, keys.size() - 1).forEach(key -> sections.add(PropertyNames.join(sections.getLast(), key)));
        return sections;
    }

    /** Leaves out the names of deleted values, and of the maps whose keys are now listed one by one. */
    private List<String> stillUsed(List<String> storedNames, Collection<String> kept) {
        Set<String> used = KeyOrder.sectionsOf(kept, PropertyNames::of);
        used.removeAll(KeyOrder.sectionsOf(listed, name -> name));
        used.addAll(kept.stream().map(PropertyNames::of).collect(Collectors.toSet()));
        used.addAll(listed);
        return storedNames.stream().filter(used::contains).distinct().toList();
    }

    private List<Reordering> reorderingsBy(KeyOrder order) {
        List<String> existing = wanted.stream().filter(storedPaths::contains).toList();
        return Reordering.between(stored.sorted(existing), order.sorted(existing));
    }

    /** Empty if the stored order stays. */
    Optional<KeyOrder> newOrder() {
        return Optional.of(result).filter(order -> !order.equals(stored));
    }

    /** The maps whose stored keys get another order. */
    List<Reordering> reorderings() {
        return newOrder().map(this::reorderingsBy).orElse(List.of());
    }

    /** The names of the maps that will not be served in the wanted order. */
    List<String> unordered() {
        return Reordering.between(result.sorted(wanted), wanted).stream()
                .map(Reordering::name)
                .toList();
    }

    /** Whether the value is a member of an ordered map, so that the order of the maps inside it counts too. */
    boolean isOrdered(String path) {
        return listed.contains(PropertyNames.of(path));
    }
}
