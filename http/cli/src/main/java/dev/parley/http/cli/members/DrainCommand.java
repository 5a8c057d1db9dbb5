package dev.parley.http.cli.members;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code parley members drain}: prepares a node for being stopped. */
@Command(
        name = "drain",
        description =
                "Prepares a node for shutdown. The node reports that it is not ready, and begins to hand its leadership and its processes to other nodes. It stays drained until it is restarted.")
public final class DrainCommand extends AskingCommand {
    @Parameters(
            converter = OneLine.class,
            paramLabel = "<id>",
            description = "The id of the node, or self for the node at --endpoint.")
    String id = "";

    @Override
    public void run() {
        if (id.equals("self") && endpoint.nodes(terminal).stream().distinct().count() > 1) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "\"self\" is ambiguous with several endpoints; specify the node's id, or a single" + " --endpoint");
        }
        post("/v1/members/" + Percent.encodeName(id) + ":drain");
        print(Endpoint.JSON.createObjectNode().put("draining", id), "draining " + id);
    }
}
