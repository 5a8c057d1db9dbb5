package dev.parley.http.cli.config.files;

import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.EmergencyOption;
import dev.parley.http.cli.shared.client.SuggestedStages;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.Key;
import dev.parley.store.data.ValuePaths;
import dev.parley.store.view.ApplicationSchemas;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A reason why a valid change would be refused, as a dry run reports it.
 *
 * @param stages what to suggest if the change needs a roll-out
 */
public record Obstacle(String type, String path, SuggestedStages stages) {
    private static final String NEEDS_ROLLOUT = "needs-rollout";

    static List<Obstacle> allOf(JsonNode plan) {
        SuggestedStages stages = SuggestedStages.of(plan);
        return plan.path("obstacles")
                .valueStream()
                .map(json -> new Obstacle(
                        json.path("type").asString(""), json.path("path").asString(""), stages))
                .toList();
    }

    boolean isMissingRollout() {
        return type.equals(NEEDS_ROLLOUT);
    }

    boolean isMissingPermission() {
        return type.equals("permission-denied");
    }

    public boolean isClearedBy(ChangeOptions options) {
        boolean isRolledOut = options.isStaged() || (options.isReview() && stages.areDefault());
        return !isMissingPermission()
                && (options.isEmergency() || (isMissingRollout() ? isRolledOut : options.isReview()));
    }

    public String sentence() {
        String shown = PlanReport.shown(ValuePaths.label(path));
        return switch (type) {
            case "frozen" -> shown + " is frozen, so this change must wait; parley config freezes shows why";
            case "needs-review" -> shown + " is protected, so this change needs approval; request it with --review";
            case NEEDS_ROLLOUT ->
                shown + " is protected, so this change must be rolled out in stages, such as " + stages.options()
                        + (stages.areDefault() ? ", which is the default with --review" : "");
            case "permission-denied" ->
                "you may not change " + shown + "; you need the permission "
                        + (ApplicationSchemas.describedBy(Key.of(path)).isPresent()
                                ? "\"write schema\" on its service"
                                : "\"write config\" on it");
            default -> "the change of " + shown + " would be refused (" + type + ")";
        };
    }

    void addTo(ObjectNode json) {
        json.withArrayProperty("obstacles").addObject().put("type", type).put("path", path);
    }

    /** Has the type and status with which a node would refuse the change itself. */
    public static CommandFailure refusal(List<Obstacle> obstacles) {
        Obstacle first = obstacles.getFirst();
        ObjectNode problem = JsonNodeFactory.instance
                .objectNode()
                .put("type", "urn:parley:problem:" + (first.isMissingPermission() ? "forbidden" : first.type()))
                .put("status", first.isMissingPermission() ? 403 : 409)
                .put("title", first.sentence());
        obstacles.forEach(obstacle -> obstacle.addTo(problem));
        return EmergencyOption.explained(new CommandFailure(ExitCode.FAILED, "nothing was changed:", problem)
                .withDetails(obstacles.stream().map(Obstacle::sentence).toList()));
    }
}
