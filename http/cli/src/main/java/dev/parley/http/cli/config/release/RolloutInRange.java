package dev.parley.http.cli.config.release;

import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.store.data.ValuePaths;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** A roll-out that is under way where a change applies. @param isAborted whether a rollback aborts it */
record RolloutInRange(String id, List<String> paths, boolean isAborted) {
    private static final int PATHS_SHOWN_MAX = 3;

    /** Reads the member {@code rollouts} of a plan or of a rollback's response. */
    static List<RolloutInRange> allOf(JsonNode response) {
        return response.path("rollouts")
                .valueStream()
                .map(item -> new RolloutInRange(
                        item.path("id").asString(""),
                        item.path("paths").valueStream().map(JsonNode::asString).toList(),
                        item.path("action").asString("").equals("abort")))
                .toList();
    }

    String title() {
        return "roll-out " + id
                + (paths.isEmpty() ? "" : " of " + ValuePaths.of(paths).phrase(RolloutInRange::first));
    }

    private static String first(List<String> values) {
        return values.stream().limit(PATHS_SHOWN_MAX).map(PlanReport::shown).collect(Collectors.joining(", "))
                + (values.size() > PATHS_SHOWN_MAX ? " and others" : "");
    }

    String step() {
        return isAborted ? "abort " + title() : "leave " + title() + " under way";
    }

    String reminder() {
        return title() + " is still under way; to revert it, run: parley config rollout abort " + id;
    }
}
