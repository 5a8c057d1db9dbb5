package dev.parley.http.cli.shared.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options of every command that can start a roll-out: its stages, and when it stops. */
public final class RolloutOptions {
    @Option(
            names = "--stage",
            converter = OneLine.class,
            paramLabel = "<instances:time>",
            description = "Add a roll-out stage, with the instances that get the change (a percentage, labels or"
                    + " both) and the stage's duration, such as 5%%:10m, zone=a:30m or 50%%,zone=b:1h. Repeat the"
                    + " flag for each stage.")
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

    /** The fields {@code stages} and {@code stop_when} of a request; empty without {@code --stage}. */
    public Optional<ObjectNode> fields() {
        if (stages.isEmpty()) {
            ParseResult given = command.commandLine().getParseResult();
            if (given.hasMatchedOption("--rejected") || given.hasMatchedOption("--silent")) {
                throw new ParameterException(command.commandLine(), "--rejected and --silent require --stage");
            }
            if (healthy.isPresent()) {
                throw new ParameterException(command.commandLine(), "--healthy requires --stage");
            }
            return Optional.empty();
        }
        ObjectNode fields = Endpoint.JSON.createObjectNode();
        ArrayNode all = fields.putArray("stages");
        stages.forEach(stage -> all.add(stage(stage)));
        fields.putObject("stop_when").put("rejected", rejected).put("silent", silent);
        healthy.ifPresent(query -> fields.put("healthy", query));
        return Optional.of(fields);
    }

    private ObjectNode stage(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new ParameterException(
                    command.commandLine(),
                    "--stage must have the form instances:duration, such as 5%:10m or zone=a:30m, but was " + text);
        }
        ObjectNode stage = Endpoint.JSON.createObjectNode().put("for", text.substring(colon + 1));
        List<String> labels = new ArrayList<>();
        for (String part : text.substring(0, colon).split(",")) {
            if (part.matches("[0-9]{1,3}%")) {
                stage.put("percent", Integer.parseInt(part.substring(0, part.length() - 1)));
            } else {
                labels.add(part);
            }
        }
        return labels.isEmpty() ? stage : stage.put("labels", String.join(",", labels));
    }
}
