package dev.parley.client.bind;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Spells out each layer as a list of properties, with the names that a node gives them in Spring Cloud Config's protocol. */
public final class FlatLayers {
    private static final Pattern FROM_FIRST_INDEX = Pattern.compile("\\[[0-9]+].*", Pattern.DOTALL);

    /** Outside brackets, Spring drops a sign and splits a key at its point. */
    private static final Pattern NEEDS_BRACKETS = Pattern.compile("-[0-9]++|[-+]?[0-9]*+\\.[0-9]++([eE][-+]?[0-9]++)?");

    /** @param listedName as the layer's order spells it, which is without Spring's brackets */
    private record Defined(String listedName, JsonNode value) {}

    private FlatLayers() {}

    /**
     * Returns the JSON of a {@code PropertyLayers}.
     *
     * @param layers the list of the form {@code as=layers}
     */
    public static JsonNode of(JsonNode layers, Set<String> secrets) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        ArrayNode flatLayers = result.putArray("layers");
        for (JsonNode layer : layers) {
            NavigableMap<String, Defined> values = new TreeMap<>();
            for (Map.Entry<String, JsonNode> entry : layer.path("entries").properties()) {
                define(
                        DottedNames.ofEntry(entry.getKey(), FlatLayers::join),
                        new Defined(DottedNames.ofEntry(entry.getKey()), entry.getValue()),
                        values);
            }
            ArrayNode properties = flatLayers
                    .addObject()
                    .put("prefix", layer.path("prefix").asString(""))
                    .putArray("properties");
            Map<String, Integer> positions = new HashMap<>();
            layer.path("order").forEach(name -> positions.putIfAbsent(name.asString(""), positions.size()));
            values.entrySet().stream()
                    .sorted(Comparator.comparingInt(
                            value -> position(value.getValue().listedName(), positions)))
                    .forEach(value -> spellOut(value.getKey(), value.getValue().value(), false, properties));
        }
        new TreeSet<>(secrets).forEach(result.putArray("secrets")::add);
        return result;
    }

    /** A name that the order lacks has the position of the innermost section that is listed, or else comes last. */
    private static int position(String name, Map<String, Integer> positions) {
        for (int end = name.length(); end > 0 && !positions.isEmpty(); ) {
            Integer position = positions.get(name.substring(0, end));
            if (position != null) {
                return position;
            }
            end = Math.max(name.lastIndexOf('.', end - 1), name.lastIndexOf('[', end - 1));
        }
        return Integer.MAX_VALUE;
    }

    /** A later entry wins. A whole list and separately stored elements replace each other, and never mix. */
    private static void define(String name, Defined value, NavigableMap<String, Defined> values) {
        if (value.value().isObject()) {
            value.value()
                    .properties()
                    .forEach(member -> define(
                            join(name, member.getKey()),
                            new Defined(DottedNames.join(value.listedName(), member.getKey()), member.getValue()),
                            values));
            return;
        }
        values.remove(withoutIndex(name));
        values.subMap(name + '[', name + (char) ('[' + 1)).keySet().removeIf(other -> withoutIndex(other)
                .equals(name));
        values.put(name, value);
    }

    private static String withoutIndex(String name) {
        return FROM_FIRST_INDEX.matcher(name).replaceFirst("");
    }

    private static String join(String parent, String key) {
        return !parent.isEmpty() && NEEDS_BRACKETS.matcher(key).matches()
                ? parent + "[" + key + "]"
                : DottedNames.join(parent, key);
    }

    private static void spellOut(String name, JsonNode value, boolean keepsEmptyMaps, ArrayNode properties) {
        if (value.isObject() && value.isEmpty() && !keepsEmptyMaps) {
            return;
        }
        if (value.isNull() || (value.isContainer() && value.isEmpty())) {
            properties.addObject().put("name", name).put("value", "");
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                int before = properties.size();
                spellOut(name + "[" + i + "]", value.get(i), false, properties);
                if (properties.size() == before) {
                    // Spring refuses a list with a gap, so an element that consists of empty maps stays.
                    spellOut(name + "[" + i + "]", value.get(i), true, properties);
                }
            }
        } else if (value.isObject()) {
            value.properties()
                    .forEach(member ->
                            spellOut(join(name, member.getKey()), member.getValue(), keepsEmptyMaps, properties));
        } else if (value.isString() || value.isBoolean() || value.isIntegralNumber()) {
            properties.addObject().put("name", name).set("value", value);
        } else {
            String digits = new String(VerbatimJson.write(value), StandardCharsets.UTF_8);
            properties.addObject().put("name", name).put("value", digits);
        }
    }
}
