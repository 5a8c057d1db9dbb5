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
            paramLabel = "<who:time>",
            description = "Who gets it and for how long before the next stage, such as 5%%:10m, zone=a:30m or"
                    + " 50%%,zone=b:1h. Once for each stage.")
    private List<String> stages = new ArrayList<>();

    @Option(
            names = "--rejected",
            converter = OneLine.class,
            paramLabel = "<clients>",
            description = "So many clients that reject it take it back: a number or a percentage.")
    private String rejected = "1";

    @Option(
            names = "--silent",
            converter = OneLine.class,
            paramLabel = "<clients>",
            description = "The same for clients that read it and report nothing; 0: never. Default: ${DEFAULT-VALUE}.")
    private String silent;

    @Option(
            names = "--healthy",
            converter = FreeText.class,
            paramLabel = "<query>",
            description = "A Prometheus query whose samples must all be 1. Three 0s in a row stop the roll-out, and"
                    + " any other result pauses it at the end of a stage.")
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
                throw new ParameterException(command.commandLine(), "--rejected and --silent need --stage");
            }
            if (healthy.isPresent()) {
                throw new ParameterException(command.commandLine(), "--healthy needs --stage");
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
                    command.commandLine(), "--stage must be who and for how long, such as 5%:10m, was " + text);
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
