package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nodes and ZooKeeper servers as local processes, with a {@link Link} for every connection to a server. The user of this class adds the nodes and starts them.
 */
public final class Linked implements Cluster {
    private static final Duration START = Duration.ofMinutes(3);

    /** A leader of ZooKeeper that receives nothing believes for so long that it leads. */
    public static final Duration DEPOSED_AFTER = Duration.ofSeconds(10);

    private final Path directory;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ReservedPorts reserved = new ReservedPorts();
    private final List<Machine> servers = new ArrayList<>();
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<List<Link>> toServer = new ArrayList<>();
    private final List<List<Link>> fromServer = new ArrayList<>();
    private final Map<String, List<Link>> toZooKeeper = new HashMap<>();
    private final List<Machine> nodes = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final NodeBuild build;

    /** Starts ZooKeeper servers and waits until they serve. */
    public Linked(NodeBuild build, int serverCount, Path directory) {
        this.build = build;
        this.directory = directory.toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        try {
            makeServers(serverCount);
            // The last server starts too late to lead. A deposed leader with the highest number would keep the others
            // from
            // electing a new one for a long time, because its vote counts more.
            int early = Math.max(1, serverCount - 1);
            servers.subList(0, early).forEach(Machine::start);
            awaitServing(early);
            servers.subList(early, serverCount).forEach(Machine::start);
            awaitServing();
        } catch (RuntimeException notStarted) {
            close();
            throw notStarted;
        }
    }

    private void makeServers(int count) {
        List<int[]> ports =
                IntStream.range(0, count).mapToObj(i -> reserved.take(3)).toList();
        for (int i = 0; i < count; i++) {
            clientPorts.add(ports.get(i)[0]);
            toServer.add(new ArrayList<>());
            fromServer.add(new ArrayList<>());
        }
        for (int i = 0; i < count; i++) {
            Path own = directory.resolve("zk" + (i + 1));
            Path file = own.resolve("zoo.cfg");
            try {
                Files.createDirectories(own.resolve("data"));
                Files.writeString(own.resolve("data/myid"), Integer.toString(i + 1));
                Files.writeString(file, configuration(i, own.resolve("data"), ports));
            } catch (IOException notWritten) {
                throw new UncheckedIOException(notWritten);
            }
            servers.add(new LocalMachine(
                    "zk" + (i + 1),
                    URI.create("http://127.0.0.1:" + ports.get(i)[0]),
                    build.zookeeperCommand(file),
                    Map.of("PARLEY_DATA_DIRECTORY", own.toString()),
                    directory.resolve("zk" + (i + 1) + ".out"),
                    ports.get(i)[0]));
        }
    }

    private String configuration(int server, Path data, List<int[]> ports) {
        StringBuilder text = new StringBuilder("tickTime=1000\ninitLimit=10\nsyncLimit=" + DEPOSED_AFTER.toSeconds()
                + "\n"
                + "forceSync=no\n"
                + "minSessionTimeout=2000\n"
                + "maxSessionTimeout=120000\n"
                + "clientPortAddress=127.0.0.1\n"
                + "clientPort="
                + ports.get(server)[0] + "\ndataDir=" + data + "\n");
        for (int other = 0; other < ports.size() && ports.size() > 1; other++) {
            int quorum = ports.get(other)[1];
            int election = ports.get(other)[2];
            if (other != server) {
                quorum = between(server, other, quorum).port();
                election = between(server, other, election).port();
            }
            text.append("server.%d=127.0.0.1:%d:%d%n".formatted(other + 1, quorum, election));
        }
        return text.toString();
    }

    private Link between(int from, int to, int port) {
        Link link = new Link(port, Link.Delay.NONE);
        links.add(link);
        toServer.get(to).add(link);
        fromServer.get(from).add(link);
        return link;
    }

    /** Waits until every server serves clients. */
    public void awaitServing() {
        awaitServing(servers.size());
    }

    private void awaitServing(int count) {
        Polling.require(
                () -> IntStream.range(0, count).noneMatch(i -> mode(i).isEmpty()),
                START,
                "ZooKeeper did not start serving");
    }

    /** Returns {@code leader}, {@code follower} or {@code standalone}; an empty text when the server does not serve. */
    public String mode(int server) {
        return FourLetters.mode("127.0.0.1", clientPorts.get(server));
    }

    /**
     * Adds a node that knows one ZooKeeper server, and returns its link to the server. The node is not started.
     *
     * @param jvmOptions additional options for the JVM of the node
     */
    public Link node(int server, Link.Delay delay, Map<String, String> settings, String... jvmOptions) {
        return linksOf(node(List.of(server), delay, settings, jvmOptions)).getFirst();
    }

    /** Adds a node that knows several ZooKeeper servers. The node is not started. */
    public Machine node(List<Integer> servers, Link.Delay delay, Map<String, String> settings, String... jvmOptions) {
        List<Link> own = servers.stream()
                .map(server -> new Link(clientPorts.get(server), delay))
                .toList();
        links.addAll(own);
        String name = "n" + (nodes.size() + 1);
        toZooKeeper.put(name, own);
        int port = reserved.take();
        Map<String, String> all = new HashMap<>(settings);
        all.put("PARLEY_NODE_ID", name);
        all.put("PARLEY_CLUSTER_ID", "consistency");
        all.put("PARLEY_CLUSTER_SECRET", "a-secret-for-the-suite-only");
        all.put("PARLEY_DATA_DIRECTORY", directory.resolve(name).toString());
        all.put("PARLEY_HTTP_PORT", Integer.toString(port));
        all.put(
                "PARLEY_ZOOKEEPER_CONNECT",
                own.stream().map(link -> "127.0.0.1:" + link.port()).collect(Collectors.joining(",")));
        Machine node = new LocalMachine(
                name,
                URI.create("http://127.0.0.1:" + port),
                build.nodeCommand(jvmOptions),
                all,
                directory.resolve(name + ".out"),
                0);
        nodes.add(node);
        return node;
    }

    /** Returns the links from a node to its ZooKeeper servers. */
    public List<Link> linksOf(Machine node) {
        return toZooKeeper.getOrDefault(node.name(), List.of());
    }

    /** Reserves a port for a node. */
    public int freePort() {
        return reserved.take();
    }

    @Override
    public List<Machine> servers() {
        return List.copyOf(servers);
    }

    /** Returns the links from the other servers to a server. */
    public List<Link> linksTo(int server) {
        return toServer.get(server);
    }

    /** Returns the links from a server to the others. */
    public List<Link> linksFrom(int server) {
        return fromServer.get(server);
    }

    @Override
    public List<Machine> machines() {
        return List.copyOf(nodes);
    }

    @Override
    public Set<Ability> abilities() {
        return Set.of(Ability.PROCESS, Ability.DISK);
    }

    @Override
    public String describe() {
        return nodes.size() + " local processes and " + servers.size() + " ZooKeeper server(s), "
                + Stream.of(nodes, servers)
                        .flatMap(List::stream)
                        .map(Machine::name)
                        .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        Stream.of(nodes, servers)
                .flatMap(List::stream)
                .filter(machine -> machine.state() != Machine.State.DOWN)
                .forEach(Machine::kill);
        links.forEach(Link::close);
        reserved.close();
        Directories.delete(directory);
    }
}
