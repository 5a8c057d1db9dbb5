package dev.parley.http.cli.node;

import dev.parley.coordination.zookeeper.server.JvmSettings;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.ServiceStart;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.peer.ClusterLookup;
import dev.parley.http.node.runtime.StartFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code parley node}: one node of a cluster, as configured. */
@Command(
        name = "node",
        description = "Runs one node of a cluster. The node can use an external ZooKeeper ensemble, run an"
                + " embedded ZooKeeper server, or join a running cluster.")
public final class NodeCommand implements Runnable {
    static final String END_WITH_STDIN = "--end-with-stdin";

    /** Where {@code parley cluster} and {@code parley dev} keep the secret when nobody said otherwise. */
    private static final List<Path> USUAL_SECRETS =
            List.of(Path.of("data", "cluster", "secret"), Path.of("data", "dev", "identity", "secret"));

    private static final Duration FOREVER = Duration.ofDays(10_000);

    /** Several nodes that start at once on one machine wait for each other for a while. */
    private static final Duration TELL_PARENT_AFTER = Duration.ofSeconds(20);

    private final Terminal terminal;
    private final SettingFlags flags = new SettingFlags();

    @Option(
            names = "--join",
            paramLabel = "<url>",
            description = "Join the cluster of the node at this URL, which must respond within a minute."
                    + " Requires the cluster secret in --secret-file or PARLEY_CLUSTER_SECRET. The secret"
                    + " of a local cluster in ./data/cluster is found automatically.")
    private String join = "";

    @Option(
            names = END_WITH_STDIN,
            hidden = true,
            description =
                    "Stop the node when standard input is closed, so that it does not outlive its parent process.")
    private boolean endWithStdin;

    private NodeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    public static CommandLine line(Terminal terminal) {
        var command = new NodeCommand(terminal);
        var line = new CommandLine(command);
        command.flags.addTo(line.getCommandSpec(), Map.of());
        return line;
    }

    @Override
    public void run() {
        JvmSettings.preload();
        flags.warnOfSecrets(terminal.err());
        UnknownJvmOptions.warn(terminal.environment(), terminal.err());
        join = join.isEmpty() || join.contains("://") ? join : "http://" + join;
        NodeConfig config = join.isEmpty() ? configured() : joined();
        var running = RunningNode.start(config, terminal);
        HeapSizer.start(() -> running.node().activity());
        ServiceStart.tellStarted(terminal.environment(), terminal.err());
        if (endWithStdin) {
            running.endWith(terminal.in());
        }
        if (running.awaitReady(
                FOREVER, endWithStdin ? TELL_PARENT_AFTER : RunningNode.tellAfter(terminal), terminal.err())) {
            terminal.out()
                    .println("ready node=" + running.node().id() + " url="
                            + config.http().advertiseUrl() + " after=" + DevCommand.sinceStart() + "s");
            running.tellIfExposed(terminal.err());
            // The log has its own line about the disk, with a time and a level.
            if (!config.logging().isStandardError()) {
                running.node().diskShortage().ifPresent(shortage -> terminal.err()
                        .println("parley: writes are refused: " + shortage.text()));
            }
        }
        running.join();
    }

    private NodeConfig configured() {
        return NodeConfig.from(flags.sources(Map.of(), terminal.environment()));
    }

    private NodeConfig joined() {
        Map<Setting, String> found = new EnumMap<>(Setting.class);
        var alone = NodeConfig.from(flags.sources(Map.of(), terminal.environment()));
        if (alone.secret().isEmpty()) {
            found.put(Setting.CLUSTER_SECRET_FILE, usualSecret().toString());
        }
        NodeConfig config = NodeConfig.from(flags.sources(found, terminal.environment()));
        ClusterLookup.Answer cluster;
        try {
            cluster = RunningNode.unlessStopped(() -> ClusterLookup.ask(join, config));
        } catch (StartFailure refused) {
            throw new CommandFailure(ExitCode.FAILED, refused.getMessage());
        }
        found.put(Setting.CLUSTER_ID, cluster.cluster());
        found.put(Setting.ZOOKEEPER_CONNECT, cluster.connect());
        found.put(Setting.CLUSTER_MAY_BEGIN, "false");
        ConfigSources sources = flags.sources(found, terminal.environment());
        if (config.zookeeper() instanceof ZooKeeperSettings.External configured) {
            sources.flag(Setting.ZOOKEEPER_CONNECT.key(), cluster.connectWith(configured));
        }
        return NodeConfig.from(sources);
    }

    private Path usualSecret() {
        boolean here = join.matches("https?://(127\\.[0-9.]+|localhost)([:/].*)?");
        return USUAL_SECRETS.stream()
                .filter(file -> here && Files.isReadable(file))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE,
                        "--join requires the cluster secret; specify its file with --secret-file, or"
                                + " set PARLEY_CLUSTER_SECRET"));
    }
}
