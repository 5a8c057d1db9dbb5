package dev.parley.coordination.config.edit;

import com.google.common.base.Suppliers;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.LayerPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the values that a service gets before a change but not after it, and that the change does not name. Names are compared as Spring
 * compares them, because a change names a setting in any of its spellings.
 */
final class DroppedValues {
    private static final Pattern NUMBERED_KEY = Pattern.compile("\\.([0-9]{1,2})(?=[.\\[]|$)");

    private final ChangeSource source;
    private final Slips slips;
    private final Findings fromTrees = new Findings();

    DroppedValues(ChangeSource source, Slips slips) {
        this.source = source;
        this.slips = slips;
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
            Map<String, Property> writers = new HashMap<>();
            layers.forEach(layer -> layer.written().forEach(value -> writers.putIfAbsent(value.name(), value)));
            var named = new Named(
                    relaxed(entries.stream()), removedBy(layers), elementsByList(written.stream()), writers, remaining);
            List<Scalar> former = before.scalars();
            List<Scalar> present = after.scalars();
            checkLists(former, present, named);
            checkLists(before.relaxedScalars(), after.relaxedScalars(), named);
            checkGaps(former, present, layers);
        }
        if (source == ChangeSource.ENTRIES) {
            List<String> mistaken = checkNumberedKeys(after, layers);
            checkTree(
                    before, after, relaxed(Stream.of(entries, written, mistaken).flatMap(List::stream)));
        }
    }

    /** Refuses a new entry such as {@code hosts/1} or {@code hosts.1} beside the list {@code hosts}, and returns the names of such lists. */
    private List<String> checkNumberedKeys(MergedConfig after, List<ChangedLayer> layers) {
        Supplier<ListIndexes> lists =
                Suppliers.memoize(() -> new ListIndexes(after.scalars().stream().map(Scalar::name)));
        List<String> mistaken = new ArrayList<>();
        for (ChangedLayer layer : layers) {
            for (Property value : layer.written()) {
                String entry = value.source().entry();
                String name = PropertyNames.of(entry);
                Matcher key = NUMBERED_KEY.matcher(name);
                if (!key.find() || layer.before().entries().containsKey(entry)) {
                    continue;
                }
                String list = name.substring(0, key.start());
                if (lists.get().isComplete(list)) {
                    mistaken.add(list);
                    slips.addElement(
                            layer.prefix(),
                            list,
                            "The path " + layer.prefix() + entry + " names a key, not an element of the list " + list
                                    + ".",
                            "Name the element as " + list + "[" + key.group(1) + "], or set the whole list at");
                }
            }
        }
        return mistaken;
    }

    /**
     * @param entries the names of the written entries
     * @param removed the values that the changed entries no longer define, as {@link #placeOf} writes them
     * @param written the elements that the change writes, by their list
     * @param writers what the change writes, by name
     * @param remaining the elements that the service gets after the change, by their list
     */
    private record Named(
            NameSet entries,
            Set<String> removed,
            Map<String, List<String>> written,
            Map<String, Property> writers,
            Map<String, List<String>> remaining) {}

    private void checkLists(List<Scalar> before, List<Scalar> after, Named named) {
        Set<String> kept = after.stream().map(Scalar::name).collect(Collectors.toSet());
        Map<String, List<Scalar>> lostByList = before.stream()
                .filter(value -> !kept.contains(value.name()) && !value.text().isEmpty())
                .filter(value -> !named.removed().contains(placeOf(value)))
                .collect(Collectors.groupingBy(value -> listOf(value.name()), TreeMap::new, Collectors.toList()));
        lostByList.forEach((list, lost) -> {
            List<String> remaining = named.remaining().get(list);
            List<String> written = named.written().get(list);
            if (remaining == null
                    || written == null
                    || (source == ChangeSource.FILES && !PropertyNames.areMapKeys(remaining))) {
                return;
            }
            // Several elements that run from 0 are the new list, so they name the rest of the old one. They do not
            // name the other members of those elements.
            Set<String> indexes = written.stream().map(DroppedValues::indexOf).collect(Collectors.toSet());
            boolean endsList = indexes.size() > 1 && !PropertyNames.areMapKeys(written);
            for (Scalar value : lost) {
                String name = PropertyNames.relaxed(value.name());
                if (!(endsList && !indexes.contains(indexOf(value.name())))
                        && !named.entries().covers(name, list.length() + 1)) {
                    String element = written.getFirst();
                    String layer = Objects.requireNonNull(named.writers().get(element))
                            .source()
                            .layer();
                    slips.addElement(
                            layer,
                            element,
                            "The element " + layer + element + " would replace the whole list " + layerOf(value.path())
                                    + PropertyNames.withoutIndex(value.name()) + ", whose other values would be lost.",
                            "Set the whole list at");
                    return;
                }
            }
        });
    }

    /** A gap in the indexes turns a list into a map, which Spring cannot bind, and which inherits the elements that the list has hidden. */
    private void checkGaps(List<Scalar> before, List<Scalar> after, List<ChangedLayer> layers) {
        var former = new ListIndexes(before.stream().map(Scalar::name));
        var present = new ListIndexes(after.stream().map(Scalar::name));
        for (ChangedLayer layer : layers) {
            Stream.concat(
                            layer.changed().stream().map(PropertyNames::of).sorted(),
                            layer.written().stream().map(Property::name))
                    .filter(name -> ListIndexes.listsAround(name)
                            .anyMatch(list -> former.isComplete(list) && present.hasGap(list)))
                    .forEach(name -> slips.addElement(
                            layer.prefix(),
                            name,
                            "The change of " + layer.prefix() + name + " would leave a gap in its list.",
                            "Number the elements from 0 without a gap, or set the whole list at"));
        }
    }

    /** @param result what the service whose strongest layer this is gets after the change */
    void checkInheritedElements(ChangedLayer layer, MergedConfig result) {
        List<String> deleted = layer.absentElements();
        if (deleted.isEmpty()) {
            return;
        }
        List<String> inherited = result.scalars().stream()
                .filter(value -> !value.path().startsWith(layer.prefix()))
                .map(Scalar::name)
                .toList();
        var names = new NameSet(inherited.stream());
        var indexes = new ListIndexes(inherited.stream());
        deleted.stream()
                .filter(name -> names.overlaps(name) && indexes.isComplete(PropertyNames.withoutIndex(name)))
                .forEach(name -> slips.addElement(
                        layer.prefix(),
                        name,
                        "The service would keep " + name + ", because " + layer.prefix() + " inherits that list.",
                        "Set the whole list, without that element, at"));
    }

    /**
     * Refuses the single elements whose effect could not be checked, because they are as likely to wipe a list as to be meant.
     *
     * @param own the names that the layer defines; empty if it could not be read
     */
    void checkUnseenElements(String prefix, List<ConfigChange> changes, Optional<NameSet> own, ReadableLayers.Gap why) {
        Stream<String> names = changes.stream()
                .filter(change -> change.json().isPresent() || own.isEmpty())
                .map(change -> PropertyNames.of(change.path().toString().substring(prefix.length())));
        for (List<String> elements : new TreeMap<>(elementsByList(names)).values()) {
            String name = elements.getFirst();
            boolean isWholeList = !PropertyNames.areMapKeys(elements)
                    && (source == ChangeSource.FILES
                            || elements.stream()
                                            .map(DroppedValues::indexOf)
                                            .distinct()
                                            .count()
                                    > 1);
            boolean isMapKey = PropertyNames.hasLargeIndex(name);
            boolean joinsOthers = own.filter(defined -> defined.hasElementsOf(PropertyNames.withoutIndex(name)))
                    .isPresent();
            if (!isWholeList && !isMapKey && !joinsOthers) {
                slips.addElement(
                        prefix,
                        name,
                        "The single element " + prefix + name
                                + " may break a list, and the node cannot check that because "
                                + (why == ReadableLayers.Gap.PERMISSION
                                        ? "you may not read all layers concerned."
                                        : "the layers concerned exceed its limits."),
                        "Set the whole list at");
            }
        }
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

    Optional<PlanWarning> warning() {
        return fromTrees.warning(
                PlanWarning.Type.DROPS_VALUES,
                list -> "the change also takes away " + list
                        + " in JSON and YAML trees, because a key cannot be both a value and a section");
    }
}
