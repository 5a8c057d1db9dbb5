package dev.parley.http.cli.status;

import dev.parley.http.cli.shared.client.AskingCommand;
import picocli.CommandLine.Command;

/** {@code parley status}: what one node says of itself. */
@Command(name = "status", description = "Shows the status of a node and its cluster.")
public final class StatusCommand extends AskingCommand {
    @Override
    public void run() {
        print(get("/v1/status"));
    }
}
