package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.node.Node;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.directory.SurvivorRecovery;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A changed list of peers never gives a cluster a second history. The nodes run in this process. */
@Tag("extended")
final class StoredEnsembleTest {
    private static final int NO_PEERS = 0;

    @TempDir
    Path directory;

    private final int port = TestPorts.free(5);
    private final Map<Integer, Node> nodes = new HashMap<>();
    private final KvClient client = new KvClient();

    @AfterEach
    void close() {
        client.close();
        nodes.values().forEach(Node::close);
    }

    @Test
    void aMemberLeavesItsEnsembleOnlyByARecovery() throws IOException {
        IntStream.rangeClosed(1, 3).forEach(node -> start(node, 3));
        IntStream.rangeClosed(1, 3).forEach(this::awaitReady);

        start(3, NO_PEERS);
        awaitReady(3);
        write(3, "without-peers");
        assertReads(1, "without-peers");
        assertTrue(Files.readString(directory.resolve("n3/parley.log")).contains("using the stored ensemble"));

        assertTrue(client.get(httpPort(3), "/v1/status").body().contains("\"peers_overridden\":true"));
        awaitHealth("healthy", "\"live\":3,\"failures_tolerated\":1,\"missing\":[]");

        assertRefused(4, 5, "does not match the ensemble of");

        // The directory of an earlier release differs only by this file.
        nodes.get(3).close();
        ParleyProcess.await(
                "the removal",
                () -> client.send(httpPort(1), "DELETE", "/v1/members/n3", "").status() == 204);
        awaitHealth("degraded", "\"live\":2,\"failures_tolerated\":0,\"missing\":[\"n3\"]");
        assertTrue(client.get(httpPort(1), "/metrics").body().contains("parley_failures_tolerated 0.0"));
        Path stored = directory.resolve("n3/identity/ensemble");
        String ensemble = Files.readString(stored);
        Files.delete(stored);
        assertRefused(3, NO_PEERS, "belongs to a member of an ensemble");
        start(3, 3);
        awaitReady(3);
        assertEquals(ensemble, Files.readString(stored));

        nodes.values().forEach(Node::close);
        SurvivorRecovery.run(directory.resolve("n3"), NodeEnvironment.real());
        start(3, NO_PEERS);
        awaitReady(3);
        write(3, "recovered");
        assertRefused(3, 3, "belongs to a single node");
        start(3, NO_PEERS);
        awaitReady(3);
        assertReads(3, "recovered");
    }

    /** Starts or restarts a node with the servers from 1 to {@code servers} as its peers. */
    private void start(int node, int servers) {
        Node previous = nodes.remove(node);
        if (previous != null) {
            previous.close();
        }
        var sources = new ConfigSources()
                .environment(BusyMachine.ENVIRONMENT)
                .flag("node.id", "n" + node)
                .flag("cluster.secret", "the-secret-of-this-test")
                .flag("data.directory", directory.resolve("n" + node).toString())
                .flag("http.port", Integer.toString(httpPort(node)));
        if (servers != NO_PEERS) {
            sources.flag("zookeeper.embedded.server-id", Integer.toString(node))
                    .flag(
                            "zookeeper.embedded.peers",
                            IntStream.rangeClosed(1, servers)
                                    .mapToObj(this::peer)
                                    .collect(Collectors.joining(",")));
        }
        nodes.put(node, Node.open(NodeConfig.from(sources), "test", NodeEnvironment.real()));
    }

    private String peer(int node) {
        Ports ports = Ports.derivedFrom(httpPort(node));
        return new ZooKeeperPeer(node, "127.0.0.1", ports.quorum(), ports.election(), ports.client(), httpPort(node))
                .toString();
    }

    private int httpPort(int node) {
        return port + node - 1;
    }

    private void awaitReady(int node) {
        assertTrue(nodes.get(node).awaitReady(ParleyProcess.PATIENCE), nodes.get(node)::waitsFor);
    }

    private void awaitHealth(String status, String voters) {
        ParleyProcess.await("health " + status + " with " + voters, () -> {
            String health = client.get(httpPort(1), "/v1/health").body();
            return health.contains("\"status\":\"" + status + "\"") && health.contains(voters);
        });
    }

    private void assertRefused(int node, int servers, String reason) {
        start(node, servers);
        String message =
                assertThrows(StartFailure.class, () -> awaitReady(node)).getMessage();
        assertTrue(message.contains(reason), message);
        nodes.get(node).close();
    }

    /** Repeats the write, because a restart may have caused an election. */
    private void write(int node, String key) {
        ParleyProcess.await(
                "a write", () -> client.put(httpPort(node), key, "x").status() / 100 == 2);
    }

    /** The first linearizable read that is answered must find the key. */
    private void assertReads(int node, String key) {
        ParleyProcess.await("a read", () -> {
            int status = client.get(httpPort(node), "/v1/kv/" + key).status();
            assertTrue(status != 404, "n" + node + " does not know " + key);
            return status == 200;
        });
    }
}
