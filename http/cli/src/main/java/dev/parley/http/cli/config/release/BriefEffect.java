package dev.parley.http.cli.config.release;

import com.google.common.collect.Iterables;
import dev.parley.http.cli.config.files.ValuePair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Summarizes the effect of a plan in at most two lines, such as {@code orders (prod): db.pool 20 -> 30}. */
final class BriefEffect {
    private static final int LINES_MAX = 2;
    private static final int APPLICATIONS_MAX = 3;
    private static final int VALUES_MAX = 2;

    private BriefEffect() {}

    /** @param effect the member {@code effect} of a plan with values */
    static List<String> lines(JsonNode effect) {
        Map<String, Map<String, List<String>>> readersByValues = new LinkedHashMap<>();
        for (JsonNode affected : effect.path("affected")) {
            if (!affected.path("values").isEmpty()) {
                readersByValues
                        .computeIfAbsent(values(affected), absent -> new LinkedHashMap<>())
                        .computeIfAbsent(affected.path("application").asString(""), absent -> new ArrayList<>())
                        .add(affected.path("profile").asString(""));
            }
        }
        if (readersByValues.isEmpty()) {
            boolean isUnaffected = effect.path("unaffected").asInt(0) > 0
                    && effect.path("omitted").asInt(0) == 0
                    && effect.path("affected")
                            .valueStream()
                            .allMatch(each -> each.path("differences").asInt(0) == 0);
            return isUnaffected ? List.of("every service keeps its values") : List.of();
        }
        List<String> lines = new ArrayList<>();
        for (var group : Iterables.limit(readersByValues.entrySet(), LINES_MAX)) {
            lines.add(readers(group.getValue()) + ": " + group.getKey());
        }
        if (readersByValues.size() > LINES_MAX) {
            lines.add(lines.removeLast() + "; other environments change too");
        }
        return lines;
    }

    private static String readers(Map<String, List<String>> profilesByApplication) {
        List<String> shown = profilesByApplication.entrySet().stream()
                .limit(APPLICATIONS_MAX)
                .map(reader -> reader.getKey() + " (" + String.join(", ", reader.getValue()) + ")")
                .toList();
        return listed(shown, profilesByApplication.size());
    }

    private static String values(JsonNode affected) {
        List<String> shown = affected.path("values")
                .valueStream()
                .limit(VALUES_MAX)
                .map(value -> new ValuePair(value.path("name").asString(""), value, "from", "to").brief())
                .toList();
        return listed(shown, affected.path("differences").asInt(0));
    }

    private static String listed(List<String> shown, int count) {
        return String.join(", ", shown) + (count > shown.size() ? " and " + (count - shown.size()) + " more" : "");
    }
}
