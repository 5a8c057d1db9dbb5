package dev.parley.stories;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Compares values. A text of the form {@code <string>}, {@code <number>}, {@code <boolean>}, {@code <array>}, {@code <object>}
 * or {@code <null>} stands for any value of that type, {@code <any>} for any value at all. A text that begins with {@code ~} is
 * for people and may be worded in another way.
 */
final class StoryMarks {
    static final String STRING = "<string>";
    static final String LIKE = "~";

    /** Of a header that every other answer has. */
    static final String NONE = "<none>";

    private static final String ANY = "<any>";

    private StoryMarks() {}

    static void compareHeaders(Map<String, String> expected, Map<String, String> actual, List<String> differences) {
        expected.forEach((name, value) -> {
            if (value.equals(NONE)) {
                return;
            }
            if (!actual.containsKey(name)) {
                differences.add("header " + name + " is missing; expected " + value);
            } else if (!value.equals(STRING) && !elements(actual.get(name)).containsAll(elements(value))) {
                differences.add("header " + name + ": expected " + value + ", got " + actual.get(name));
            }
        });
    }

    /** What is a list, as in {@code Allow}, may become longer. */
    private static List<String> elements(String header) {
        return Arrays.asList(header.split(", "));
    }

    static void compare(String place, JsonNode expected, JsonNode actual, List<String> differences) {
        if (actual.isMissingNode()) {
            differences.add(place + " is missing; expected " + expected);
        } else if (isMark(expected)) {
            if (!matches(expected, actual)) {
                differences.add(place + ": expected " + expected.asString("") + ", got " + actual);
            }
        } else if (expected.isObject() && actual.isObject()) {
            expected.properties()
                    .forEach(member -> compare(
                            place + "/" + member.getKey(),
                            member.getValue(),
                            actual.path(member.getKey()),
                            differences));
        } else if (expected.isArray() && actual.isArray() && expected.size() == actual.size()) {
            for (int at = 0; at < expected.size(); at++) {
                compare(place + "/" + at, expected.get(at), actual.get(at), differences);
            }
        } else if (!expected.equals(actual)) {
            differences.add(place + ": expected " + expected + ", got " + actual);
        }
    }

    /** The text itself of one that may be worded in another way. */
    static String unmarked(JsonNode text) {
        return text.asString("").startsWith(LIKE) ? text.asString("").substring(LIKE.length()) : text.asString("");
    }

    private static boolean isMark(JsonNode value) {
        return value.isString()
                && value.asString("").matches("~[^~].*|<(string|number|boolean|array|object|null|any)>");
    }

    private static boolean matches(JsonNode mark, JsonNode value) {
        return mark.asString("").equals(ANY)
                || mark.asString("").equals(markOf(value))
                || mark.asString("").startsWith(LIKE) && value.isString();
    }

    private static String markOf(JsonNode value) {
        return "<" + value.getNodeType().name().toLowerCase(Locale.ROOT) + ">";
    }
}
