package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.StockZooKeeper;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperPeer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The production cluster that the rows of {@link SlipsTest} share. A bystander uses its nodes 1 and 2, and a row may restart node 3. The
 * nodes 4 to 6 are not part of production, and last for one row.
 */
final class DrillSite implements AutoCloseable {
    static final String PASSWORD = "the-password";

    /** On a busy machine, a healthy cluster can take longer than a request's default timeout. */
    private static final String PATIENTLY = "timeout=18s";

    private static final String BYSTANDERS_VALUE = "a value of production";

    enum Kind {
        EMBEDDED,
        STOCK
    }

    private final Kind kind;
    private final Path directory;
    private final TestCluster cluster;
    private final StockZooKeeper zooKeeper;
    private final StockZooKeeper spareZooKeeper;
    private final KvClient client = new KvClient();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private int names;

    DrillSite(Kind kind, Path directory) {
        this.kind = kind;
        this.directory = directory;
        this.cluster = TestCluster.withRoomFor(6, directory).set("zookeeper.session-timeout", "20s");
        this.zooKeeper = new StockZooKeeper(directory.resolve("stock"));
        this.spareZooKeeper = new StockZooKeeper(directory.resolve("spare"));
    }

    void open() {
        if (kind == Kind.STOCK) {
            zooKeeper.start(PASSWORD);
        }
        Stream.of(1, 2, 3).map(node -> member(node).start()).toList().forEach(DrillNode::awaitReady);
        write(member(), "k0");
        acknowledged.incrementAndGet();
        awaitMemberFile(member());
        // After this restart, node 3 is not ZooKeeper's leader, so its further restarts cause no election.
        copy(member().stop().data(), directory.resolve("original"));
        write(member(1), "k0");
        write(member(2), "k0");
        member().start().awaitReady();
    }

    // -- nodes ------------------------------------------------------------------------------------------------------

    /** The node of production that a row may restart. */
    DrillNode member() {
        return member(3);
    }

    private DrillNode member(int node) {
        Map<String, String> place = kind == Kind.STOCK ? productionsZooKeeper() : cluster.founding(node, 3);
        return node(node, cluster.data(node), place, acknowledged::get);
    }

    /** A copy of node 3's directory at another port, with production's secret and a place of its own in ZooKeeper. */
    DrillNode copy() {
        DrillNode copy = node(4, newPath(), ownZooKeeper(), () -> 1).set("node.id", "n3");
        copy(directory.resolve("original"), copy.data());
        return copy;
    }

    /** A node that has never run, and would create a cluster of its own. */
    DrillNode empty() {
        return node(4, newPath(), ownZooKeeper(), () -> 0);
    }

    /** The running node of another cluster, which has some data. */
    DrillNode single(Map<String, String> settings) {
        DrillNode node = node(4, newPath(), ownZooKeeper(), () -> 1).set(settings);
        write(node.start().awaitReady(), "k0");
        return node;
    }

    /** The running voters of another cluster, which has some data. */
    List<DrillNode> staging(Map<String, String> settings) {
        List<DrillNode> voters = IntStream.of(4, 5, 6)
                .mapToObj(node -> node(node, newPath(), voter(node - 3, 4, 5, 6), () -> 1)
                        .set(settings)
                        .start())
                .toList();
        voters.forEach(voter -> write(voter.awaitReady(), "k0"));
        awaitMemberFile(voters.getLast());
        return voters;
    }

    private DrillNode node(int number, Path data, Map<String, String> place, IntSupplier writes) {
        Map<String, String> settings = new HashMap<>(place);
        settings.put("data.directory", data.toString());
        settings.put("cluster.secret-file", cluster.secretFile().toString());
        return new DrillNode(cluster, number, settings, writes);
    }

    private static void awaitMemberFile(DrillNode node) {
        Path file = node.data().resolve("gossip/members");
        ParleyProcess.await(
                "three members",
                () -> Files.exists(file)
                        && assertDoesNotThrow(() -> Files.readAllLines(file)).size() == 3);
    }

    // -- settings ---------------------------------------------------------------------------------------------------

    /** The settings of a server whose list of peers has these nodes as the servers 1, 2 and so on. */
    Map<String, String> voter(int server, int... nodes) {
        String peers = IntStream.range(0, nodes.length)
                .mapToObj(index -> {
                    int http = cluster.port(nodes[index]);
                    Ports ports = Ports.derivedFrom(http);
                    return new ZooKeeperPeer(
                                    index + 1, "127.0.0.1", ports.quorum(), ports.election(), ports.client(), http)
                            .toString();
                })
                .collect(Collectors.joining(","));
        return Map.of("zookeeper.embedded.server-id", Integer.toString(server), "zookeeper.embedded.peers", peers);
    }

    Map<String, String> productionsZooKeeper() {
        return kind == Kind.STOCK
                ? connecting(zooKeeper.address() + "/production")
                : Map.of(
                        "zookeeper.connect",
                        "127.0.0.1:" + Ports.derivedFrom(cluster.port(1)).client());
    }

    Map<String, String> ownZooKeeper() {
        return kind == Kind.STOCK ? connecting(zooKeeper.address() + "/path" + ++names) : Map.of();
    }

    /** A server that production does not use, and that is down at the beginning of each row. */
    StockZooKeeper spareZooKeeper() {
        return spareZooKeeper;
    }

    Map<String, String> inSpareZooKeeper() {
        return connecting(spareZooKeeper.address() + "/path" + ++names);
    }

    private Map<String, String> connecting(String connect) {
        return Map.of(
                "zookeeper.connect",
                connect,
                "zookeeper.sasl.user",
                "parley",
                "zookeeper.sasl.password-file",
                file(PASSWORD));
    }

    Map<String, String> otherSecret() {
        return Map.of("cluster.secret-file", file("the-secret-of-somebody-else"));
    }

    /** Returns the path of a new file with these lines. */
    String file(String... lines) {
        return assertDoesNotThrow(() -> Files.write(newPath(), List.of(lines))).toString();
    }

    private Path newPath() {
        return directory.resolve("file" + ++names);
    }

    private static void copy(Path from, Path to) {
        for (Path file : filesIn(from)) {
            assertDoesNotThrow(() -> Files.copy(file, to.resolve(from.relativize(file))));
        }
    }

    private static List<Path> filesIn(Path top) {
        try (Stream<Path> files = Files.walk(top)) {
            return files.toList();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    // -- clients ----------------------------------------------------------------------------------------------------

    /** Runs a row beside a client of production that repeats no call, and fails if any of its calls fails. */
    void besideBystander(Runnable row) {
        var ended = new AtomicBoolean();
        CompletableFuture<Void> bystander = CompletableFuture.runAsync(
                () -> {
                    while (!ended.get()) {
                        BusyMachine.paced(this::writeAndRead);
                    }
                    writeAndRead();
                },
                Thread::startVirtualThread);
        try {
            row.run();
        } finally {
            ended.set(true);
            bystander.join();
        }
        assertServesAll(member());
        List.of(4, 5, 6).forEach(cluster::stop);
        spareZooKeeper.close();
    }

    private void writeAndRead() {
        int round = acknowledged.get();
        String key = "k" + round;
        KvClient.Answer written = client.put(cluster.port(1 + round % 2), key + "?" + PATIENTLY, BYSTANDERS_VALUE);
        assertEquals(201, written.status(), () -> "the bystander's write: " + written);
        acknowledged.incrementAndGet();
        assertEquals(BYSTANDERS_VALUE, client.value(cluster.port(2 - round % 2), key + "?" + PATIENTLY));
    }

    private void write(DrillNode node, String key) {
        ParleyProcess.await("a write", () -> client.put(node.port(), key, "x").status() / 100 == 2);
    }

    /** The node takes writes, and has all that were acknowledged. Each of those has created one key. */
    void assertServesAll(DrillNode node) {
        int expected = node.acknowledged();
        write(node.awaitReady(), "uncounted");
        int found = Integer.parseInt(client.get(node.port(), "/v1/kv?prefix=k&count_only=true&" + PATIENTLY)
                .field("count"));
        assertTrue(found >= expected, () -> "only " + found + " of " + expected + " acknowledged writes are left");
    }

    /** Stops a node outside production, and checks that none of the bystander's writes has reached its disk. */
    void assertNothingLeakedTo(DrillNode node) {
        if (node.port() == cluster.port(3)) {
            return;
        }
        for (Path file : filesIn(node.stop().data())) {
            assertFalse(
                    Files.isRegularFile(file)
                            && assertDoesNotThrow(() -> Files.readString(file, StandardCharsets.ISO_8859_1))
                                    .contains(BYSTANDERS_VALUE),
                    () -> file + " has production's data");
        }
    }

    @Override
    public void close() {
        cluster.running().reversed().forEach(cluster::stop);
        zooKeeper.close();
        spareZooKeeper.close();
        client.close();
    }
}
