package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.PrintingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.directory.SurvivorRecovery;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley recover --new-log}: what an operator decides when the cluster has lost its majority or its log. */
@Command(
        name = "recover",
        description = "Rebuilds a cluster from the data directory of one stopped node. The node becomes a"
                + " single-node cluster with all writes that are on its disk. Use this command if a"
                + " majority of the voters or ZooKeeper's data is permanently lost, if a log entry halts the"
                + " nodes, or to move to another ZooKeeper ensemble.")
public final class RecoverCommand extends PrintingCommand {
    @Option(
            names = "--new-log",
            required = true,
            description = "Confirm that you want to abandon the old replicated log and start a new one.")
    boolean newLog;

    @Option(
            names = "--data",
            paramLabel = "<directory>",
            required = true,
            description = "The data directory of the most up-to-date node.")
    Path data = Path.of("");

    @Option(
            names = "--before-entry",
            paramLabel = "<index>",
            description = "The log entry that halts the nodes, as their last message names it. This entry and all"
                    + " later ones are dropped. The command refuses an entry that it can apply.")
    Optional<Long> beforeEntry = Optional.empty();

    @Option(
            names = "--copy",
            description = "Rehearse on a copy of the data directory. The cluster gets a new id, its hooks are deleted"
                    + " and its processes are stopped, so that it can run alongside the original.")
    boolean isCopy;

    @Mixin
    AboveOption above = new AboveOption();

    @Override
    public void run() {
        OptionalLong haltingEntry = beforeEntry.map(OptionalLong::of).orElse(OptionalLong.empty());
        if (haltingEntry.orElse(1) < 1) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--before-entry must be the index of a log entry, but was " + haltingEntry.getAsLong());
        }
        try {
            NodeEnvironment environment = NodeEnvironment.real();
            var recovered = SurvivorRecovery.run(data, above.floor(environment), haltingEntry, isCopy, environment);
            ObjectNode result = Endpoint.JSON
                    .createObjectNode()
                    .put("cluster", recovered.cluster())
                    .put("log", recovered.log().toString())
                    .put("former_log", recovered.former().toString())
                    .put("applied_index", recovered.appliedIndex())
                    .put("revision", recovered.revision())
                    .put("confirmed_revision", recovered.confirmedRevision())
                    .put("replayed_entries", recovered.replayedEntries().orElse(0))
                    .put("first_revision", recovered.jump().to());
            recovered.dropped().ifPresent(dropped -> result.put("first_dropped_entry", dropped.first())
                    .put("last_dropped_entry", dropped.last())
                    .put("failure", dropped.failure()));
            print(result, describe(recovered));
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }

    private List<String> describe(SurvivorRecovery.Recovered recovered) {
        List<String> lines = new ArrayList<>();
        recovered.dropped().ifPresent(dropped -> {
            lines.add(dropped.failure());
            lines.add("dropped the entries " + dropped.first() + " to " + dropped.last() + " with all their writes;"
                    + " a node that halted at entry " + dropped.first() + " has acknowledged none of them");
        });
        lines.add("log " + recovered.former() + " is replaced by " + recovered.log() + ", which starts after entry "
                + recovered.appliedIndex() + " at revision " + recovered.revision());
        lines.add(sources(recovered.replayedEntries()) + "; the last revision is " + recovered.revision()
                + ", and the cluster continues at revision " + recovered.jump().to());
        if (recovered.confirmedRevision() != recovered.revision()) {
            lines.add("the revisions after " + recovered.confirmedRevision()
                    + " are unconfirmed: the lost nodes may have assigned them to other writes");
        }
        if (isCopy) {
            lines.add("the copy is the cluster " + recovered.cluster()
                    + ", which has no hooks, runs no processes and refuses the original's tokens");
        }
        lines.add(RestoreCommand.START_ORDER);
        return lines;
    }

    private static String sources(Optional<Integer> replayed) {
        return replayed.isPresent()
                ? "kept the tables and " + replayed.get() + " later entries of ZooKeeper's log"
                : "kept the tables only, because this directory has no copy of ZooKeeper's log";
    }
}
