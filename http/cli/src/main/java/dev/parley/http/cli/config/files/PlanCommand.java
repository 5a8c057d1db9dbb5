package dev.parley.http.cli.config.files;

import dev.parley.http.cli.shared.client.Stages;
import dev.parley.http.cli.shared.client.StrictOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;

/** {@code parley config plan}. It needs only the permission to read, so a pull request can run it without a write token. */
@Command(
        name = "plan",
        description =
                "Shows what applying configuration files would change. A node validates the changes, but nothing is stored.")
public final class PlanCommand extends FilesCommand implements VerdictCommand {
    @Option(names = "--exit-code", description = "Exit with 1 if the files differ from the stored configuration.")
    boolean failOnDifference;

    @Option(
            names = "--stage",
            converter = OneLine.class,
            paramLabel = "<instances:time>",
            description = "Plan a roll-out with this stage, as apply takes it, and name the targets for which no"
                    + " instance can try the change. Repeat the flag for each stage.")
    List<String> stages = new ArrayList<>();

    @Mixin
    StrictOption strict = new StrictOption();

    @Override
    public String question() {
        return failOnDifference ? "whether the files differ" : "";
    }

    @Override
    public void decide() {
        ArrayNode parsedStages = Stages.parse(spec.commandLine(), stages);
        FilePlan plan = plan();
        if (plan.hasChanges()) {
            // A plan that exceeds the limits of a release is refused before its many lines are printed.
            plan.release(plan.revision());
        }
        try {
            if (plan.hasChanges()) {
                dryRun(plan, plan.revision(), parsedStages);
            }
        } finally {
            // The differences help to understand a refusal too.
            printLines(form.isJson() ? List.of(json(plan).toString()) : describe(plan));
        }

        noteObstacles();
        if (plan.hasChanges()) {
            check(strict);
        }
        if (failOnDifference && (plan.hasChanges() || !plan.prefixSchemas().isEmpty() || lacksLayers())) {
            throw new CommandFailure(ExitCode.FAILED, "the files differ from the stored configuration");
        }
    }
}
