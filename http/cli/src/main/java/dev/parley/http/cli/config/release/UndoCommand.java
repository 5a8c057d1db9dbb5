package dev.parley.http.cli.config.release;

import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.http.cli.shared.client.RolloutStates;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley config undo}. */
@Command(
        name = "undo",
        description =
                "Reverts one release and keeps all other changes. Fails if one of its entries has been changed again since. Prints the revision of the new release.")
public final class UndoCommand extends RevertingCommand {
    @Parameters(
            paramLabel = "<revision>",
            description = "The revision of the release, as parley config history shows it.")
    long revision;

    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description =
                    "Revert only the paths with this prefix, such as orders/. Default: all paths that you may read.")
    String prefix = "";

    @Override
    public void run() {
        requireCount("the revision", revision);
        ChangePlan plan;
        try {
            plan = plan("undo", newIntent().put("revision", revision).put("prefix", prefix));
        } catch (CommandFailure failure) {
            throw advice(failure).map(failure::withAdvice).orElse(failure);
        }
        if (check(plan, List.of())) {
            remindOf(plan.rollouts());
            publish(plan);
            noteConsequences(plan);
        }
    }

    private Optional<String> advice(CommandFailure failure) {
        JsonNode problem = failure.problem();
        if (failure.type().equals("superseded") && problem.has("path")) {
            return Optional.of("To discard the later change, run: parley config rollback "
                    + PlanReport.shown(problem.path("path").asString("")) + " " + (revision - 1));
        }
        if (!problem.path("field").asString("").equals("/undo/revision")) {
            return Optional.empty();
        }
        JsonNode rollout = problem.path("rollout");
        if (RolloutStates.isFinished(rollout.path("state"))) {
            return Optional.of("To revert its release, run: parley config undo " + rollout.path("revision")
                    + (prefix.isEmpty() ? "" : " --prefix " + prefix));
        }
        return Optional.of(
                RolloutStates.isUnderWay(rollout.path("state"))
                        ? "To revert it, run: parley config rollout abort "
                                + rollout.path("id").asString("")
                        : "To list the releases, run: parley config history");
    }
}
