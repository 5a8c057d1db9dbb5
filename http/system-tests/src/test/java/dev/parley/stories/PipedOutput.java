package dev.parley.stories;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Compares what a script reads from a command with the expected lines. Every field must keep its position and its content. A line
 * with several fields may get more at its end, a JSON object may get more members, and columns may change their width.
 */
final class PipedOutput {
    /** As the last expected line, allows further lines anywhere. This is for output whose lines a script selects by name. */
    static final String MORE_LINES = "<more lines>";

    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z";
    private static final Map<String, String> MARKS =
            Map.of("<number>", "\\d+", "<time>", TIME, "<word>", "\\S+", "<text>", ".*");
    private static final Pattern PART = Pattern.compile("<(?:number|time|word|text)>| +|[\\w-]+|.");

    private PipedOutput() {}

    static boolean matches(List<String> expected, List<String> actual) {
        if (!expected.contains(MORE_LINES)) {
            return expected.size() == actual.size()
                    && IntStream.range(0, expected.size()).allMatch(at -> matches(expected.get(at), actual.get(at)));
        }
        int found = 0;
        for (String line : actual) {
            if (matches(expected.get(found), line)) {
                found++;
            }
        }
        return expected.get(found).equals(MORE_LINES);
    }

    static boolean matches(String expected, String actual) {
        if (json(expected).isContainer()) {
            List<String> differences = new ArrayList<>();
            StoryMarks.compare("", json(expected), json(actual), differences);
            return differences.isEmpty();
        }
        var pattern = new StringBuilder();
        for (String part : parts(expected)) {
            pattern.append(part.startsWith("  ") ? " {2,}" : MARKS.getOrDefault(part, Pattern.quote(part)));
        }
        // Where two spaces separate the fields, text after a single space would become part of the last field.
        String moreFields = expected.contains("  ") ? "( {2}.*)?" : expected.contains(" ") ? "( .*)?" : "";
        return actual.matches(pattern + moreFields);
    }

    /** JSON that spans several lines counts as one line. */
    static List<String> lines(String output) {
        return json(output).isContainer()
                ? List.of(json(output).toString())
                : output.lines().map(String::stripTrailing).toList();
    }

    private static List<String> parts(String line) {
        return PART.matcher(line).results().map(MatchResult::group).toList();
    }

    private static JsonNode json(String text) {
        return BodyFormat.JSON.read(text);
    }
}
