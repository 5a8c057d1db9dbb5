package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One layer before and after a change.
 *
 * @param changed the entries that the change writes or deletes
 * @param written what the written entries define
 * @param formerValues the values of {@code before} by name
 * @param newValues the values of {@code after} by name
 */
record ChangedLayer(
        ConfigLayer before,
        ConfigLayer after,
        Set<String> changed,
        List<Property> written,
        Map<String, Bytes> formerValues,
        Map<String, Bytes> newValues) {
    static ChangedLayer of(ConfigLayer before, List<ConfigChange> changes) {
        Map<String, Bytes> entries = new LinkedHashMap<>(before.entries());
        // The entries of one release count as changed in the order of their paths.
        changes.stream().sorted(Comparator.comparing(ConfigChange::path)).forEach(change -> {
            String entry = before.entryOf(change.path());
            entries.remove(entry);
            change.json().ifPresent(json -> entries.put(entry, json));
        });
        var after = new ConfigLayer(before.prefix(), entries);
        Set<String> changed =
                changes.stream().map(change -> before.entryOf(change.path())).collect(Collectors.toSet());
        List<Property> written =
                MergedConfig.of(List.of(after.only(changed::contains))).definitions();
        return new ChangedLayer(before, after, changed, written, valuesOf(before), valuesOf(after));
    }

    private static Map<String, Bytes> valuesOf(ConfigLayer layer) {
        Map<String, Bytes> values = new TreeMap<>();
        MergedConfig.of(List.of(layer)).properties().forEach(property -> values.put(property.name(), property.json()));
        return values;
    }

    String prefix() {
        return before.prefix();
    }

    /** Whether the layer defines the same names with the same types as before, so that it overrides what it did before. */
    boolean keepsShape() {
        return formerValues.keySet().equals(newValues.keySet())
                && absentElements().isEmpty()
                && Maps.difference(formerValues, newValues).entriesDiffering().values().stream()
                        .allMatch(value -> ValueType.of(Objects.requireNonNull(value.leftValue()))
                                == ValueType.of(Objects.requireNonNull(value.rightValue())));
    }

    /** The written values whose names their entries did not define before. */
    Stream<Property> newSettings() {
        return written.stream()
                .filter(value -> !formerValues.containsKey(value.name())
                        || !before.entries().containsKey(value.source().entry()));
    }

    /** Whether the layer gains or loses the name of an element. */
    boolean changesElements() {
        return Sets.symmetricDifference(formerValues.keySet(), newValues.keySet()).stream()
                .anyMatch(name -> !PropertyNames.withoutIndex(name).equals(name));
    }

    /** The entries that the change deletes although the layer lacks them, sorted. */
    List<String> absent() {
        return changed.stream()
                .filter(entry ->
                        !before.entries().containsKey(entry) && !after.entries().containsKey(entry))
                .sorted()
                .toList();
    }

    /** The names of the {@link #absent} entries that are elements of lists. */
    List<String> absentElements() {
        return absent().stream()
                .filter(EntryPaths::isListElement)
                .map(PropertyNames::of)
                .toList();
    }

    /**
     * The prefixes below which another change could turn this one into a slip. Only an element, or a value that takes on a form which can be
     * mistaken, has any, so ordinary changes do not hold each other up.
     */
    Stream<String> dependencies() {
        List<String> names = Stream.concat(
                        changed.stream().filter(EntryPaths::isListElement).map(EntryPaths::setting),
                        written.stream().filter(this::takesDoubtfulForm).map(Property::name))
                .toList();
        if (names.isEmpty()) {
            return Stream.empty();
        }
        Stream<String> entries = Stream.concat(
                names.stream().map(PropertyNames::escape).flatMap(name -> Stream.of(name, name.replace('.', '/'))),
                before.entries().keySet().stream());
        Stream<String> weaker =
                LayerNames.prefixes(
                                List.of(LayerNames.applicationOf(prefix())), List.of(LayerNames.profileOf(prefix())))
                        .stream()
                        .takeWhile(layer -> !layer.equals(prefix()));
        return Stream.concat(weaker, entries.map(prefix()::concat));
    }

    private boolean takesDoubtfulForm(Property value) {
        if (value.json().at(0) == '[') {
            return false;
        }
        SpelledTypes.Form form = SpelledTypes.formOf(StrictJson.stored(value.json()));
        Bytes former = formerValues.get(value.name());
        return form != SpelledTypes.Form.PLAIN
                && (former == null || form != SpelledTypes.formOf(StrictJson.stored(former)));
    }
}
