package dev.parley.http.cli.shared.output;

import dev.parley.store.data.ControlCharacters;
import dev.parley.store.data.ValuePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/** JSON as people read it. */
public final class Fields {
    private Fields() {}

    /** A line for each field of a record; what is inside another one has a dot in its name. */
    static List<String> lines(JsonNode object) {
        List<String> lines = new ArrayList<>();
        add("", object, lines);
        return lines;
    }

    private static void add(String name, JsonNode node, List<String> lines) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                add(name.isEmpty() ? field.getKey() : name + "." + field.getKey(), field.getValue(), lines);
            }
            return;
        }
        lines.add(String.format("%-20s %s", visible(name), node.isString() ? visible(node.asString("")) : node));
    }

    /** A field in a row of a table. */
    public static String cell(JsonNode node) {
        if (node.isMissingNode() || node.isNull() || node.isContainer() && node.isEmpty()) {
            return "-";
        }
        var text = new StringJoiner(", ");
        if (node.isObject()) {
            node.properties().forEach(field -> text.add(visible(field.getKey()) + "=" + cell(field.getValue())));
        } else if (node.isArray()) {
            node.forEach(each -> text.add(cell(each)));
        } else {
            text.add(node.isString() ? visible(node.asString("")) : node.toString());
        }
        return text.length() == 0 ? "-" : text.toString();
    }

    /** The paths of a change of the configuration, from a list in a node's response. */
    public static ValuePaths paths(JsonNode list) {
        return ValuePaths.of(
                list.valueStream().map(path -> visible(path.asString(""))).toList());
    }

    /** Even in a pipe, a field stays on its line. */
    private static String visible(String text) {
        return ControlCharacters.escapeIsoControls(text);
    }
}
