package dev.parley.http.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.directory.SurvivorRecovery;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code parley recover --new-log}: what an operator decides when the cluster has lost its majority or its log. */
@Command(
        name = "recover",
        description =
                "Makes a stopped node a cluster of one, with every write that its disk holds. Use it when a majority"
                        + " of the voters or ZooKeeper's data is lost for good, or to move to another ZooKeeper.")
public final class RecoverCommand extends PrintingCommand {
    @Option(names = "--new-log", required = true, description = "Confirms that the old log is given up.")
    boolean newLog;

    @Option(names = "--data", paramLabel = "<directory>", required = true, description = "Of the most advanced node.")
    Path data = Path.of("");

    @Mixin
    AboveOption above = new AboveOption();

    @Override
    public void run() {
        try {
            NodeEnvironment environment = NodeEnvironment.real();
            var recovered = SurvivorRecovery.run(data, above.floor(environment), environment);
            ObjectNode result = Endpoint.JSON
                    .createObjectNode()
                    .put("log", recovered.log().toString())
                    .put("former_log", recovered.former().toString())
                    .put("applied_index", recovered.appliedIndex())
                    .put("revision", recovered.revision())
                    .put("confirmed_revision", recovered.confirmedRevision())
                    .put("replayed_entries", recovered.replayedEntries().orElse(0))
                    .put("first_revision", recovered.jump().to());
            AboveOption.warning(recovered.jump()).ifPresent(warning -> warn(result, warning));
            print(
                    result,
                    "log " + recovered.former() + " is given up for " + recovered.log() + ", which begins behind entry "
                            + recovered.appliedIndex() + " at revision " + recovered.revision()
                            + System.lineSeparator()
                            + sources(recovered.replayedEntries()) + "; the last revision is " + recovered.revision()
                            + ", and the cluster continues at revision "
                            + recovered.jump().to()
                            + System.lineSeparator()
                            + unconfirmed(recovered)
                            + "start this node first; it serves alone, and the others join with empty directories");
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }

    private static String unconfirmed(SurvivorRecovery.Recovered recovered) {
        return recovered.confirmedRevision() == recovered.revision()
                ? ""
                : "the revisions after " + recovered.confirmedRevision()
                        + " are unconfirmed: the lost nodes may have given them to other writes"
                        + System.lineSeparator();
    }

    private static String sources(Optional<Integer> replayed) {
        return replayed.isPresent()
                ? "kept the tables and " + replayed.get() + " later entries of ZooKeeper's log"
                : "kept the tables only, because this directory has no copy of ZooKeeper's log";
    }
}
