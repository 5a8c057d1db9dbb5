package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.store.data.LayerPath;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the values that a service gets before a change but not after it, and that the change does not name. Names are compared as Spring
 * compares them, because a change names a setting in any of its spellings.
 */
final class DroppedValues {
    private final ChangeSource source;
    private final Findings fromLists = new Findings();
    private final Findings uncovered = new Findings();
    private final Findings fromTrees = new Findings();

    DroppedValues(ChangeSource source) {
        this.source = source;
    }

    /** @param layers the changed ones among the layers of the service */
    void check(MergedConfig before, MergedConfig after, List<ChangedLayer> layers) {
        List<String> entries = layers.stream()
                .flatMap(layer -> layer.changed().stream().filter(layer.after().entries()::containsKey))
                .map(PropertyNames::of)
                .toList();
        List<String> written = layers.stream()
                .flatMap(layer -> layer.written().stream())
                .map(Property::name)
                .toList();
        Map<String, List<String>> remaining =
                elementsByList(after.properties().stream().map(Property::name));
        // Without single elements, a value can only give way to another value of its name, or go with its entry.
        if (!remaining.isEmpty()) {
            var named = new Named(
                    relaxed(entries.stream()), removedBy(layers), elementsByList(written.stream()), remaining);
            List<Scalar> former = before.scalars();
            List<Scalar> present = after.scalars();
            checkLists(former, present, named);
            if (source == ChangeSource.ENTRIES && named.removed().isEmpty()) {
                checkUncovered(former, present, layers);
            }
            checkLists(before.relaxedScalars(), after.relaxedScalars(), named);
        }
        if (source == ChangeSource.ENTRIES) {
            checkTree(before, after, relaxed(Stream.concat(entries.stream(), written.stream())));
        }
    }

    /**
     * @param entries the names of the written entries
     * @param removed the values that the changed entries no longer define, as {@link #placeOf} writes them
     * @param written the elements that the change writes, by their list
     * @param remaining the elements that the service gets after the change, by their list
     */
    private record Named(
            NameSet entries,
            Set<String> removed,
            Map<String, List<String>> written,
            Map<String, List<String>> remaining) {}

    private void checkLists(List<Scalar> before, List<Scalar> after, Named named) {
        Set<String> kept = after.stream().map(Scalar::name).collect(Collectors.toSet());
        Map<String, List<Scalar>> lostByList = before.stream()
                .filter(value -> !kept.contains(value.name()) && !value.text().isEmpty())
                .filter(value -> !named.removed().contains(placeOf(value)))
                .collect(Collectors.groupingBy(value -> listOf(value.name()), TreeMap::new, Collectors.toList()));
        lostByList.forEach((list, lost) -> {
            List<String> remaining = named.remaining().get(list);
            if (remaining == null || (source == ChangeSource.FILES && !PropertyNames.areMapKeys(remaining))) {
                return;
            }
            // Several elements that run from 0 are the new list, so they name the rest of the old one. They do not
            // name the other members of those elements.
            List<String> written = named.written().getOrDefault(list, List.of());
            Set<String> indexes = written.stream().map(DroppedValues::indexOf).collect(Collectors.toSet());
            boolean endsList = indexes.size() > 1 && !PropertyNames.areMapKeys(written);
            for (Scalar value : lost) {
                String name = PropertyNames.relaxed(value.name());
                if (!(endsList && !indexes.contains(indexOf(value.name())))
                        && !named.entries().covers(name, list.length() + 1)) {
                    fromLists.add(layerOf(value.path()) + value.name(), "");
                }
            }
        });
    }

    /** A gap in the indexes turns a list into a map, which inherits the elements that the list has hidden. */
    private void checkUncovered(List<Scalar> before, List<Scalar> after, List<ChangedLayer> layers) {
        Set<String> known = before.stream().map(Scalar::name).collect(Collectors.toSet());
        Set<String> changed = layers.stream()
                .flatMap(layer -> layer.changed().stream().map(layer.prefix()::concat))
                .collect(Collectors.toSet());
        after.stream()
                .filter(value -> !known.contains(value.name()) && !changed.contains(value.path()))
                .forEach(value -> uncovered.add(layerOf(value.path()) + value.name(), ""));
    }

    /** A file that gives a key members names that key, whereas the path of an entry only passes through it. */
    private void checkTree(MergedConfig before, MergedConfig after, NameSet named) {
        Set<String> displaced = new HashSet<>(after.displacedNames());
        if (!displaced.isEmpty()) {
            before.displacedNames().forEach(displaced::remove);
            before.properties().stream()
                    .filter(value ->
                            displaced.contains(value.name()) && !named.covers(PropertyNames.relaxed(value.name()), 0))
                    .forEach(value -> fromTrees.add(value.source().layer() + value.name(), ""));
        }
    }

    private static NameSet relaxed(Stream<String> names) {
        return new NameSet(names.map(PropertyNames::relaxed));
    }

    private static Set<String> removedBy(List<ChangedLayer> layers) {
        Set<String> removed = new HashSet<>();
        for (ChangedLayer layer : layers) {
            placesIn(layer.before().only(layer.changed()::contains)).forEach(removed::add);
            placesIn(layer.after().only(layer.changed()::contains)).forEach(removed::remove);
        }
        return removed;
    }

    /** Each entry is read alone, because entries can hide each other. */
    private static Stream<String> placesIn(ConfigLayer layer) {
        return layer.entries().entrySet().stream()
                .map(entry -> new ConfigLayer(layer.prefix(), Map.ofEntries(entry)))
                .flatMap(single -> MergedConfig.of(List.of(single)).scalars().stream())
                .map(DroppedValues::placeOf);
    }

    private static String placeOf(Scalar value) {
        return value.path() + '\0' + PropertyNames.relaxed(value.name());
    }

    private static Map<String, List<String>> elementsByList(Stream<String> names) {
        return names.filter(name -> !indexOf(name).isEmpty()).collect(Collectors.groupingBy(DroppedValues::listOf));
    }

    private static String listOf(String name) {
        return PropertyNames.relaxed(PropertyNames.withoutIndex(name));
    }

    /** The outermost index of a name; empty if it has none. */
    private static String indexOf(String name) {
        int open = PropertyNames.withoutIndex(name).length();
        return open == name.length() ? "" : name.substring(open + 1, name.indexOf(']', open));
    }

    private static String layerOf(String path) {
        return LayerPath.split(path).orElseThrow().layer();
    }

    Stream<PlanWarning> warnings() {
        return Stream.of(
                        warning(
                                fromLists,
                                "takes away %s, because single elements replace a whole list; set the whole list instead"),
                        warning(uncovered, "brings back %s, because indexes with a gap merge like the keys of a map"),
                        warning(
                                fromTrees,
                                "takes away %s in JSON and YAML trees, because a key cannot be both a value and a section"))
                .flatMap(Optional::stream);
    }

    private static Optional<PlanWarning> warning(Findings findings, String predicate) {
        return findings.warning(
                PlanWarning.Type.DROPS_VALUES, list -> "the change also " + predicate.replace("%s", list));
    }
}
