package dev.parley.http.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Reports an upgrade that is not final. The cluster uses the lowest format level that a member announces. */
final class FormatLevelCheck {
    private static final String SETTING = "cluster.format-level-max";

    private FormatLevelCheck() {}

    /** @param listing the response to {@code GET /v1/members?all=true}, or a problem */
    static Optional<Diagnosis> of(JsonNode status, JsonNode listing) {
        NavigableMap<Integer, List<String>> membersByLevel = new TreeMap<>();
        for (JsonNode member : listing.path("members")) {
            if (member.has("format_level")) {
                membersByLevel
                        .computeIfAbsent(member.path("format_level").asInt(0), level -> new ArrayList<>())
                        .add(member.path("id").asString(""));
            }
        }
        // A node that is not ready may list outdated levels.
        if (membersByLevel.isEmpty() || !status.path("ready").asBoolean(false)) {
            return Optional.empty();
        }
        int level = membersByLevel.firstKey();
        JsonNode max = status.path("format_level_max");
        if (max.isMissingNode() && membersByLevel.size() == 1) {
            return Optional.empty();
        }
        if (max.isNumber() && max.asInt(0) < level) {
            return Optional.of(Diagnosis.warning(
                    SETTING + " is " + max + " on " + status.path("node").asString("")
                            + ", but the cluster already uses level " + level,
                    "remove the setting; a version with a lower level can no longer read the data"));
        }
        return Optional.of(Diagnosis.warning(
                "the format level is held at " + level + " by "
                        + String.join(", ", membersByLevel.firstEntry().getValue()),
                "to make an upgrade final, run the new version without " + SETTING + " on every node"));
    }
}
