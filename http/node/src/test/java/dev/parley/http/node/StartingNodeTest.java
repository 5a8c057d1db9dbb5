package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.TestPorts;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.peer.PeerTransport;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** A node that has not followed the cluster since its start gives nobody what rights protect. */
@Tag("slow")
final class StartingNodeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String CHAT = "/v1/chat/rooms/board/messages";

    /** What needs no agreement. */
    private static final List<String> REQUESTS = List.of(
            "GET " + CHAT,
            "POST /v1/channels/orders/messages {\"data\":1}",
            "GET /v1/groups/workers",
            "GET /v1/status",
            "GET /v1/kv/a?consistency=stale",
            "POST /v3/kv/range {\"key\":\"YQ==\",\"serializable\":true}");

    @TempDir
    Path directory;

    private final int port = TestPorts.free(2);
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void close() {
        client.close();
    }

    private Node start(boolean withZooKeeper) {
        return start(withZooKeeper, new ConfigSources());
    }

    private Node start(boolean withZooKeeper, ConfigSources sources) {
        sources.flag(Setting.DATA_DIRECTORY.key(), directory.toString())
                .flag(Setting.HTTP_PORT.key(), Integer.toString(port));
        if (!withZooKeeper) {
            sources.flag(Setting.ZOOKEEPER_CONNECT.key(), "127.0.0.1:" + (port + 1));
        }
        return Node.open(NodeConfig.from(sources), "test", NodeEnvironment.real());
    }

    private static ConfigSources withOpenMetrics() {
        return new ConfigSources().flag(Setting.ACCESS_OPEN.key(), "metrics");
    }

    /** @param request a method, a path and perhaps a body */
    private HttpResponse<String> send(String request, String... header) throws IOException, InterruptedException {
        String[] parts = request.split(" ", 3);
        var sent = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + parts[1]))
                .method(parts[0], parts.length < 3 ? BodyPublishers.noBody() : BodyPublishers.ofString(parts[2]));
        return client.send((header.length == 0 ? sent : sent.headers(header)).build(), BodyHandlers.ofString());
    }

    private void assertAllRefused(String... header) throws IOException, InterruptedException {
        Map<String, Integer> served = new TreeMap<>();
        for (String request : REQUESTS) {
            served.put(request, send(request, header).statusCode());
        }
        served.values().removeIf(status -> status == 503);
        assertEquals(Map.of(), served);
    }

    @Test
    @Tag("extended")
    void aNodeKnowsFromItsLastRunWhetherRightsAreEnforced() throws Exception {
        String[] ann;
        try (Node node = start(true)) {
            assertTrue(node.awaitReady(PATIENCE));
            send("PUT /v1/kv/a secret");
            await().atMost(PATIENCE)
                    .until(() -> send("PUT /v1/access/users/ann {\"roles\":[\"root\"]}")
                                    .statusCode()
                            == 201);
            String made = send("POST /v1/access/tokens {\"user\":\"ann\"}").body();
            ann = new String[] {
                "Authorization",
                "Bearer " + new ObjectMapper().readTree(made).path("token").asString()
            };
            assertEquals(204, send("PUT /v1/access {\"mode\":\"enforce\"}").statusCode());
            assertEquals(200, send("GET /v1/backup?timeout=60s", ann).statusCode()); // flushes the tables
        }
        try (Node node = start(false)) {
            assertAllRefused();
            assertAllRefused(ann);
            String[] operator = {
                InternalAnswers.SECRET_HEADER,
                Files.readString(directory.resolve("identity/secret")).strip()
            };
            assertEquals(200, send("GET /v1/status", operator).statusCode());
            assertEquals(200, send("GET /livez").statusCode());
            assertEquals(503, send("GET /metrics").statusCode());
            assertFalse(node.awaitReady(Duration.ZERO));
        }
        Files.delete(directory.resolve("identity/enforces-rights")); // as after a restore
        try (Node node = start(false, withOpenMetrics())) {
            assertAllRefused();
            assertTrue(send("GET /metrics").body().contains("parley_ready 0"), node::missing);
        }
        try (Node node = start(true, withOpenMetrics())) {
            assertTrue(node.awaitReady(PATIENCE));
            assertEquals(200, send("GET /v1/kv/a", ann).statusCode());
            assertEquals(201, send("PUT /v1/kv/salaries x", ann).statusCode());
            String metrics = send("GET /metrics").body();
            assertTrue(metrics.contains("parley_ready 1"), metrics);
            assertFalse(metrics.contains("salaries") || metrics.contains("\"ann\""), metrics);
            assertEquals(401, send("GET " + CHAT).statusCode());
            assertEquals(204, send("PUT /v1/access {\"mode\":\"off\"}", ann).statusCode());
            // Tables from before this change would rightly keep the next start closed.
            assertEquals(200, send("GET /v1/backup?timeout=60s").statusCode());
        }
        try (Node node = start(false)) {
            assertEquals(200, send("GET " + CHAT).statusCode(), node::missing);
        }
    }

    @Test
    void aNodeThatWasKilledBeforeItWroteTheMarkServesNobody() throws Exception {
        Path atKill = Files.createDirectory(directory.resolve("at-kill"));
        Path running = Files.createDirectory(directory.resolve("running"));
        try (SingleNode node = SingleNode.start()) {
            node.useNewestFormat();
            try (TestServer server = TestServer.start(node.replica(), new NodeIdentity(running).enforcement())) {
                server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
                // The disk looks like this until the node has reacted to the next change, which may be "enforce".
                try (Stream<Path> files = Files.list(running)) {
                    for (Path file : files.toList()) {
                        Files.copy(file, atKill.resolve(file.getFileName()));
                    }
                }
            }
        }
        assertEquals(503, chatAfterStartIn(atKill));
        assertEquals(200, chatAfterStartIn(running), "a node that stopped in good order knows that rights are off");
    }

    private static int chatAfterStartIn(Path identity) {
        try (TestServer server =
                TestServer.start(new SwitchableReplica(System::nanoTime), new NodeIdentity(identity).enforcement())) {
            return server.get(CHAT).status();
        }
    }

    /** As after a crash: the tables are from before rights were enforced. */
    @Test
    void aStateThatMayBeOldDoesNotTurnRightsOff() {
        EnforcementMark mark = EnforcementMark.inMemory();
        mark.set(true);
        try (SingleNode node = SingleNode.start()) {
            node.disconnect();
            node.awaitNotReady(PATIENCE);
            try (TestServer server = TestServer.start(node.replica(), mark)) {
                assertEquals(503, server.get(CHAT).status());

                node.reconnect();
                node.awaitReady(PATIENCE);
                assertEquals(200, server.get(CHAT).status());
                assertFalse(mark.isSet());
            }
        }
    }

    @Test
    void aNodeWithoutDataHearsOfRightsBeforeOthersSendItAnything() {
        try (TestServer server =
                TestServer.start(new SwitchableReplica(System::nanoTime), EnforcementMark.inMemory())) {
            link(server, false);
            assertEquals(200, server.get(CHAT).status());
            link(server, true);
            assertEquals(503, server.get(CHAT).status());
        }
    }

    @Test
    void aNodeThatFollowsTheClusterDoesNotBelieveOthers() {
        try (TestServer server = TestServer.start()) {
            link(server, true);
            assertEquals(200, server.get(CHAT).status());
        }
    }

    private static void link(TestServer server, boolean enforces) {
        var ignoring = new Transport.Receiver() {
            @Override
            public void received(byte[] message) {}

            @Override
            public void closed() {}
        };
        try (var peer = new PeerTransport(
                "the-secret", PeerHttp.PLAIN, () -> enforces, new ConnectionFailures(System::nanoTime))) {
            peer.connect(new PeerAddress("n1", "http://127.0.0.1:" + server.port()), LinkType.DATA, ignoring)
                    .close();
        }
    }
}
