package dev.parley.http.cli.node;

import dev.parley.coordination.zookeeper.log.LogRemoval.Result;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.ExternalServers;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.runtime.StartFailure;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code parley drop-log}: connects to an external ZooKeeper with a node's settings, and deletes a cluster there. */
@Command(
        name = "drop-log",
        description =
                "Deletes a stopped cluster's log from an external ZooKeeper. The command also deletes the"
                        + " cluster's other znodes. It takes the settings of a node, of which it needs zookeeper.connect, the"
                        + " cluster secret, and any login and certificates. It refuses while a node of the cluster has a session.")
public final class DropLogCommand extends BaseCommand implements Runnable {
    private final SettingFlags flags = new SettingFlags();

    @Parameters(
            paramLabel = "<cluster>",
            description = "The id of the cluster to delete. A cluster without a cluster.id is called parley.")
    private String cluster = "";

    @Mixin
    private Confirmation confirmation = new Confirmation();

    private DropLogCommand() {}

    public static CommandLine line() {
        var command = new DropLogCommand();
        var line = new CommandLine(command);
        command.flags.addTo(line.getCommandSpec(), Map.of());
        return line;
    }

    @Override
    public void run() {
        flags.warnOfSecrets(terminal.err());
        NodeConfig config = NodeConfig.from(
                flags.sources(Map.of(), terminal.environment()).flag(Setting.CLUSTER_ID.key(), cluster));
        if (config.clusterId().isEmpty()) {
            throw usageError("the cluster's id must not be empty");
        }
        if (!(config.zookeeper() instanceof ZooKeeperSettings.External ensemble)) {
            throw usageError("zookeeper.connect is not set; pass it as a flag, or pass a node's file with --config");
        }
        confirmation.require(
                terminal,
                List::of,
                "Delete the log of the cluster " + cluster + " at " + ensemble.hosts() + " for good?");
        try {
            switch (ExternalServers.dropLog(config, ensemble)) {
                case Result.Deleted(String path) -> terminal.out().println("deleted the znodes below " + path);
                case Result.Absent(String path) -> terminal.out().println("there are no znodes below " + path);
                case Result.Failed(String reason) -> throw new CommandFailure(ExitCode.FAILED, reason);
            }
        } catch (StartFailure unusable) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(unusable.getMessage()));
        }
    }
}
