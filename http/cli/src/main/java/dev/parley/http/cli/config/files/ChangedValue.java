package dev.parley.http.cli.config.files;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Shows a value before and after a change, in plans and reviews. Short values share a line. Long values get a line each, and long lists a
 * line for each element, so that a reader can find the one character that differs. No value is shortened.
 */
public record ChangedValue(JsonNode before, JsonNode after) {
    private static final int ONE_LINE_CHARS_MAX = 80;

    /**
     * Returns the lines, of which the first one begins with a tilde and the name.
     *
     * @param origin says where the old value comes from, or is empty
     * @param note ends the first line, or is empty
     */
    public List<String> lines(String name, String origin, String note) {
        String oldText = JsonValues.shown(before);
        String newText = JsonValues.shown(after);
        if (oldText.length() + newText.length() <= ONE_LINE_CHARS_MAX) {
            return List.of("~ " + name + "  " + oldText + origin + " -> " + newText + note);
        }
        List<String> lines = new ArrayList<>(List.of("~ " + name + origin + note));
        if (before.isArray() && after.isArray() && !isMasked(oldText)) {
            lines.add("    [");
            compare(elements(before), elements(after)).forEach(line -> lines.add("    " + line));
            lines.add("    ]");
        } else {
            lines.add("    - " + oldText);
            lines.add("    + " + newText);
        }
        return lines;
    }

    /** Masked elements look alike, so a comparison would mark a changed secret as unchanged. */
    private static boolean isMasked(String text) {
        return text.contains(JsonValues.SEALED) || text.contains(PlanSecrets.HIDDEN.asString(""));
    }

    private static List<String> elements(JsonNode list) {
        return list.valueStream().map(JsonValues::shown).toList();
    }

    /** Takes linear time, because a list can be long. The price is that moved elements may take more lines than necessary. */
    private static List<String> compare(List<String> oldElements, List<String> newElements) {
        Map<String, Integer> oldRemaining = counts(oldElements);
        Map<String, Integer> newRemaining = counts(newElements);
        List<String> lines = new ArrayList<>();
        int oldIndex = 0;
        for (String element : newElements) {
            boolean isKept = oldRemaining.getOrDefault(element, 0) > 0;
            while (oldIndex < oldElements.size() && !oldElements.get(oldIndex).equals(element)) {
                String removed = oldElements.get(oldIndex);
                if (!isKept && newRemaining.getOrDefault(removed, 0) > 0) {
                    break;
                }
                lines.add("- " + removed);
                oldRemaining.merge(removed, -1, Integer::sum);
                oldIndex++;
            }
            lines.add((isKept ? "  " : "+ ") + element);
            newRemaining.merge(element, -1, Integer::sum);
            if (isKept) {
                oldRemaining.merge(element, -1, Integer::sum);
                oldIndex++;
            }
        }
        oldElements.subList(oldIndex, oldElements.size()).forEach(removed -> lines.add("- " + removed));
        return lines;
    }

    private static Map<String, Integer> counts(List<String> elements) {
        Map<String, Integer> counts = new HashMap<>();
        elements.forEach(element -> counts.merge(element, 1, Integer::sum));
        return counts;
    }
}
