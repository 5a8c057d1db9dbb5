package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that cannot follow the cluster decides by the rights that it knows, for an hour. */
final class CutOffNodeTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    /** They need no agreement. */
    private static final String MESSAGES = "/v1/channels/orders/messages";

    private static final String RANGE = "{\"key\":\"YQ==\",\"serializable\":true}";

    private final AtomicLong passedNanos = new AtomicLong();
    private final AtomicInteger checksOfRights = new AtomicInteger();
    private SingleNode node;
    private TestServer server;
    private String ann = "";

    @BeforeEach
    void cutOff() {
        node = SingleNode.start();
        node.useNewestFormat();
        server = TestServer.start(checkingRightsOften(node.replica()), () -> System.nanoTime() + passedNanos.get());
        ann = new EnforcedServer(server).root();
        node.disconnect();
        node.awaitNotReady(SOON);
    }

    /** The server checks open streams when its wait for a change of rights is over, which would take a minute. */
    private Replica checkingRightsOften(Replica replica) {
        return (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("awaitFirstChange") && arguments[0] == Keyspace.ACCESS) {
                        checksOfRights.incrementAndGet();
                        arguments[3] = Duration.ofMillis(10);
                    }
                    return method.invoke(replica, arguments);
                });
    }

    @AfterEach
    void close() {
        server.close();
        node.close();
    }

    private void pass(int minutes) {
        passedNanos.addAndGet(Duration.ofMinutes(minutes).toNanos());
    }

    @Test
    void requestsAreRefusedAfterTheHourUntilTheNodeFollowsAgain() {
        pass(59);
        assertEquals(200, server.get(MESSAGES, ann).status());
        assertEquals(401, server.get(MESSAGES).status());
        assertEquals(200, server.post("/v3/kv/range", RANGE, ann).status());

        pass(1);
        HttpReply refused = server.get(MESSAGES, ann);
        assertEquals(503, refused.status());
        assertTrue(refused.body().contains("for an hour"), refused::body);
        assertEquals(503, server.post("/v3/kv/range", RANGE, ann).status());
        assertEquals(200, server.get("/livez", ann).status());

        node.reconnect();
        node.awaitReady(SOON);
        assertEquals(200, server.get(MESSAGES, ann).status());
    }

    /** Clients of etcd try another node on this status. */
    @Test
    void grpcSaysUnavailableAfterTheHour() throws Exception {
        pass(59);
        assertEquals("0", statusOfRange());
        pass(1);
        assertEquals("14", statusOfRange());
    }

    /** Connects anew, because the server closes a connection whose client has shown no token while the clock jumped. */
    private String statusOfRange() throws Exception {
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setSerializable(true)
                .build();
        try (GrpcClient grpc = new GrpcClient(server.port())) {
            return grpc.callAs("etcdserverpb.KV/Range", EnforcedServer.bare(ann))
                    .send(range)
                    .finish()
                    .end()
                    .get("grpc-status");
        }
    }

    @Test
    void anOpenStreamEndsAfterTheHour() {
        HttpRequest events = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + MESSAGES))
                .header("Authorization", "Bearer " + EnforcedServer.bare(ann))
                .header("Accept", "text/event-stream")
                .build();
        HttpClient client = HttpClient.newHttpClient();
        try {
            var status = new CompletableFuture<Integer>();
            CompletableFuture<HttpResponse<Void>> ended = client.sendAsync(events, head -> {
                status.complete(head.statusCode());
                return BodyHandlers.discarding().apply(head);
            });
            await().atMost(SOON).until(status::isDone);
            assertEquals(200, status.join());

            pass(59);
            int checks = checksOfRights.get();
            await().atMost(SOON).until(() -> checksOfRights.get() > checks + 2);
            assertFalse(ended.isDone());

            pass(1);
            await().atMost(SOON).until(ended::isDone);
        } finally {
            client.shutdownNow();
        }
    }
}
