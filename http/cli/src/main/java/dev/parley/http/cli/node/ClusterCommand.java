package dev.parley.http.cli.node;

import dev.parley.http.cli.cert.SecureNodes;
import dev.parley.http.cli.shared.child.PosixSignals;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.network.FreePorts;
import dev.parley.http.node.network.LocalAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code parley cluster}: several nodes on this machine, each a process. */
@Command(
        name = "cluster",
        description = "Runs a local cluster, with one process per node. Prints each node's process id and URL,"
                + " followed by \"ready\". A node that dies is reported, and stays down until you send SIGUSR1 to this command."
                + " Use the same --data"
                + " again to restart the cluster with its data.")
public final class ClusterCommand extends BaseCommand implements Runnable {
    private static final Duration STOP_WITHIN = Duration.ofSeconds(15);
    private static final int NODES_MAX = 9;
    private static final int PORT_MIN = 1024;

    private final Map<String, NodeProcess> processes = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> nodeSettings = new ConcurrentHashMap<>();
    private final Set<String> dead = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final CountDownLatch allGone = new CountDownLatch(1);
    private final AtomicInteger exitCode = new AtomicInteger(ExitCode.OK);
    private volatile boolean hasBeenReady;

    @Option(
            names = "--nodes",
            paramLabel = "<count>",
            description = "The number of nodes, from 1 to 9. Default: ${DEFAULT-VALUE}.")
    private int nodes = 3;

    @Option(
            names = "--voters",
            paramLabel = "<3 or 5>",
            description = "Maintain this number of voters (the setting cluster.voters). The cluster promotes"
                    + " nodes as needed, and replaces voters that stay down. Default: the initial voters"
                    + " do not change.")
    private Optional<Integer> voters = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "<port>",
            description = "The HTTP port of the first node. The other nodes use the ports that follow. ZooKeeper uses"
                    + " each port plus 10000, 15000 and 20000, or the next free ports. Default: ${DEFAULT-VALUE},"
                    + " or the next free range.")
    private int port = 7071;

    @Option(
            names = "--data",
            paramLabel = "<path>",
            description = "The directory for the nodes' data and logs. Default: ${DEFAULT-VALUE}.")
    private Path data = Path.of("./data/cluster");

    @Option(
            names = "--secure",
            description =
                    "Enable TLS, create an administrator, enforce access control, and print a sample curl command.")
    private boolean secure;

    @Option(
            names = "--log-format",
            paramLabel = "<text or json>",
            description = "The format of the nodes' log files. Default: text.")
    private String logFormat = "text";

    @Override
    @SuppressWarnings("try") // The signal handler only has to be installed while the nodes run.
    public void run() {
        try (var signals = new PosixSignals(List.of("USR1"), signal -> restartDead())) {
            runNodes();
        }
    }

    private void runNodes() {
        if (nodes < 1 || nodes > NODES_MAX) {
            throw usageError("--nodes must be from 1 to " + NODES_MAX + ", but was " + nodes);
        }
        if (port < PORT_MIN || port + nodes > 65_536) {
            throw usageError("--port must be from " + PORT_MIN + " to " + (65_536 - nodes) + ", but was " + port);
        }
        if (voters.filter(count -> count != 3 && count != 5).isPresent()) {
            throw usageError("--voters must be 3 or 5, but was " + voters.get());
        }
        MissingKeyCheck.run(data, ClusterLayout.nodeDirectories(data, nodes));
        var layout =
                ClusterLayout.in(data, nodes, firstPort(), voters.orElse(nodes)).onFreePorts();
        Path secret = layout.secretFile(new SecureRandom());
        Map<String, String> all = new TreeMap<>(Map.of(Setting.LOGGING_FORMAT.key(), logFormat));
        all.put(
                Setting.CONFIG_KEY_FILE.key(),
                ClusterLayout.sealingKeyFile(data, new SecureRandom()).toString());
        voters.ifPresent(count -> all.put(Setting.CLUSTER_VOTERS.key(), count.toString()));
        Optional<SecureNodes> security = secure ? Optional.of(SecureNodes.in(data)) : Optional.empty();
        security.map(SecureNodes::settings)
                .ifPresent(told -> told.forEach((setting, value) -> all.put(setting.key(), value)));
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopAll, "stop"));
        var ready = new CountDownLatch(nodes);
        List<NodeConfig> started = IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> start(layout, number, secret, all, ready))
                .toList();
        awaitQuietly(ready);
        if (dead.isEmpty() && !stopping.get()) {
            NodeConfig first = started.getFirst();
            security.ifPresent(nodes -> nodes.enforce(first.http().advertiseUrl(), AccessFile.firstLine(secret)));
            if (security.isEmpty()) { // the hints for a secure cluster have a longer form of this line
                terminal.err()
                        .println(Endpoint.exportLine(started.stream()
                                .map(node -> node.http().advertiseUrl())
                                .toList()));
            }
            hasBeenReady = true;
            terminal.out().println("ready");
            security.map(nodes -> nodes.hints(first)).ifPresent(hints -> hints.forEach(terminal.out()::println));
        } else if (!stopping.get()) {
            throw failed(String.join(", ", dead) + " exited before the cluster was ready; see the logs in " + data
                    + "/n*/parley.log");
        }
        awaitQuietly(allGone);
        throw failed("all nodes have exited; run the same command to start them again with their data");
    }

    private CommandFailure failed(String sentence) {
        exitCode.set(ExitCode.FAILED);
        return new CommandFailure(ExitCode.FAILED, sentence);
    }

    /**
     * @param all what every node is told
     * @return the configuration of the node
     */
    private NodeConfig start(
            ClusterLayout layout, int number, Path secret, Map<String, String> all, CountDownLatch ready) {
        Map<String, String> settings = layout.settings(number, secret);
        settings.putAll(all);
        nodeSettings.put(layout.name(number), settings);
        return start(layout.name(number), settings, ready);
    }

    private synchronized NodeConfig start(String name, Map<String, String> settings, CountDownLatch ready) {
        NodeConfig config = config(settings);
        var node = NodeProcess.start(name, settings, line -> {
            if (line.startsWith("ready ")) {
                if (hasBeenReady) {
                    terminal.out().println(name + " is ready again");
                }
                ready.countDown();
            } else {
                terminal.err().println(name + ": " + line.replaceFirst("^parley: ", ""));
            }
        });
        processes.put(name, node);
        terminal.out()
                .println(name + " pid=" + node.pid() + " url=" + config.http().advertiseUrl());
        node.onExit(exitCode -> onExit(node, exitCode, ready));
        return config;
    }

    /** A node that the user started by hand would outlive this command, and keep its next start from using the data. */
    private synchronized void restartDead() {
        if (!hasBeenReady || stopping.get()) {
            return;
        }
        if (dead.isEmpty()) {
            terminal.err().println("parley: all nodes are running");
        }
        new TreeMap<>(nodeSettings).forEach((name, settings) -> {
            if (dead.remove(name)) {
                start(name, settings, new CountDownLatch(0));
            }
        });
    }

    /** The nodes read this environment, too, which may turn on TLS. */
    private NodeConfig config(Map<String, String> settings) {
        ConfigSources sources = new ConfigSources().environment(terminal.environment());
        settings.forEach(sources::flag);
        return NodeConfig.from(sources);
    }

    private synchronized void onExit(NodeProcess node, int exitCode, CountDownLatch ready) {
        if (stopping.get()) {
            return;
        }
        dead.add(node.name());
        terminal.out().println(node.name() + " pid=" + node.pid() + " died exit=" + exitCode);
        while (ready.getCount() > 0) {
            ready.countDown();
        }
        if (dead.size() == nodes) {
            allGone.countDown();
        } else if (hasBeenReady) {
            terminal.err()
                    .println("to start " + node.name() + " again, run: kill -USR1 "
                            + ProcessHandle.current().pid());
        }
    }

    /** Ports that were asked for have to be free; else the nodes listen where there is room. */
    private int firstPort() {
        if (!hasOption("--port")) {
            int free = new FreePorts(FreePorts.HOST).row(port, nodes);
            if (free != port) {
                terminal.err()
                        .println("parley: some of the ports starting at " + port
                                + " are in use, so the nodes' ports start at " + free + " instead");
            }
            return free;
        }
        IntStream.range(port, port + nodes)
                .filter(http -> LocalAddress.isTaken(FreePorts.HOST, http))
                .findFirst()
                .ifPresent(taken -> {
                    throw new CommandFailure(
                            ExitCode.FAILED,
                            "port " + taken + " is already in use, so node n" + (taken - port + 1)
                                    + " cannot listen on it; choose other ports with --port");
                });
        return port;
    }

    private void stopAll() {
        stopping.set(true);
        processes.values().forEach(NodeProcess::stop);
        processes.values().forEach(node -> node.join(STOP_WITHIN));
        Runtime.getRuntime().halt(exitCode.get());
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
