package dev.parley.http.cli.config.release;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config promote}. */
@Command(
        name = "promote",
        description =
                "Copies values from one environment of a service to another. Prints the revision of the release, or the id of the roll-out or review.")
public final class PromoteCommand extends PlannedCommand {
    @Parameters(index = "0", paramLabel = "<service>", description = "The service, such as orders.")
    String application = "";

    @Parameters(
            index = "1..*",
            paramLabel = "<name>",
            description =
                    "The values to copy, such as db.pool, or sections, such as db. A secret is copied only if you give its full name.")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--from",
            required = true,
            converter = OneLine.class,
            paramLabel = "<environment>",
            description = "Copy from this environment, such as staging.")
    String from = "";

    @Option(
            names = "--to",
            required = true,
            converter = OneLine.class,
            paramLabel = "<environment>",
            description = "Copy to this environment, such as prod.")
    String to = "";

    @Option(
            names = "--all",
            description = "Copy all values that the service sets for the source environment, except secrets.")
    boolean all;

    @Override
    public void run() {
        checkArguments();
        ObjectNode intent = Endpoint.JSON.createObjectNode().put("application", application);
        names.forEach(intent.put("from", from).put("to", to).put("all", all).putArray("names")::add);
        ChangePlan plan;
        try {
            plan = plan("promote", intent);
        } catch (CommandFailure failure) {
            throw withAdvice(failure);
        }
        if (check(plan, List.of())) {
            publish(plan);
        }
    }

    private CommandFailure withAdvice(CommandFailure failure) {
        if (failure.problem().path("field").asString("").equals("/promote/names")) {
            return failure.withAdvice(
                    "To list the names, run: parley config explain " + application + " --env " + from);
        }
        return UnsealOption.isRefusal(failure)
                ? failure.withAdvice("To change a secret, use parley config set --secret.")
                : failure;
    }

    private void checkArguments() {
        requireApplication(application);
        if (!LayerNames.isProfile(from) || !LayerNames.isProfile(to) || from.equals(to)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--from and --to must name two different environments, such as staging and prod");
        }
        if (names.isEmpty() && !all) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "name the values to promote, or add --all; to see which values differ, add --all --plan");
        }
    }

    @Override
    ChangeSource source() {
        return ChangeSource.FILES;
    }
}
