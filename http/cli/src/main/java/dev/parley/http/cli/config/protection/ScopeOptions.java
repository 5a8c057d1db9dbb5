package dev.parley.http.cli.config.protection;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The part of the configuration that a protection or a freeze covers: some profiles, or one prefix. */
final class ScopeOptions {
    @Option(
            names = "--env",
            converter = OneLine.class,
            split = ",",
            paramLabel = "<environment>",
            description = "Select these environments in all services, including the base layers and schemas that they"
                    + " depend on.")
    private List<String> profiles = new ArrayList<>();

    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description = "Select the configuration paths with this prefix. Use \"\" for the entire configuration.")
    private Optional<String> prefix = Optional.empty();

    String query() {
        if (profiles.isEmpty() == prefix.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "specify either --env or --prefix");
        }
        return prefix.map(text -> "?prefix=" + Percent.encode(text))
                .orElseGet(() -> "?profiles=" + Percent.encode(String.join(",", profiles)));
    }

    ObjectNode json() {
        ObjectNode json = Endpoint.JSON.createObjectNode();
        prefix.ifPresentOrElse(
                text -> json.put("prefix", text), () -> profiles.forEach(json.putArray("profiles")::add));
        return json;
    }

    String text() {
        return prefix.map(ScopeOptions::prefixText)
                .orElseGet(() -> (profiles.size() == 1 ? "profile " : "profiles ") + String.join(", ", profiles));
    }

    /** The scope of a stored protection or freeze. */
    static String textOf(JsonNode item) {
        return item.has("profile")
                ? "profile " + item.path("profile").asString("")
                : prefixText(item.path("prefix").asString(""));
    }

    private static String prefixText(String prefix) {
        return prefix.isEmpty() ? "everything" : "prefix " + Fields.cell(StringNode.valueOf(prefix));
    }

    /** Looks for signs that a prefix covers less than the user thinks. */
    List<String> warnings(AskingCommand command) {
        try {
            return prefix.isPresent() ? prefixWarnings(command, prefix.get()) : List.of();
        } catch (CommandFailure unreadable) {
            return List.of(); // The change has succeeded, and its author need not have the permission to read.
        }
    }

    private static List<String> prefixWarnings(AskingCommand command, String prefix) {
        if (command.get("/v1/config?prefix=" + Percent.encode(prefix)).json().isEmpty()) {
            return List.of("no entry has this prefix yet");
        }
        String layer = prefix.endsWith("/") ? prefix : prefix + "/";
        if (LayerNames.isLayer(layer) && !LayerNames.profileOf(layer).equals(LayerNames.BASE)) {
            return List.of("a service that reads " + layer
                    + " can still be changed through its base and shared layers; --env "
                    + LayerNames.profileOf(layer) + " covers those too");
        }
        return List.of();
    }
}
