package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Key;
import dev.parley.store.view.ApplicationSchemas;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Lays out configuration entries as files. Does no I/O.
 *
 * <p>Each file is read back as {@code apply} would read it, and is used only if that reproduces its entries. A layer is therefore YAML if
 * possible, JSON if YAML would change it (as Spring's instructions do), and otherwise part of the manifest.
 */
final class ExportFiles {
    private static final Pattern PLAIN_KEY =
            Pattern.compile("(?i)(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][a-z0-9_.-]*");

    private final ExportManifest manifest;

    /** Some file systems ignore the case of names. */
    private final Map<String, String> files = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private ExportFiles(ExportManifest manifest) {
        this.manifest = manifest;
    }

    /**
     * Returns the contents of the files by their names, and adds everything else to the manifest.
     *
     * @param orders returns the order of the layer with a prefix
     */
    static Map<String, String> of(
            Map<String, JsonNode> entries, Function<String, KeyOrder> orders, ExportManifest manifest) {
        Map<String, Map<String, JsonNode>> groups = ExportManifest.byPrefix(entries);
        groups.keySet().stream()
                .filter(LayerNames::isLayer)
                .map(LayerNames::profileOf)
                .filter(profile -> !profile.equals(LayerNames.BASE))
                .distinct()
                .sorted()
                .forEach(manifest.profiles()::add);
        var export = new ExportFiles(manifest);
        groups.forEach((prefix, values) -> {
            if (!LayerNames.isLayer(prefix) || !export.addLayer(prefix, values, orders.apply(prefix))) {
                values.forEach((path, value) -> export.addEntry(prefix + path, value));
            }
        });
        export.files.forEach((name, text) -> manifest.digests().put(name, ExportManifest.digest(text)));
        return export.files;
    }

    private boolean addLayer(String prefix, Map<String, JsonNode> values, KeyOrder order) {
        Map<String, JsonNode> members = new HashMap<>();
        ObjectNode expected = JsonNodeFactory.instance.objectNode();
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        values.forEach((path, value) -> {
            expected.set(prefix + path, value);
            addMembers(path, value, members);
            if (isSection(value)) {
                manifest.objects().add(prefix + path);
            }
        });
        order.sorted(members.keySet())
                .forEach(path -> insert(tree, PropertyNames.keys(path), Objects.requireNonNull(members.get(path))));
        String profile = LayerNames.profileOf(prefix);
        String stem = LayerNames.applicationOf(prefix) + (profile.equals(LayerNames.BASE) ? "" : "-" + profile);
        // A long path nests deeper than JsonNode.toPrettyString allows.
        return add(stem + ".yml", yaml(tree, ""), expected)
                || add(
                        stem + ".json",
                        SharedJson.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(tree) + "\n",
                        expected);
    }

    private static void addMembers(String path, JsonNode value, Map<String, JsonNode> into) {
        if (isSection(value)) {
            value.forEachEntry((key, member) -> addMembers(path + "/" + PropertyNames.escape(key), member, into));
        } else {
            into.put(path, value.deepCopy());
        }
    }

    private void addEntry(String path, JsonNode value) {
        Optional<String> application = ApplicationSchemas.describedBy(Key.of(path));
        ObjectNode expected = JsonNodeFactory.instance.objectNode().set(path, value);
        if (application.isEmpty()
                || !add(application.get() + ".schema.json", value.toPrettyString() + "\n", expected)) {
            manifest.entries().put(path, value);
        }
    }

    private boolean add(String name, String text, ObjectNode expected) {
        try {
            return JsonValues.same(expected, readBack(name, text)) && files.putIfAbsent(name, text) == null;
        } catch (ConfigException unreadable) {
            return false;
        }
    }

    private ObjectNode readBack(String name, String text) {
        Consumer<String> ignored = warning -> {};
        FileSet read = FileSet.of(
                List.of(new ConfigFile(name, text.getBytes(StandardCharsets.UTF_8))),
                List.of(),
                SpringDocuments.withoutImports(manifest.profiles(), ignored),
                ignored);
        ObjectNode entries = JsonNodeFactory.instance.objectNode();
        manifest.withoutContent()
                .complete(read)
                .layers()
                .forEach(layer -> entries.setAll(LayerEdit.writes(layer, Map.of())));
        read.schemas()
                .forEach((application, schema) ->
                        entries.set(ApplicationSchemas.pathOf(application).toString(), schema.schema()));
        return entries;
    }

    private static void insert(ObjectNode tree, List<String> keys, JsonNode value) {
        ObjectNode parent = tree;
        for (String key : keys.subList(0, keys.size() - 1)) {
            parent = parent.get(key) instanceof ObjectNode section ? section : parent.putObject(key);
        }
        parent.set(keys.getLast(), value);
    }

    private static boolean isSection(JsonNode value) {
        return value.isObject() && !value.isEmpty();
    }

    private static String yaml(JsonNode section, String indent) {
        var text = new StringBuilder();
        section.forEachEntry((key, value) -> text.append(indent)
                .append(
                        PLAIN_KEY.matcher(key).matches()
                                ? key
                                : StringNode.valueOf(key).toString())
                .append(isSection(value) ? ":\n" + yaml(value, indent + "  ") : ": " + value + "\n"));
        return text.toString();
    }
}
