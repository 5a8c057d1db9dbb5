package dev.parley.coordination.config.layer;

import com.google.common.collect.Maps;
import dev.parley.coordination.json.JsonMembers;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Renders the entries of a prefix. Unlike the forms of merged layers, the JSON and YAML forms here keep every entry as it is stored. */
public final class ConfigForms {
    private ConfigForms() {}

    /** Renders entries under their full paths. In {@code properties} and {@code env}, a list or an object is one JSON text. */
    public static byte[] absolute(ProgramForm form, Map<String, Bytes> unsorted) {
        Map<String, Bytes> entries = new TreeMap<>(unsorted);
        Function<String, List<String>> keys = path -> List.of(path.split("/", -1));
        return switch (form) {
            case FLAT -> flat(entries);
            case TREE -> tree(entries, keys, KeyOrder.NONE).json();
            case YAML -> utf8(tree(entries, keys, KeyOrder.NONE).yaml());
            case PROPERTIES -> utf8(LineForms.properties(scalars(entries, path -> path.replace('/', '.'))));
            // The released names have an underscore for a closing bracket, which the names of layers leave out.
            case ENV -> utf8(LineForms.env(scalars(entries, path -> path.replace(']', '_'))));
        };
    }

    /** Renders entries under their paths relative to the prefix, with the escapes of keys resolved where the form nests them. */
    public static byte[] relative(ProgramForm form, Map<String, Bytes> entries, KeyOrder order) {
        return switch (form) {
            case FLAT ->
                flat(
                        order.isEmpty()
                                ? entries
                                : Maps.toMap(
                                        order.sorted(entries.keySet()),
                                        path -> Objects.requireNonNull(entries.get(path))));
            case TREE -> tree(entries, PropertyNames::keys, order).json();
            case YAML -> utf8(tree(entries, PropertyNames::keys, order).yaml());
            case PROPERTIES, ENV -> throw new IllegalArgumentException(form + " is rendered from merged names");
        };
    }

    /** Renders {@code properties} or {@code env} with exactly one line for each value, so that the export can be applied again. */
    public static byte[] relativeLines(ProgramForm form, List<Scalar> scalars) {
        return utf8(form == ProgramForm.ENV ? LineForms.env(scalars) : LineForms.properties(scalars));
    }

    private static byte[] flat(Map<String, Bytes> entries) {
        return JsonMembers.render(json -> entries.forEach(json::value));
    }

    private static ConfigTree tree(Map<String, Bytes> entries, Function<String, List<String>> keys, KeyOrder order) {
        Map<List<String>, Bytes> values = new LinkedHashMap<>();
        entries.forEach((path, json) -> values.put(keys.apply(path), json));
        return ConfigTree.of(values, order);
    }

    private static List<Scalar> scalars(Map<String, Bytes> entries, UnaryOperator<String> naming) {
        return entries.entrySet().stream()
                .map(entry ->
                        new Scalar(naming.apply(entry.getKey()), StrictJson.stored(entry.getValue()), entry.getKey()))
                .toList();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
