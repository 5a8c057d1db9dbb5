package dev.parley.coordination.config.change;

import static dev.parley.coordination.config.layer.SettingNames.letters;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.SettingNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Texts;
import dev.parley.store.view.ConfigEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Finds a schema that describes none of the stored values, because it expects their keys one level higher or lower. A schema that applies to
 * even one value passes, and so does one with too many values or with values that the requester may not read.
 */
final class SchemaDepth {
    private static final int ENTRIES_MAX = 10_000;
    private static final int NAME_CHARS_MAX = 200;
    private static final Splitter KEYS = Splitter.on(CharMatcher.anyOf("/.")).omitEmptyStrings();

    private final ChangeContext context;
    private final StateSnapshot read;

    /** The declared top-level keys, by their letters. */
    private final Map<String, String> declared;

    /** Whether the value of each path is an object. */
    private final Map<String, Boolean> entries = new TreeMap<>();

    private boolean isComplete = true;

    private SchemaDepth(ChangeContext context, StateSnapshot read, JsonNode schema) {
        this.context = context;
        this.read = read;
        this.declared = keysOf(schema);
    }

    /** The schema of a prefix applies to each entry alone, so its {@code properties} do not describe the entries below the prefix. */
    static Optional<String> ofPrefix(ChangeContext context, StateSnapshot read, Key prefix, JsonNode schema) {
        var depth = new SchemaDepth(context, read, schema);
        // With a type, entries that are no objects violate the schema, which has its own refusal.
        if (depth.declared.isEmpty() || schema.has("type")) {
            return Optional.empty();
        }
        var scope = new SchemaScope(prefix);
        depth.collect(scope.writtenRange());
        depth.entries.keySet().removeIf(path -> !scope.matches(path));
        if (!depth.isComplete || depth.entries.containsValue(true)) {
            return Optional.empty();
        }
        int skipped = KEYS.splitToList(prefix.toString()).size();
        return depth.entries.keySet().stream()
                .filter(path -> KEYS.splitToStream(path)
                        .skip(skipped)
                        .anyMatch(key -> depth.declared.containsKey(letters(key))))
                .findFirst()
                .map(path -> "/properties applies only to objects, but " + path + " is an entry of its own. Attach its"
                        + " rules to that path, or describe a whole service in <service>.schema.json.");
    }

    /** @param changes take effect together with the schema */
    static Optional<String> ofService(
            ChangeContext context, StateSnapshot read, String service, JsonNode schema, List<ConfigChange> changes) {
        var depth = new SchemaDepth(context, read, schema);
        if (depth.declared.isEmpty()) {
            return Optional.empty();
        }
        List<String> prefixes = List.of(service + "/", LayerNames.SHARED + "/");
        prefixes.forEach(prefix -> depth.collect(KeyRange.prefix(Bytes.utf8(prefix))));
        for (ConfigChange change : changes) {
            String path = change.path().toString();
            if (prefixes.stream().anyMatch(path::startsWith)) {
                change.json()
                        .ifPresentOrElse(
                                json -> depth.entries.put(path, isObject(json)), () -> depth.entries.remove(path));
            }
        }
        return depth.isComplete ? depth.inLayersOf(service, schema) : Optional.empty();
    }

    private Optional<String> inLayersOf(String service, JsonNode schema) {
        NavigableSet<String> spelled = new TreeSet<>();
        Set<String> wrappers = new TreeSet<>(List.of(letters(service)));
        Map<String, List<String>> keysByPath = new TreeMap<>();
        for (String path : entries.keySet()) {
            LayerPath.split(path).map(LayerPath::layer).ifPresent(layer -> {
                String name = path.substring(layer.length());
                spelled.add(letters(name));
                keysByPath.put(
                        path,
                        KEYS.splitToStream(name).map(SettingNames::letters).toList());
                wrappers.add(letters(LayerNames.profileOf(layer)));
            });
        }
        if (declared.keySet().stream().anyMatch(key -> beginsAny(key, spelled))) {
            return Optional.empty();
        }
        for (String wrapper : wrappers) {
            String key = declared.get(wrapper);
            if (key != null
                    && keysOf(schema.path("properties").path(key)).keySet().stream()
                            .anyMatch(inner -> beginsAny(inner, spelled))) {
                return Optional.of(
                        pointer(key) + " describes no key, because a schema describes the values of one"
                                + " environment, without the name of the service or the environment. Move its rules to the top.");
            }
        }
        for (Map.Entry<String, List<String>> entry : keysByPath.entrySet()) {
            // A new service may not have its own keys yet, and the shared ones say nothing about them.
            String key = entry.getValue().isEmpty()
                    ? null
                    : declared.get(entry.getValue().getLast());
            if (key != null && entry.getKey().startsWith(service + "/")) {
                return Optional.of(pointer(key) + " describes a key at the top level, where no environment has it. If"
                        + " you mean " + entry.getKey() + ", nest the properties as that path does.");
            }
        }
        return Optional.empty();
    }

    private void collect(KeyRange range) {
        read.scan(Keyspace.CONFIG, range, false, (path, live) -> {
            entries.put(path.toString(), isObject(ConfigEntry.of(live).json()));
            isComplete &= entries.size() <= ENTRIES_MAX && context.mayRead(path);
            return isComplete;
        });
    }

    private static boolean isObject(Bytes json) {
        int start = 0;
        while (start < json.size() - 1 && Character.isWhitespace(json.at(start))) {
            start++;
        }
        return json.at(start) == '{';
    }

    /** Empty if the schema can also describe keys that it does not list itself. */
    private static Map<String, String> keysOf(JsonNode schema) {
        Map<String, String> keys = new HashMap<>();
        boolean hasOthers = schema.path("additionalProperties").isObject()
                || List.of("patternProperties", "$ref", "allOf", "anyOf", "oneOf", "if").stream()
                        .anyMatch(schema::has);
        if (!hasOthers) {
            schema.path("properties").propertyNames().forEach(key -> keys.put(letters(key), key));
        }
        return keys;
    }

    private static boolean beginsAny(String start, NavigableSet<String> names) {
        String next = names.ceiling(start);
        return next != null && next.startsWith(start);
    }

    private static String pointer(String key) {
        return "/properties/" + Texts.shortened(key, NAME_CHARS_MAX);
    }
}
