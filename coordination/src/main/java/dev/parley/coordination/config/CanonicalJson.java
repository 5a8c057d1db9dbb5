package dev.parley.coordination.config;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Gives two values the same text exactly if JSON Schema calls them equal: numbers by their values, and objects in any order. Unlike a set of
 * trees, a set of texts stays fast if a client makes their hash codes collide.
 */
final class CanonicalJson {
    private CanonicalJson() {}

    static String of(JsonNode value) {
        var text = new StringBuilder();
        append(value, text);
        return text.toString();
    }

    private static void append(JsonNode value, StringBuilder text) {
        if (value.isObject()) {
            text.append('{');
            value.propertyStream().sorted(Map.Entry.comparingByKey()).forEach(member -> {
                appendString(member.getKey(), text);
                append(member.getValue(), text);
            });
            text.append('}');
        } else if (value.isArray()) {
            text.append('[');
            value.forEach(element -> append(element, text));
            text.append(']');
        } else if (value.isString()) {
            appendString(value.stringValue(), text);
        } else if (value.isNumber() && !(value.isDouble() && Double.isInfinite(value.doubleValue()))) {
            text.append(value.decimalValue().stripTrailingZeros()).append(',');
        } else {
            text.append(value).append(',');
        }
    }

    private static void appendString(String string, StringBuilder text) {
        text.append('"').append(string.length()).append(':').append(string);
    }
}
