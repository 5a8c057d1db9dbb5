package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.EmergencyOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.Key;
import dev.parley.store.view.ApplicationSchemas;
import java.util.List;
import java.util.stream.Collectors;

/** A reason why a valid change would be refused, as a dry run reports it. */
public record Obstacle(String type, String path) {
    boolean isMissingPermission() {
        return type.equals("permission-denied");
    }

    public boolean isClearedBy(ChangeOptions options) {
        return !isMissingPermission()
                && (options.isEmergency() || (type.equals("needs-rollout") ? options.isStaged() : options.isReview()));
    }

    public String sentence() {
        String shown = PlanReport.shown(path);
        return switch (type) {
            case "frozen" -> shown + " is frozen, so this change must wait; parley config freezes shows why";
            case "needs-review" -> shown + " is protected, so this change needs approval; request it with --review";
            case "needs-rollout" ->
                shown + " is protected, so this change must be rolled out in stages, such as --stage zone=a:10m";
            case "permission-denied" ->
                "you may not change " + shown + "; you need the permission \"write config\" on it"
                        + (ApplicationSchemas.describedBy(Key.of(path)).isPresent()
                                ? ", and \"manage config\" on its application"
                                : "");
            default -> "the change of " + shown + " would be refused (" + type + ")";
        };
    }

    /** Has the type and status with which a node would refuse the change itself. */
    public static CommandFailure refusal(List<Obstacle> obstacles) {
        Obstacle first = obstacles.getFirst();
        ObjectNode problem = JsonNodeFactory.instance
                .objectNode()
                .put("type", "urn:parley:problem:" + (first.isMissingPermission() ? "forbidden" : first.type()))
                .put("status", first.isMissingPermission() ? 403 : 409)
                .put("title", first.sentence());
        String reasons =
                obstacles.stream().map(obstacle -> "\n  " + obstacle.sentence()).collect(Collectors.joining());
        return EmergencyOption.explained(
                new CommandFailure(ExitCode.FAILED, "nothing was changed:" + reasons, problem));
    }
}
