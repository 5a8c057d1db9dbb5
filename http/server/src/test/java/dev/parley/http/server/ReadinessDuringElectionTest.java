package dev.parley.http.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.WatchCancelRequest;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.ReplicaConfig;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All nodes lose the log at once during an election, so a load balancer that dropped them would have none left. */
@Tag("slow")
class ReadinessDuringElectionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static SingleNode nodeWithGrace(Duration grace) {
        ReplicaConfig.Timing usual = ReplicaConfig.Timing.DEFAULT;
        var timing = new ReplicaConfig.Timing(
                usual.pollEvery(), usual.dutiesEvery(), grace, usual.lagMax(), usual.staleWithoutLogAfter());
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
    void aWatchThatRequiresALeaderGoesOnWhileRequestsWaitForTheLog() throws Exception {
        HttpFields headers =
                HttpFields.build().put("content-type", "application/grpc").put("hasleader", "true");
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")))
                .build();
        WatchRequest cancel = WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                .build();
        WatchResponse type = WatchResponse.getDefaultInstance();
        try (SingleNode node = nodeWithGrace(Duration.ofHours(1));
                TestServer server = serve(node.replica());
                GrpcClient client = new GrpcClient(server.port())) {
            GrpcClient.Call watch = client.call("etcdserverpb.Watch/Watch", headers)
                    .send(create)
                    .send(create);
            assertTrue(watch.next(type).getCreated());
            assertTrue(watch.next(type).getCreated());
            node.disconnect();
            node.awaitNotReady(TIMEOUT);

            // The node checks for a leader before it reads each message, so the second answer proves that it has
            // checked.
            assertTrue(watch.send(cancel).next(type).getCanceled());
            WatchRequest second = WatchRequest.newBuilder()
                    .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(1))
                    .build();
            assertTrue(watch.send(second).next(type).getCanceled());
        }
    }

    @Test
    void aBulkLoadWaitsForTheLog() {
        try (SingleNode node = nodeWithGrace(Duration.ofHours(1));
                TestServer server = serve(node.replica())) {
            node.disconnect();
            node.awaitNotReady(TIMEOUT);
            var patient = CompletableFuture.supplyAsync(() -> server.post("/v1/bulk?timeout=30s", ""));
            assertEquals(503, server.post("/v1/bulk?timeout=500ms", "").status());
            node.reconnect();
            assertEquals(200, patient.join().status());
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
