package dev.parley.http.cli.node;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.network.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which nodes a cluster on one machine has, and what each is told. The first {@code servers} of them found the ZooKeeper
 * ensemble; their number is fixed by the first start and kept in the file {@code ensemble}.
 *
 * @param port at which the first node serves HTTP; the others follow upward
 * @param zookeeper the ports of each ZooKeeper server
 */
public record ClusterLayout(Path data, int nodes, int port, List<Ports> zookeeper) {
    static final String KEY_FILE = "config.key";

    private static final String NAME_PREFIX = "n";
    private static final String HOST = FreePorts.HOST;

    /**
     * With the usual ports, free or not.
     *
     * @throws CommandFailure when there are fewer nodes than the ensemble of an earlier start had
     */
    public static ClusterLayout in(Path data, int nodes, int port) {
        return in(data, nodes, port, nodes);
    }

    /** As {@link #in(Path, int, int)}, but a new cluster is founded by at most {@code votersMax} nodes. */
    public static ClusterLayout in(Path data, int nodes, int port, int votersMax) {
        int founders = Math.min(nodes, votersMax);
        try {
            Files.createDirectories(data);
            Path kept = data.resolve("ensemble");
            if (!Files.exists(kept)) {
                NodeIdentity.replace(kept, (founders >= 5 ? 5 : founders >= 3 ? 3 : 1) + "\n");
            }
            int servers = Integer.parseInt(Files.readString(kept).strip());
            if (nodes < servers) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "--nodes must be at least " + servers + ", but was " + nodes + "; the cluster in " + data
                                + " was created with " + servers + " voters");
            }
            List<Ports> usual = IntStream.range(port, port + servers)
                    .mapToObj(Ports::derivedFrom)
                    .toList();
            return new ClusterLayout(data, nodes, port, usual);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** With other ports for ZooKeeper where the usual ones are taken. */
    public ClusterLayout onFreePorts() {
        var free = new FreePorts(HOST).except(IntStream.range(port, port + nodes));
        List<Ports> found = zookeeper.stream()
                .map(usual ->
                        new Ports(free.from(usual.client()), free.from(usual.quorum()), free.from(usual.election())))
                .toList();
        return new ClusterLayout(data, nodes, port, found);
    }

    private int servers() {
        return zookeeper.size();
    }

    public Path secretFile(RandomGenerator random) {
        Path file = data.resolve("secret");
        if (!Files.exists(file)) {
            NodeIdentity.replace(file, NodeIdentity.newSecret(random) + "\n");
        }
        return file;
    }

    /** The file with the sealing key of the nodes that keep their data in a directory. The first start creates it. */
    public static Path sealingKeyFile(Path data, RandomGenerator random) {
        Path file = data.resolve(KEY_FILE);
        if (!Files.exists(file)) {
            NodeIdentity.replace(file, SealingKeys.newKey(random) + "\n");
        }
        return file;
    }

    static List<Path> nodeDirectories(Path data, int nodes) {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> data.resolve(NAME_PREFIX + number))
                .toList();
    }

    public String name(int number) {
        return NAME_PREFIX + number;
    }

    private int httpPort(int number) {
        return port + number - 1;
    }

    /** What node {@code number}, from 1, is told, by key. */
    public Map<String, String> settings(int number, Path secretFile) {
        Map<Setting, String> told = new TreeMap<>();
        told.put(Setting.NODE_ID, name(number));
        told.put(Setting.HTTP_PORT, Integer.toString(httpPort(number)));
        told.put(Setting.DATA_DIRECTORY, data.resolve(name(number)).toString());
        told.put(Setting.CLUSTER_SECRET_FILE, secretFile.toString());
        if (number > servers()) {
            told.put(Setting.CLUSTER_MAY_BEGIN, "false");
            told.put(
                    Setting.ZOOKEEPER_CONNECT,
                    peers().stream().map(peer -> HOST + ":" + peer.clientPort()).collect(Collectors.joining(",")));
        } else {
            told.put(Setting.EMBEDDED_SERVER_ID, Integer.toString(number));
            told.put(
                    Setting.EMBEDDED_PEERS,
                    peers().stream().map(ZooKeeperPeer::toString).collect(Collectors.joining(",")));
        }
        return told.entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> entry.getKey().key(), Map.Entry::getValue, (a, b) -> a, TreeMap::new));
    }

    private List<ZooKeeperPeer> peers() {
        return new ArrayList<>(IntStream.rangeClosed(1, servers())
                .mapToObj(number -> {
                    Ports ports = zookeeper.get(number - 1);
                    return new ZooKeeperPeer(
                            number, HOST, ports.quorum(), ports.election(), ports.client(), httpPort(number));
                })
                .toList());
    }
}
