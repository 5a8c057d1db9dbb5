package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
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
                && Maps.difference(formerValues, newValues).entriesDiffering().values().stream()
                        .allMatch(value -> ValueType.of(Objects.requireNonNull(value.leftValue()))
                                == ValueType.of(Objects.requireNonNull(value.rightValue())));
    }
}
