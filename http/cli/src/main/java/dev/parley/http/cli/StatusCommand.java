package dev.parley.http.cli;

import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.console.Terminal;
import picocli.CommandLine.Command;

/** {@code parley status}: what one node says of itself. */
@Command(name = "status", description = "Prints what a node says of itself and of its cluster.")
final class StatusCommand extends AskingCommand {
    StatusCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public void run() {
        print(get("/v1/status"));
    }
}
