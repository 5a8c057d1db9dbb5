package dev.parley.http.api.spring;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.store.data.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A merged document that Spring's server offers as {@code <applications>-<profiles>.<extension>}. Unlike Parley's own forms, the document
 * nests at every dot of a name and has its placeholders resolved.
 */
record SpringFile(String applications, String profiles, ProgramForm form) {
    private static final Map<String, ProgramForm> FORMS = Map.of(
            "yml",
            ProgramForm.YAML,
            "yaml",
            ProgramForm.YAML,
            "json",
            ProgramForm.TREE,
            "properties",
            ProgramForm.PROPERTIES);

    /** A key in brackets may contain dots. */
    private static final Pattern KEY = Pattern.compile("\\[[^\\[\\]]*+]|[^.\\[]++");

    /** The remainder of a deeper name stays one key. */
    private static final int DEPTH_MAX = 32;

    static boolean hasExtension(String name) {
        return FORMS.keySet().stream().anyMatch(extension -> name.endsWith("." + extension));
    }

    /** The profiles follow the last hyphen, as on Spring's server. */
    static Optional<SpringFile> named(String name) {
        int dot = name.lastIndexOf('.');
        int hyphen = name.lastIndexOf('-', dot);
        return Optional.ofNullable(FORMS.get(name.substring(dot + 1)))
                .filter(form -> hyphen > 0)
                .map(form -> new SpringFile(name.substring(0, hyphen), name.substring(hyphen + 1, dot), form));
    }

    /** Spring's server sends YAML as plain text. */
    String mediaType() {
        return (form == ProgramForm.YAML ? ProgramForm.PROPERTIES : form).mediaType();
    }

    byte[] render(List<ConfigLayer> layers, boolean resolvesPlaceholders) {
        MergedConfig merged = MergedConfig.forSpring(layers);
        List<Scalar> stored = form == ProgramForm.PROPERTIES ? merged.relaxedScalars() : merged.scalars();
        List<Scalar> scalars = resolvesPlaceholders ? SpringPlaceholders.resolve(stored) : stored;
        if (form == ProgramForm.PROPERTIES) {
            return LineForms.properties(merged.inOrder(scalars, Scalar::name)).getBytes(StandardCharsets.UTF_8);
        }
        ObjectNode sorted = JsonNodeFactory.instance.objectNode();
        Map<String, List<String>> keysByName = new HashMap<>();
        scalars.stream()
                .sorted(Comparator.comparing(Scalar::name))
                .forEach(scalar -> keysByName.put(scalar.name(), insert(sorted, scalar)));
        boolean isOrdered = !merged.orders().stream().allMatch(KeyOrder::isEmpty);
        ObjectNode root = isOrdered ? nest(merged.inOrder(scalars, Scalar::name), keysByName) : sorted;
        Map<String, Bytes> entries = new LinkedHashMap<>();
        root.forEachEntry((key, value) -> entries.put(
                PropertyNames.escape(key), Bytes.utf8(withLists(value).toString())));
        var document = new ConfigLayer("", entries);
        if (isOrdered) {
            List<String> names = MergedConfig.of(List.of(document)).definitions().stream()
                    .map(Property::name)
                    .toList();
            document = new ConfigLayer("", entries, KeyOrder.of(names));
        }
        return form.render(MergedConfig.of(List.of(document)));
    }

    /** Builds the tree again in another order. Only sorted names can be split into keys, because a shorter name must come first. */
    private static ObjectNode nest(List<Scalar> scalars, Map<String, List<String>> keysByName) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        for (Scalar scalar : scalars) {
            List<String> keys = Objects.requireNonNull(keysByName.get(scalar.name()));
            ObjectNode parent = root;
            for (String key : keys.subList(0, keys.size() - 1)) {
                parent = parent.get(key) instanceof ObjectNode section ? section : parent.putObject(key);
            }
            parent.set(keys.getLast(), scalar.value());
        }
        return root;
    }

    /**
     * If a prefix of the name already has a value, as {@code org} may for {@code org.shop}, the remainder becomes one key beside it.
     *
     * @return the keys that lead to the value
     */
    private static List<String> insert(ObjectNode root, Scalar scalar) {
        List<String> keys = new ArrayList<>();
        String name = scalar.name();
        ObjectNode parent = root;
        int start = 0;
        Matcher key = KEY.matcher(name);
        for (int depth = 0;
                depth < DEPTH_MAX && key.region(start, name.length()).lookingAt();
                depth++) {
            if (key.end() == name.length() || parent.path(key.group()).isValueNode()) {
                break;
            }
            parent = parent.withObjectProperty(key.group());
            keys.add(key.group());
            start = name.charAt(key.end()) == '.' ? key.end() + 1 : key.end();
        }
        keys.add(name.substring(start));
        parent.set(keys.getLast(), scalar.value());
        return keys;
    }

    /** Turns each object whose keys are exactly {@code [0]} to {@code [n]} into a list. */
    private static JsonNode withLists(JsonNode value) {
        value.properties().forEach(member -> member.setValue(withLists(member.getValue())));
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        while (value.has("[" + list.size() + "]")) {
            list.add(value.get("[" + list.size() + "]"));
        }
        return value.isObject() && list.size() == value.size() ? list : value;
    }
}
