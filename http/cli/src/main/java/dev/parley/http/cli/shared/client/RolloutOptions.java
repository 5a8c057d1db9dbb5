package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** The options of every command that can start a roll-out: its stages, when it stops, and the targets that may stay untried. */
public final class RolloutOptions {
    @Option(
            names = "--stage",
            converter = OneLine.class,
            paramLabel = "<instances:time>",
            description = "Add a roll-out stage, with the instances that get the change and the stage's duration."
                    + " Select a number of instances of each service and environment, a percentage, or labels, as in"
                    + " 1:10m, 5%%:10m, zone=a:30m or 1,zone=b:1h. Repeat the flag for each stage.")
    private List<String> stages = new ArrayList<>();

    @Option(
            names = "--rejected",
            converter = OneLine.class,
            paramLabel = "<threshold>",
            description = "Stop and revert the roll-out when this number or percentage of instances has rejected the"
                    + " change. Default: 1.")
    private String rejected = "1";

    @Option(
            names = "--silent",
            converter = OneLine.class,
            paramLabel = "<threshold>",
            description = "Stop and revert the roll-out if, at the end of a stage, this number or percentage of"
                    + " instances has read the change without reporting a result. Use 0 to disable this check."
                    + " Default: ${DEFAULT-VALUE}.")
    private String silent;

    @Option(
            names = "--healthy",
            converter = FreeText.class,
            paramLabel = "<query>",
            description = "Monitor the roll-out with this Prometheus query, whose samples must all be 1. Three"
                    + " results of 0 in a row stop the roll-out. Any other failure pauses the roll-out at the end"
                    + " of a stage.")
    private Optional<String> healthy = Optional.empty();

    @Mixin
    private UntriedOption untried = new UntriedOption();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    public RolloutOptions(String silentDefault) {
        silent = silentDefault;
    }

    /** Replaces the default of {@code --silent}. */
    void defaultSilentTo(String clients) {
        if (!command.commandLine().getParseResult().hasMatchedOption("--silent")) {
            silent = clients;
        }
    }

    boolean hasStages() {
        return !stages.isEmpty();
    }

    boolean acceptsUntried() {
        return !untried.names().isEmpty();
    }

    /** Whether the user has said when a roll-out should stop. */
    boolean hasStopConditions() {
        ParseResult given = command.commandLine().getParseResult();
        return given.hasMatchedOption("--rejected") || given.hasMatchedOption("--silent") || healthy.isPresent();
    }

    /** @param mayUseDefaultStages whether a protection's default stages can take the place of {@code --stage} */
    void check(boolean mayUseDefaultStages) {
        if (hasStages()) {
            Stages.parse(command.commandLine(), stages);
        } else if (!mayUseDefaultStages && (hasStopConditions() || acceptsUntried())) {
            throw new ParameterException(
                    command.commandLine(), "--rejected, --silent, --healthy and --untried require --stage");
        }
    }

    /** Adds the fields of a roll-out to the body of a release. Without {@code stages}, the node looks for default stages. */
    void addTo(ObjectNode body) {
        if (hasStages()) {
            body.set("stages", Stages.parse(command.commandLine(), stages));
        }
        body.putObject("stop_when").put("rejected", rejected).put("silent", silent);
        healthy.ifPresent(query -> body.put("healthy", query));
        if (acceptsUntried()) {
            untried.names().forEach(body.putArray("untried")::add);
        }
    }
}
