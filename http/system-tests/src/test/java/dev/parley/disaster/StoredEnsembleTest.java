package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.node.directory.SurvivorRecovery;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A changed list of peers never gives a cluster a second history. The nodes run in this process. */
@Tag("extended")
final class StoredEnsembleTest {
    private static final int NO_PEERS = 0;

    @TempDir
    Path directory;

    private TestCluster cluster;
    private final KvClient client = new KvClient();

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(5, directory);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void aMemberLeavesItsEnsembleOnlyByARecovery() throws IOException {
        cluster.startFounders(3);

        start(3, NO_PEERS);
        cluster.awaitReady(3);
        write(3, "without-peers");
        assertReads(1, "without-peers");
        assertTrue(Files.readString(directory.resolve("n3/parley.log")).contains("using the stored ensemble"));

        assertTrue(client.get(cluster.port(3), "/v1/status").body().contains("\"peers_overridden\":true"));
        awaitHealth("healthy", "\"live\":3,\"failures_tolerated\":1,\"missing\":[]");

        assertRefused(4, 5, "does not match the ensemble of");

        // The directory of an earlier release differs only by this file.
        cluster.stop(3);
        ParleyProcess.await(
                "the removal",
                () -> client.send(cluster.port(1), "DELETE", "/v1/members/n3", "")
                                .status()
                        == 204);
        awaitHealth("degraded", "\"live\":2,\"failures_tolerated\":0,\"missing\":[\"n3\"]");
        assertTrue(client.get(cluster.port(1), "/metrics").body().contains("parley_failures_tolerated 0.0"));
        Path stored = directory.resolve("n3/identity/ensemble");
        String ensemble = Files.readString(stored);
        Files.delete(stored);
        assertRefused(3, NO_PEERS, "belongs to a member of an ensemble");
        start(3, 3);
        cluster.awaitReady(3);
        assertEquals(ensemble, Files.readString(stored));

        cluster.stopAll();
        SurvivorRecovery.run(directory.resolve("n3"), NodeEnvironment.real());
        start(3, NO_PEERS);
        cluster.awaitReady(3);
        write(3, "recovered");
        assertRefused(3, 3, "belongs to a single node");
        start(3, NO_PEERS);
        cluster.awaitReady(3);
        assertReads(3, "recovered");
    }

    /** Starts or restarts a node with the servers from 1 to {@code servers} as its peers. */
    private void start(int node, int servers) {
        cluster.start(node, servers == NO_PEERS ? Map.of() : cluster.founding(node, servers));
    }

    private void awaitHealth(String status, String voters) {
        ParleyProcess.await("health " + status + " with " + voters, () -> {
            String health = client.get(cluster.port(1), "/v1/health").body();
            return health.contains("\"status\":\"" + status + "\"") && health.contains(voters);
        });
    }

    private void assertRefused(int node, int servers, String reason) {
        start(node, servers);
        String message =
                assertThrows(StartFailure.class, () -> cluster.awaitReady(node)).getMessage();
        assertTrue(message.contains(reason), message);
        cluster.stop(node);
    }

    /** Repeats the write, because a restart may have caused an election. */
    private void write(int node, String key) {
        ParleyProcess.await(
                "a write", () -> client.put(cluster.port(node), key, "x").status() / 100 == 2);
    }

    /** The first linearizable read that is answered must find the key. */
    private void assertReads(int node, String key) {
        ParleyProcess.await("a read", () -> {
            int status = client.get(cluster.port(node), "/v1/kv/" + key).status();
            assertTrue(status != 404, "n" + node + " does not know " + key);
            return status == 200;
        });
    }
}
