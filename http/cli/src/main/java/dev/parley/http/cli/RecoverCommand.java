package dev.parley.http.cli;

import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.output.PrintingCommand;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code parley recover --new-log}: what an operator decides when ZooKeeper has lost entries. */
@Command(
        name = "recover",
        description = "Founds a new log when the old one is lost (log-behind-replica). It begins behind what the most"
                + " advanced node has applied, which must not run. What only the old log holds is given up.")
final class RecoverCommand extends PrintingCommand {
    @Option(names = "--new-log", required = true, description = "Says that this is meant.")
    boolean newLog;

    @Option(names = "--data", paramLabel = "<directory>", required = true, description = "Of the most advanced node.")
    Path data = Path.of("");

    RecoverCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public void run() {
        try {
            var recovered = new OfflineMaintenance(NodeEnvironment.real()).newLog(data);
            print(
                    Endpoint.JSON
                            .createObjectNode()
                            .put("log", recovered.log().toString())
                            .put("former_log", recovered.former().toString())
                            .put("applied_index", recovered.appliedIndex())
                            .put("revision", recovered.revision()),
                    "log " + recovered.former() + " is given up for " + recovered.log() + ", which begins behind entry "
                            + recovered.appliedIndex() + " at revision " + recovered.revision()
                            + System.lineSeparator()
                            + "start this node first; the others need empty table directories");
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }
}
