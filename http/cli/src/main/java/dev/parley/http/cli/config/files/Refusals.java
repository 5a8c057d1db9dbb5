package dev.parley.http.cli.config.files;

import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Rewords a node's refusal of a release for somebody who edited files, not paths. */
final class Refusals {
    private Refusals() {}

    static CommandFailure explained(CommandFailure failure, FilePlan plan) {
        if (failure.status() == 412) {
            return failure.withAdvice("To see the current differences, run parley config plan.");
        }
        if (UnsealOption.isRefusal(failure)) {
            return UnsealOption.explained(failure, "delete the secret first");
        }
        return failure.status() == 422 ? withFiles(failure, plan) : failure;
    }

    /** After a vote, {@code errors} holds the voters' reasons under an arbitrary path, so no file can be named. */
    private static CommandFailure withFiles(CommandFailure failure, FilePlan plan) {
        ObjectNode problem = failure.problem().deepCopy();
        List<String> lines = new ArrayList<>();
        for (JsonNode error : problem.path("errors")) {
            String rule = error.path("rule").asString("");
            lines.add(
                    problem.has("proposal")
                            ? rule
                            : plan.explain(error).orElse(error.path("field").asString("") + ": " + rule));
        }
        if (lines.isEmpty()) {
            return failure;
        }
        problem.put("detail", String.join("; ", lines));
        String message = "the files contain invalid values, so nothing was changed (HTTP 422)";
        return new CommandFailure(failure.exitCode(), message, problem).withDetails(lines);
    }
}
