package dev.parley.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Compares what a script reads from a command with what it read from a release. Every field must keep its position and its content. A line
 * with several fields may get more at its end, a JSON object may get more members, and columns may change their width.
 */
final class PipedOutput {
    /** As the last recorded line, allows further lines anywhere. This is for output whose lines a script selects by name. */
    static final String MORE_LINES = "<more lines>";

    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z";
    private static final Map<String, String> MARKS =
            Map.of("<number>", "\\d+", "<time>", TIME, "<word>", "\\S+", "<text>", ".*");
    private static final Pattern PART = Pattern.compile("<(?:number|time|word|text)>| +|[\\w-]+|.");

    private PipedOutput() {}

    static boolean matches(List<String> released, List<String> today) {
        if (!released.contains(MORE_LINES)) {
            return released.size() == today.size()
                    && IntStream.range(0, released.size()).allMatch(at -> matches(released.get(at), today.get(at)));
        }
        int found = 0;
        for (String line : today) {
            if (matches(released.get(found), line)) {
                found++;
            }
        }
        return released.get(found).equals(MORE_LINES);
    }

    static boolean matches(String released, String today) {
        if (json(released).isContainerNode()) {
            List<String> differences = new ArrayList<>();
            ReleasedApiMarks.compare("", json(released), json(today), differences);
            return differences.isEmpty();
        }
        var pattern = new StringBuilder();
        for (String part : parts(released)) {
            pattern.append(part.startsWith("  ") ? " {2,}" : MARKS.getOrDefault(part, Pattern.quote(part)));
        }
        // Where two spaces separate the fields, text after a single space would become part of the last field.
        String moreFields = released.contains("  ") ? "( {2}.*)?" : released.contains(" ") ? "( .*)?" : "";
        return today.matches(pattern + moreFields);
    }

    /** A line as two runs of a release printed it, with marks where the runs differ. */
    static String inCommon(String first, String second) {
        if (json(first).isContainerNode()) {
            return ReleasedApiMarks.inCommon(json(first), json(second)).toString();
        }
        List<String> parts = parts(first.replaceAll(TIME, "<time>"));
        List<String> otherParts = parts(second.replaceAll(TIME, "<time>"));
        if (parts.size() != otherParts.size()) {
            return "<text>";
        }
        var common = new StringBuilder();
        Iterator<String> others = otherParts.iterator();
        for (String part : parts) {
            String other = others.next();
            common.append(
                    part.equals(other) || part.isBlank()
                            ? part
                            : (part + other).matches("\\d+") ? "<number>" : "<word>");
        }
        return common.toString();
    }

    /** JSON that spans several lines counts as one line. */
    static List<String> lines(String output) {
        return json(output).isContainerNode()
                ? List.of(json(output).toString())
                : output.lines().map(String::stripTrailing).toList();
    }

    private static List<String> parts(String line) {
        return PART.matcher(line).results().map(MatchResult::group).toList();
    }

    private static JsonNode json(String text) {
        return ReleasedApiFormat.JSON.read(text);
    }
}
