package dev.parley.consistency.cluster;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of local processes. Their network, clocks and disk space are those of this machine and cannot be disturbed. */
public final class LocalProcesses implements Cluster {
    public static final String CLUSTER_ID = "consistency";

    static final String SECRET = "a-secret-for-the-suite-only";

    private final Path directory;
    private final List<LocalMachine> machines = new ArrayList<>();
    private final List<Machine> guests = new ArrayList<>();
    private final NodeBuild build;
    private final Map<String, String> guestSettings;
    private final boolean diskDelays;
    private int joined;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReservedPorts reserved = new ReservedPorts();

    /**
     * Starts nodes with ZooKeeper embedded.
     *
     * @param directory for data and logs; created, and removed when the cluster is closed
     * @param environment variables of every node
     */
    public LocalProcesses(NodeBuild build, int nodes, Path directory, Map<String, String> environment) {
        this(build, nodes, directory, environment, false);
    }

    /** @param diskDelays whether the nodes' file calls can be stalled or slowed, which requires a C compiler */
    public LocalProcesses(
            NodeBuild build, int nodes, Path directory, Map<String, String> environment, boolean diskDelays) {
        this(build, nodes, directory, environment, diskDelays, machine -> {});
    }

    /** @param prepare is called for each node before its first start */
    LocalProcesses(
            NodeBuild build,
            int nodes,
            Path directory,
            Map<String, String> environment,
            boolean diskDelays,
            Consumer<LocalMachine> prepare) {
        if (diskDelays) {
            DiskDelays.requireCompiler();
        }
        this.diskDelays = diskDelays;
        this.directory = directory;
        this.build = build;
        List<int[]> ports =
                IntStream.range(0, nodes).mapToObj(i -> reserved.take(4)).toList();
        String peers = IntStream.range(0, nodes)
                .mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports.get(i)[1] + ":" + ports.get(i)[2] + ":" + ports.get(i)[3]
                        + "/" + ports.get(i)[0])
                .collect(Collectors.joining(","));
        Map<String, String> common = new HashMap<>(environment);
        common.putIfAbsent("PARLEY_CLUSTER_ID", CLUSTER_ID);
        common.put("PARLEY_CLUSTER_SECRET", SECRET);
        common.putIfAbsent("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "4s");
        common.putIfAbsent("PARLEY_PROCESSES_CALLBACK_HOSTS", suiteAddress());
        guestSettings = new HashMap<>(common);
        guestSettings.put(
                "PARLEY_ZOOKEEPER_CONNECT",
                ports.stream().map(each -> "127.0.0.1:" + each[3]).collect(Collectors.joining(",")));
        for (int i = 0; i < nodes; i++) {
            Map<String, String> settings = settings(common, "n" + (i + 1), ports.get(i)[0]);
            if (nodes > 1) {
                settings.put("PARLEY_ZOOKEEPER_EMBEDDED_SERVER_ID", Integer.toString(i + 1));
                settings.put("PARLEY_ZOOKEEPER_EMBEDDED_PEERS", peers);
            }
            Path log = directory.resolve("n" + (i + 1) + ".out");
            machines.add(new LocalMachine(
                    "n" + (i + 1),
                    URI.create("http://127.0.0.1:" + ports.get(i)[0]),
                    build.nodeCommand(),
                    settings,
                    log,
                    nodes > 1 ? ports.get(i)[3] : 0));
        }
        Directories.create(directory);
        if (diskDelays) {
            Path real = Directories.realPath(directory);
            machines.forEach(machine ->
                    machine.installDiskDelays(real.resolve(machine.name() + "-delays"), real.resolve(machine.name())));
        }
        machines.forEach(prepare);
        start();
    }

    /**
     * Starts nodes that enforce access control, without TLS.
     *
     * @param command runs a node, in place of the build's usual command
     */
    public static LocalProcesses withAccessControl(
            NodeBuild build, List<String> command, int nodes, Path directory, Map<String, String> environment) {
        var cluster =
                new LocalProcesses(build, nodes, directory, environment, false, node -> node.changeCommand(command));
        try {
            ClusterCredentials credentials =
                    SuiteAccess.enforce(cluster.machines.getFirst(), ClusterCredentials.NONE, SECRET, directory);
            cluster.machines.forEach(node -> node.useCredentials(() -> credentials));
            return cluster;
        } catch (ClusterException failed) {
            cluster.close();
            throw failed;
        }
    }

    /** The lock makes a signal wait for the nodes that are being started, so that it leaves none behind. */
    private synchronized void start() {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        } catch (IllegalStateException exiting) {
            // After a signal has ended a restored node, the workload backup tries to start another.
            close();
            throw new ClusterException("the suite starts no nodes while it exits", exiting);
        }
        machines.forEach(Machine::start);
    }

    private Map<String, String> settings(Map<String, String> common, String name, int port) {
        Map<String, String> settings = new HashMap<>(common);
        settings.put("PARLEY_NODE_ID", name);
        settings.put("PARLEY_DATA_DIRECTORY", directory.resolve(name).toString());
        settings.put("PARLEY_HTTP_PORT", Integer.toString(port));
        return settings;
    }

    @Override
    public List<Machine> machines() {
        return List.copyOf(machines);
    }

    /** Stops a node with SIGTERM, and starts it with another command, as an upgrade does. */
    public void restart(Machine node, List<String> command) {
        node.stop();
        machines.get(machines().indexOf(node)).changeCommand(command);
        node.start();
    }

    /** Removes all other servers from the {@code peers} of a node, as a careless edit would. The change applies from its next start. */
    public void dropOtherPeers(Machine node) {
        int index = machines().indexOf(node);
        machines.get(index).changeSetting("PARLEY_ZOOKEEPER_EMBEDDED_PEERS", peers -> peers.split(",")[index]);
    }

    @Override
    public Set<Ability> abilities() {
        Set<Ability> abilities = EnumSet.of(Ability.PROCESS, Ability.DISK);
        // A single node runs ZooKeeper for itself only, so that no other node can join.
        if (machines.size() > 1) {
            abilities.add(Ability.MEMBERSHIP);
        }
        if (diskDelays) {
            abilities.add(Ability.DISK_DELAYS);
        }
        return abilities;
    }

    @Override
    public Machine grow() {
        joined++;
        String name = "g" + joined;
        int port = reserved.take(1)[0];
        Machine guest = new LocalMachine(
                name,
                URI.create("http://127.0.0.1:" + port),
                build.nodeCommand(),
                settings(guestSettings, name, port),
                directory.resolve(name + ".out"),
                0);
        guests.add(guest);
        guest.start();
        return guest;
    }

    @Override
    public void shrink(Machine guest) {
        guest.kill();
        guests.remove(guest);
    }

    @Override
    public Optional<String> commit() {
        return build.commitOfJar();
    }

    @Override
    public String describe() {
        return machines.size() + " local processes";
    }

    @Override
    public synchronized void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        Stream.concat(machines.stream(), guests.stream())
                .filter(machine -> machine.state() != Machine.State.DOWN)
                .forEach(Machine::kill);
        reserved.close();
        Directories.delete(directory);
    }
}
