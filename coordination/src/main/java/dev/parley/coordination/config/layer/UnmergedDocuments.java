package dev.parley.coordination.config.layer;

import dev.parley.coordination.config.SchemaOutline;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the {@link SchemaDocument} of simple layers without merging them. Not thread-safe.
 *
 * <p>{@link MergedConfig} and {@link TreeShape} settle conflicts between different paths: two spellings of a name, a list and its elements,
 * or a value and a section. Most applications have no such conflict, so each path simply has the value of the strongest layer. The profiles
 * of an application also have mostly the same paths, so one instance serves them all and examines each path only once. It gives up at the
 * first sign of a conflict, and the caller then merges the layers.
 */
final class UnmergedDocuments {
    /** Within this limit and the next, a merge could not exceed its {@link ExpansionBudget}. */
    private static final int ENTRIES_MAX = 5_000;

    private static final int PATH_CHARS_MAX = 128;

    /** A key as the paths spell it, and the place at which the schema expects it. */
    private static final class WrittenKey {
        final SchemaKeys place;
        final Map<String, WrittenKey> members = new HashMap<>();
        boolean isValue;

        WrittenKey(SchemaKeys place) {
            this.place = place;
        }

        WrittenKey member(String key) {
            return members.computeIfAbsent(key, absent -> new WrittenKey(place.resolve(key)));
        }
    }

    private record Setting(String path, String name, SchemaKeys place) {}

    private final WrittenKey root;
    private final Map<String, Setting> settingsByPath = new HashMap<>();
    private final Set<String> names = new HashSet<>();

    UnmergedDocuments(SchemaOutline outline) {
        root = new WrittenKey(new SchemaKeys(List.of(), outline));
    }

    /**
     * Returns the only document that {@link SchemaDocument#allOf} would return, or nothing if the layers have to be merged.
     *
     * @param layers weakest first
     */
    Optional<SchemaDocument> of(List<ConfigLayer> layers) {
        int entries = layers.stream().mapToInt(layer -> layer.entries().size()).sum();
        if (entries > ENTRIES_MAX) {
            return Optional.empty();
        }
        List<SchemaDocument.Value> values = new ArrayList<>(entries);
        Set<String> defined = HashSet.newHashSet(entries);
        for (int rank = layers.size() - 1; rank >= 0; rank--) {
            ConfigLayer layer = layers.get(rank);
            List<Map.Entry<Setting, Bytes>> winners = new ArrayList<>();
            for (Map.Entry<String, Bytes> entry : layer.entries().entrySet()) {
                Optional<Setting> setting = settingOf(entry.getKey());
                if (setting.isEmpty() || mayBeSection(entry.getValue())) {
                    return Optional.empty();
                }
                if (defined.add(entry.getKey())) {
                    winners.add(Map.entry(setting.get(), entry.getValue()));
                }
            }
            // Violations are reported in the document's order, which is by name within each layer.
            winners.sort(Comparator.comparing(winner -> winner.getKey().name()));
            for (Map.Entry<Setting, Bytes> winner : winners) {
                var source = new Property.Source(layer.prefix(), winner.getKey().path(), List.of(), rank);
                values.add(new SchemaDocument.Value(winner.getKey().place(), winner.getValue(), source));
            }
        }
        return SchemaDocument.withoutConflict(values);
    }

    /** An object has members, and a null can give a dotted name other keys. White space may precede either. */
    private static boolean mayBeSection(Bytes json) {
        int first = json.at(0);
        return first == '{' || first == 'n' || first <= ' ';
    }

    /** Empty if the path may be in conflict with one that this instance has seen before. */
    private Optional<Setting> settingOf(String path) {
        Setting known = settingsByPath.get(path);
        if (known != null) {
            return Optional.of(known);
        }
        String name = PropertyNames.of(path);
        if (names.size() == ENTRIES_MAX || path.length() > PATH_CHARS_MAX || path.contains("[") || !names.add(name)) {
            return Optional.empty();
        }
        WrittenKey key = root;
        for (String written : PropertyNames.keys(path)) {
            if (key.isValue) {
                return Optional.empty();
            }
            key = key.member(written);
        }
        if (!key.members.isEmpty()) {
            return Optional.empty();
        }
        key.isValue = true;
        var setting = new Setting(path, name, key.place);
        settingsByPath.put(path, setting);
        return Optional.of(setting);
    }
}
