package dev.parley.http.cli.process;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ServerSentEvents;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley process logs}: the output of a process, from whichever node runs it. */
@Command(name = "logs", description = "Prints the recent output of a process.")
public final class ProcessLogsCommand extends AskingCommand {
    @Option(
            names = {"-f", "--follow"},
            description = "Keep running, and print new output as it appears.")
    boolean follow;

    @Option(
            names = "--lines",
            paramLabel = "<count>",
            description = "The number of recent lines to print, from 0 to 1000. Default: 100.")
    int lines = 100;

    @Option(
            names = "--node",
            converter = OneLine.class,
            paramLabel = "<id>",
            description = "Show the output of the instance on this node, if the process has several instances.")
    String node = "";

    @Parameters(converter = OneLine.class, paramLabel = "<name>", description = "The name of the process.")
    String name = "";

    @Override
    public void run() {
        String path = "/v1/processes/" + Percent.encodeName(name) + "/logs?lines=" + lines
                + (node.isEmpty() ? "" : "&node=" + Percent.encode(node))
                + (follow ? "" : "&follow=false");
        Listing output = Listing.lines(line -> line.path("text").asString(""), "at", "stream", "text");
        ServerSentEvents.read(endpoint, terminal, path, Long.MAX_VALUE, line -> {
            if (form.isJson() || form.isTable()) {
                print(List.of(line), output);
            } else {
                // A program's output keeps its colors.
                terminal.rawOut().println(line.path("text").asString(""));
            }
        });
    }
}
