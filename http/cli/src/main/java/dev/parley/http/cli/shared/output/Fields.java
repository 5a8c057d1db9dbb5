package dev.parley.http.cli.shared.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.StringJoiner;

/** JSON as people read it. */
public final class Fields {
    private Fields() {}

    /** A line for each field of a record; what is inside another one has a dot in its name. */
    static String text(JsonNode object) {
        var text = new StringJoiner("\n");
        add("", object, text);
        return text.toString();
    }

    private static void add(String name, JsonNode node, StringJoiner text) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                add(name.isEmpty() ? field.getKey() : name + "." + field.getKey(), field.getValue(), text);
            }
            return;
        }
        text.add(String.format("%-20s %s", visible(name), node.isTextual() ? visible(node.asText()) : node));
    }

    /** A field in a row of a table. */
    public static String cell(JsonNode node) {
        if (node.isMissingNode() || node.isNull() || node.isContainerNode() && node.isEmpty()) {
            return "-";
        }
        var text = new StringJoiner(", ");
        if (node.isObject()) {
            node.properties().forEach(field -> text.add(visible(field.getKey()) + "=" + cell(field.getValue())));
        } else if (node.isArray()) {
            node.forEach(each -> text.add(cell(each)));
        } else {
            text.add(node.isTextual() ? visible(node.asText()) : node.toString());
        }
        return text.length() == 0 ? "-" : text.toString();
    }

    /** What was stored must not move the cursor, nor do anything else to a terminal. */
    private static String visible(String text) {
        if (text.chars().noneMatch(Character::isISOControl)) {
            return text;
        }
        var visible = new StringBuilder();
        for (char unit : text.toCharArray()) {
            visible.append(
                    switch (unit) {
                        case '\n' -> "\\n";
                        case '\r' -> "\\r";
                        case '\t' -> "\\t";
                        default ->
                            Character.isISOControl(unit) ? String.format("\\u%04x", (int) unit) : String.valueOf(unit);
                    });
        }
        return visible.toString();
    }
}
