package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley kv restore}: undoes the changes to a prefix since a revision. */
@Command(
        name = "restore",
        description = "Reverts all keys with a prefix to an earlier revision. Keys that did not exist at that"
                + " revision are deleted. Keys whose lease has ended since are skipped.")
public final class KeyRestoreCommand extends AskingCommand {
    @Option(names = "--revision", required = true, paramLabel = "<revision>", description = "Revert to this revision.")
    long revision;

    @Mixin
    LiteralOption literal = new LiteralOption();

    @Parameters(paramLabel = "<prefix>", description = "The prefix of the keys to revert.")
    String prefix = "";

    @Override
    public void run() {
        // An unset shell variable must not revert the whole store.
        if (prefix.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the prefix must not be empty");
        }
        literal.check(prefix, typed -> KeyNames.nowAndAt(this, typed, revision));
        NodeAnswer response = post(
                "/v1/restore",
                Endpoint.JSON.createObjectNode().put("prefix", prefix).put("revision", revision));
        JsonNode counts = response.json();
        print(
                response,
                counts.path("restored").asString("") + " restored, "
                        + counts.path("deleted").asString("") + " deleted"
                        + (counts.has("skipped")
                                ? ", " + counts.path("skipped") + " skipped because the lease has ended"
                                : ""));
    }
}
