package dev.parley.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Compares values. A text of the form {@code <string>}, {@code <number>}, {@code <boolean>}, {@code <array>}, {@code <object>}
 * or {@code <null>} stands for any value of that type, {@code <any>} for any value at all. A text that begins with {@code ~} is
 * for people and may be worded in another way.
 */
final class ReleasedApiMarks {
    static final String STRING = "<string>";
    static final String LIKE = "~";

    /** Of a header that every other answer has. */
    static final String NONE = "<none>";

    /** Members of problems whose texts are no part of the contract. */
    private static final Set<String> FOR_PEOPLE = Set.of("title", "detail", "rule");

    private static final String ANY = "<any>";

    private ReleasedApiMarks() {}

    static void compareHeaders(Map<String, String> released, Map<String, String> now, List<String> differences) {
        released.forEach((name, value) -> {
            if (value.equals(NONE)) {
                return;
            }
            if (!now.containsKey(name)) {
                differences.add("header " + name + " is missing; released " + value);
            } else if (!value.equals(STRING) && !elements(now.get(name)).containsAll(elements(value))) {
                differences.add("header " + name + ": released " + value + ", now " + now.get(name));
            }
        });
    }

    /** What is a list, as in {@code Allow}, may become longer. */
    private static List<String> elements(String header) {
        return Arrays.asList(header.split(", "));
    }

    static void compare(String place, JsonNode released, JsonNode now, List<String> differences) {
        if (now.isMissingNode()) {
            differences.add(place + " is missing; released " + released);
        } else if (isMark(released)) {
            if (!matches(released, now)) {
                differences.add(place + ": released " + released.asText() + ", now " + now);
            }
        } else if (released.isObject() && now.isObject()) {
            released.properties()
                    .forEach(member -> compare(
                            place + "/" + member.getKey(), member.getValue(), now.path(member.getKey()), differences));
        } else if (released.isArray() && now.isArray() && released.size() == now.size()) {
            for (int at = 0; at < released.size(); at++) {
                compare(place + "/" + at, released.get(at), now.get(at), differences);
            }
        } else if (!released.equals(now)) {
            differences.add(place + ": released " + released + ", now " + now);
        }
    }

    /** Two recordings of one request: what is equal in both, and marks where they differ. */
    static JsonNode inCommon(JsonNode first, JsonNode second) {
        if (first.isObject() && second.isObject()) {
            ObjectNode common = JsonNodeFactory.instance.objectNode();
            first.properties().stream()
                    .filter(member -> second.has(member.getKey()))
                    .forEach(member -> {
                        JsonNode value = inCommon(member.getValue(), second.get(member.getKey()));
                        boolean worded = FOR_PEOPLE.contains(member.getKey()) && value.isTextual() && !isMark(value);
                        common.set(member.getKey(), worded ? TextNode.valueOf(LIKE + value.asText()) : value);
                    });
            return common;
        }
        if (first.isArray() && second.isArray() && first.size() == second.size()) {
            ArrayNode common = JsonNodeFactory.instance.arrayNode();
            for (int at = 0; at < first.size(); at++) {
                common.add(inCommon(first.get(at), second.get(at)));
            }
            return common;
        }
        if (first.equals(second)) {
            return first;
        }
        return TextNode.valueOf(first.getNodeType() == second.getNodeType() ? markOf(first) : ANY);
    }

    /** A value of today with the marks of a former recording, as far as they still hold. */
    static JsonNode keep(JsonNode former, JsonNode value) {
        if (former.isObject() && value.isObject()) {
            ObjectNode kept = JsonNodeFactory.instance.objectNode();
            value.properties()
                    .forEach(
                            member -> kept.set(member.getKey(), keep(former.path(member.getKey()), member.getValue())));
            return kept;
        }
        if (former.isArray() && value.isArray() && former.size() == value.size()) {
            ArrayNode kept = JsonNodeFactory.instance.arrayNode();
            for (int at = 0; at < value.size(); at++) {
                kept.add(keep(former.get(at), value.get(at)));
            }
            return kept;
        }
        if (!isMark(former) || !matches(former, value)) {
            return value;
        }
        return former.asText().startsWith(LIKE) && !isMark(value) ? TextNode.valueOf(LIKE + value.asText()) : former;
    }

    /** The text itself of one that may be worded in another way. */
    static String unmarked(JsonNode text) {
        return text.asText().startsWith(LIKE) ? text.asText().substring(LIKE.length()) : text.asText();
    }

    private static boolean isMark(JsonNode value) {
        return value.isTextual() && value.asText().matches("~[^~].*|<(string|number|boolean|array|object|null|any)>");
    }

    private static boolean matches(JsonNode mark, JsonNode value) {
        return mark.asText().equals(ANY)
                || mark.asText().equals(markOf(value))
                || mark.asText().startsWith(LIKE) && value.isTextual();
    }

    private static String markOf(JsonNode value) {
        return "<" + value.getNodeType().name().toLowerCase(Locale.ROOT) + ">";
    }
}
