package dev.parley.http.cli.kv;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley kv restore}: undoes the changes to a prefix since a revision. */
@Command(
        name = "restore",
        description =
                "Reverts all keys with a prefix to their values at an earlier revision, and deletes those that did not exist then.")
public final class KeyRestoreCommand extends AskingCommand {
    @Option(
            names = "--revision",
            required = true,
            paramLabel = "<revision>",
            description = "The revision to return to.")
    long revision;

    @Parameters(paramLabel = "<prefix>")
    String prefix = "";

    @Override
    public void run() {
        // An unset shell variable must not revert the whole store.
        if (prefix.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the prefix must not be empty");
        }
        NodeAnswer response = post(
                "/v1/restore",
                Endpoint.JSON.createObjectNode().put("prefix", prefix).put("revision", revision));
        JsonNode counts = response.json();
        print(
                response,
                counts.path("restored").asText() + " restored, "
                        + counts.path("deleted").asText() + " deleted");
    }
}
