package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.cli.config.files.format.Conversion;
import dev.parley.http.cli.config.files.format.ScalarNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;

/**
 * Settles the scalars that YAML has converted. {@code country: NO} stays text if the setting holds text in its layer, or else in the
 * strongest weaker layer that has it. A value that is already stored in its converted form stays so, and an unchanged file changes nothing.
 */
final class ConvertedScalars {
    /** The values that one layer has for one name, as JSON. The elements of a list share a name. */
    private static final class Held {
        private final Set<String> values = new HashSet<>();
        private final Map<String, JsonNode> byName = new HashMap<>();
        private boolean isText = true;

        void add(String name, JsonNode value) {
            byName.put(name, value);
            values.add(value.toString());
            // A properties file stores its booleans as text.
            isText &= value.isString() && !value.asString("").matches("(?i)true|false");
        }

        /** In a list of mixed types, an element stays what it was. */
        boolean keepsText(Conversion conversion) {
            return isText
                    || values.contains(StringNode.valueOf(conversion.typed()).toString())
                            && !JsonValues.same(
                                    conversion.value(),
                                    byName.getOrDefault(conversion.name(), MissingNode.getInstance()));
        }
    }

    private record Place(String prefix, String file, String name) {}

    private final FileNotes notes;
    private final Function<String, Map<String, JsonNode>> stored;
    private final Map<String, FileLayer> layers = new HashMap<>();
    private final Map<String, Map<String, Held>> storedNames = new HashMap<>();
    private final Map<String, Map<String, Held>> fileNames = new HashMap<>();
    private final Map<Place, Conversion> misread = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    private ConvertedScalars(FileNotes notes, Function<String, Map<String, JsonNode>> stored) {
        this.notes = notes;
        this.stored = stored;
    }

    /**
     * Puts the typed text back into the layers where it is to be kept, and warns of the conversions that are no cause for a refusal.
     *
     * @param stored returns the entries of a layer by their relative paths, or nothing if the user may not read it
     */
    static ConvertedScalars settle(
            List<FileLayer> layers,
            FileNotes notes,
            Function<String, Map<String, JsonNode>> stored,
            Consumer<String> warnings) {
        var scalars = new ConvertedScalars(notes, stored);
        layers.forEach(layer -> scalars.layers.put(layer.prefix(), layer));
        List<FileLayer> weakestFirst = new ArrayList<>(layers);
        weakestFirst.sort(
                Comparator.comparingInt(layer -> weakerThan(layer.prefix()).size()));
        weakestFirst.forEach(layer -> layer.replaceValues(value -> scalars.settle(layer.prefix(), value)));
        scalars.warnings.forEach(warnings);
        return scalars;
    }

    private JsonNode settle(String prefix, FileValue value) {
        Map<String, Conversion> conversions = notes.conversionsAround(value);
        if (conversions.isEmpty()) {
            return value.value();
        }
        return ScalarNames.replace(value.path(), value.value(), (name, scalar) -> {
            Conversion conversion = conversions.get(name);
            if (conversion == null || !conversion.value().equals(scalar)) {
                return scalar;
            }
            if (conversion.mayBeText()
                    && heldAs(prefix, name)
                            .filter(held -> held.keepsText(conversion))
                            .isPresent()) {
                return StringNode.valueOf(conversion.typed());
            }
            if (conversion.misreading().isPresent()) {
                misread.put(new Place(prefix, value.file().name(), name), conversion);
            } else {
                warnings.add(value.file().name() + ", line " + conversion.line() + ": " + conversion.typed()
                        + " is read as " + scalar + "; quote it to keep the text");
            }
            return scalar;
        });
    }

    private Optional<Held> heldAs(String prefix, String name) {
        String key = keyOf(name);
        Held held = storedIn(prefix).get(key);
        for (String weaker : weakerThan(prefix).reversed()) {
            held = held == null ? inFilesOf(weaker).get(key) : held;
            held = held == null ? storedIn(weaker).get(key) : held;
        }
        return Optional.ofNullable(held);
    }

    private Map<String, Held> storedIn(String prefix) {
        return storedNames.computeIfAbsent(prefix, absent -> byName(stored.apply(prefix)));
    }

    private Map<String, Held> inFilesOf(String prefix) {
        FileLayer layer = layers.get(prefix);
        return layer == null ? Map.of() : fileNames.computeIfAbsent(prefix, absent -> byName(layer.entries()));
    }

    private static Map<String, Held> byName(Map<String, JsonNode> entries) {
        Map<String, Held> names = new HashMap<>();
        entries.forEach((path, value) -> ScalarNames.forEach(
                path, value, (name, scalar) -> names.computeIfAbsent(keyOf(name), absent -> new Held())
                        .add(name, scalar)));
        return names;
    }

    private static String keyOf(String name) {
        return PropertyNames.relaxed(ScalarNames.withoutIndexes(name));
    }

    private static List<String> weakerThan(String prefix) {
        if (!LayerNames.isLayer(prefix)) {
            return List.of();
        }
        List<String> stack =
                LayerNames.prefixes(List.of(LayerNames.applicationOf(prefix)), List.of(LayerNames.profileOf(prefix)));
        return stack.subList(0, stack.indexOf(prefix));
    }

    /** The conversion that has produced this scalar, if it has a {@linkplain Conversion#misreading misreading}. */
    Optional<Conversion> misread(String prefix, ConfigFile file, String name) {
        return Optional.ofNullable(misread.get(new Place(prefix, file.name(), name)));
    }
}
