package dev.parley.http.cli.status;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import picocli.CommandLine.Command;

/** {@code parley status}: what one node says of itself. */
@Command(name = "status", description = "Shows the status of a node and its cluster.")
public final class StatusCommand extends AskingCommand {
    @Override
    public void run() {
        NodeAnswer status = get("/v1/status");
        // Another server's response would read like a lost quorum.
        if (terminal.isOutTerminal() && !form.isJson() && status.json().has("zookeeper")) {
            print(status, StatusText.lines(status.json()));
        } else {
            print(status);
        }
    }
}
