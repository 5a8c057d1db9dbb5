package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.PropertyNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The stored entries below one prefix, with objects split into their members as a file's objects are. A file cannot say whether {@code db:
 * {pool: 5}} is the entry {@code db/pool} or a member of the entry {@code db}, so both compare equal, and an entry that is an object stays
 * one entry when a member changes.
 */
final class StoredLayer {

    private final Map<String, ObjectNode> objects = new HashMap<>();
    private final NavigableMap<String, JsonNode> values = new TreeMap<>();

    /** @param entries by their path relative to the prefix */
    StoredLayer(Map<String, JsonNode> entries) {
        entries.forEach((path, value) -> {
            if (value instanceof ObjectNode object && !object.isEmpty()) {
                objects.put(path, object);
            }
            split(path, value);
        });
    }

    static StoredLayer unsplit(Map<String, JsonNode> entries) {
        var layer = new StoredLayer(Map.of());
        layer.values.putAll(entries);
        return layer;
    }

    /** Collects the values that are put below each unused path in one entry. */
    StoredLayer withNewObjects(List<String> paths) {
        paths.stream()
                .filter(path -> !values.containsKey(path)
                        && EntryPaths.conflict(path, values).isEmpty())
                .forEach(path -> objects.put(path, JsonNodeFactory.instance.objectNode()));
        return this;
    }

    private void split(String path, JsonNode value) {
        if (value.isObject() && !value.isEmpty()) {
            value.properties()
                    .forEach(member -> split(path + "/" + PropertyNames.escape(member.getKey()), member.getValue()));
        } else {
            values.put(path, value);
        }
    }

    /** Scalars, lists and empty objects by path. */
    NavigableMap<String, JsonNode> values() {
        return values;
    }

    /** A lower bound for the writes that the settings need. Those that may belong to a stored object can share one write. */
    long writesAtLeast(Set<String> settings) {
        Set<String> ofObjects = objects.keySet().stream()
                .map(PropertyNames::of)
                .map(StoredLayer::firstWord)
                .collect(Collectors.toSet());
        long separate = settings.stream()
                .filter(name -> ofObjects.isEmpty() || !ofObjects.contains(firstWord(name)))
                .count();
        return separate
                - values.values().stream().mapToLong(StoredLayer::leaves).sum();
    }

    private static String firstWord(String name) {
        return LineForms.variableName(name).split("_", 2)[0];
    }

    private static long leaves(JsonNode value) {
        return Math.max(1, value.valueStream().mapToLong(StoredLayer::leaves).sum());
    }

    /** The path of the entry that holds, or would hold, the value at a path. */
    String entryOf(String path) {
        return EntryPaths.above(path, objects.keySet()).orElse(path);
    }

    /** The entries that change if some {@linkplain #values values} do. In both maps, a missing node stands for a deletion. */
    SortedMap<String, JsonNode> writes(SortedMap<String, JsonNode> edits) {
        SortedMap<String, JsonNode> entries = new TreeMap<>();
        // Deletions come first, because they can make room for a new value.
        Maps.filterValues(edits, JsonNode::isMissingNode).forEach((path, value) -> write(path, value, entries));
        Maps.filterValues(edits, value -> !value.isMissingNode()).forEach((path, value) -> write(path, value, entries));
        return entries;
    }

    private void write(String path, JsonNode value, Map<String, JsonNode> entries) {
        String entry = entryOf(path);
        if (entry.equals(path)) {
            entries.put(path, value);
        } else {
            JsonNode object = entries.computeIfAbsent(
                    entry, absent -> Objects.requireNonNull(objects.get(entry)).deepCopy());
            entries.put(
                    entry,
                    LayerEditor.withMember(object, PropertyNames.keys(path.substring(entry.length() + 1)), value));
        }
    }
}
