package dev.parley.http.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.replica.Replica;
import dev.parley.store.replica.ReplicaConfig;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** All nodes lose the log at once during an election, so a load balancer that dropped them would have none left. */
class ReadinessDuringElectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static SingleNode nodeWithGrace(Duration grace) {
        ReplicaConfig.Timing usual = ReplicaConfig.Timing.DEFAULT;
        var timing = new ReplicaConfig.Timing(usual.pollEvery(), grace, usual.lagMax(), usual.staleWithoutLogAfter());
        SingleNode node =
                SingleNode.start(ReplicaConfig.of("n1", "http://127.0.0.1:7070").withTiming(timing));
        node.awaitReady(TIMEOUT);
        return node;
    }

    private static TestServer serve(Replica replica) {
        return TestServer.start(replica, System::nanoTime);
    }

    @Test
    void aReadyNodeStaysReadyWhileRequestsWaitForTheLog() {
        try (SingleNode node = nodeWithGrace(Duration.ofHours(1));
                TestServer server = serve(node.replica())) {
            assertEquals(200, server.get("/readyz").status());
            node.disconnect();
            node.awaitNotReady(TIMEOUT);
            assertEquals(200, server.get("/readyz").status());
        }
    }

    @Test
    void aNodeIsNotReadyOnceItRefusesRequests() {
        try (SingleNode node = nodeWithGrace(Duration.ZERO);
                TestServer server = serve(node.replica())) {
            assertEquals(200, server.get("/readyz").status());
            node.disconnect();
            await().atMost(TIMEOUT).until(() -> server.get("/readyz").status() == 503);
        }
    }

    @Test
    void aNodeDoesNotBecomeReadyDuringAnElection() {
        try (SingleNode node = nodeWithGrace(Duration.ofHours(1));
                TestServer server = serve(node.replica())) {
            node.disconnect();
            node.awaitNotReady(TIMEOUT);
            assertEquals(503, server.get("/readyz").status());
        }
    }
}
