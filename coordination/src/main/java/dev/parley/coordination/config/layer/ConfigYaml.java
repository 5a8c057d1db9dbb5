package dev.parley.coordination.config.layer;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Writes JSON values as YAML that readers of version 1.1, such as PyYAML and SnakeYAML, and of version 1.2 understand alike. JSON itself is
 * not: {@code 1E+3} is a string in version 1.1, U+0085, U+2028 and U+2029 end a line there, and a reader may refuse other characters
 * that cannot be seen.
 */
final class ConfigYaml {
    /** A longer name must be marked as one; the standard says 1,024 with its quotes. */
    private static final int NAME_CHARS_MAX = 1_000;

    private final StringBuilder text = new StringBuilder();

    /** A member of a block. What comes next is its value. */
    ConfigYaml name(String indent, String name) {
        String quoted = quoted(name);
        text.append(indent);
        if (quoted.length() > NAME_CHARS_MAX) {
            text.append("? ").append(quoted).append('\n').append(indent).append(':');
        } else {
            text.append(quoted).append(':');
        }
        return this;
    }

    /** Text that means something to YAML. */
    ConfigYaml raw(String syntax) {
        text.append(syntax);
        return this;
    }

    /** Writes a value on one line. */
    ConfigYaml value(JsonNode value) {
        if (value.isString()) {
            text.append(quoted(value.stringValue(null)));
        } else if (value.isArray()) {
            array(value);
        } else if (value.isObject()) {
            object(value);
        } else {
            text.append(value.isNumber() ? number(value.toString()) : value.toString());
        }
        return this;
    }

    private void array(JsonNode array) {
        text.append('[');
        String separator = "";
        for (JsonNode each : array) {
            text.append(separator);
            value(each);
            separator = ",";
        }
        text.append(']');
    }

    private void object(JsonNode object) {
        text.append('{');
        String separator = "";
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            String name = quoted(each.getKey());
            text.append(separator).append(name.length() > NAME_CHARS_MAX ? "? " : "");
            text.append(name).append(':');
            value(each.getValue());
            separator = ",";
        }
        text.append('}');
    }

    /** With an exponent, version 1.1 wants a decimal point and the exponent's sign, too. */
    private static String number(String json) {
        String[] parts = json.split("[eE]");
        if (parts.length == 1) {
            return json;
        }
        String point = parts[0].contains(".") ? "" : ".0";
        String sign = Character.isDigit(parts[1].charAt(0)) ? "+" : "";
        return parts[0] + point + "E" + sign + parts[1];
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
        text.codePoints().forEach(character -> {
            switch (character) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                default -> {
                    if (isPlain(character)) {
                        quoted.appendCodePoint(character);
                    } else {
                        quoted.append("\\u%04x".formatted(character));
                    }
                }
            }
        });
        return quoted.append('"').toString();
    }

    /** Whether every version may have the character between quotes, and keeps it. All others are below U+10000. */
    private static boolean isPlain(int character) {
        return character >= 0x20 && character < 0x7F
                || character >= 0xA0 && character < 0xD800 && character != 0x2028 && character != 0x2029
                || character >= 0xE000 && character < 0xFFFE && character != 0xFEFF
                || character >= 0x10000;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
