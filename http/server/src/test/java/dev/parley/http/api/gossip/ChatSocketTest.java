package dev.parley.http.api.gossip;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.MeshTrio;
import dev.parley.coordination.gossip.chat.ClusterKnowledge;
import dev.parley.coordination.gossip.group.Groups;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.SingleNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ChatSocketTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
        HTTP.close();
    }

    /** A client of one room. */
    private static final class Client implements WebSocket.Listener, AutoCloseable {
        final BlockingQueue<JsonNode> frames = new LinkedBlockingQueue<>();
        final CompletableFuture<Integer> closed = new CompletableFuture<>();
        final StringBuilder text = new StringBuilder();
        final WebSocket socket;

        Client(TestServer of, String room, String query) {
            socket = HTTP.newWebSocketBuilder()
                    .buildAsync(
                            URI.create("ws://127.0.0.1:" + of.port() + "/v1/chat/rooms/" + room + "/ws" + query), this)
                    .join();
        }

        @Override
        public CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                try {
                    frames.add(JSON.readTree(text.toString()));
                } catch (JacksonException malformed) {
                    throw new IllegalStateException(malformed);
                }
                text.setLength(0);
            }
            webSocket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket webSocket, int status, String reason) {
            closed.complete(status);
            return null;
        }

        void send(String frame) {
            socket.sendText(frame, true).join();
        }

        /** The next frame of this type; others are passed over. */
        JsonNode next(String type) throws InterruptedException {
            while (true) {
                JsonNode frame = frames.poll(1, TimeUnit.MINUTES);
                assertTrue(frame != null, "no " + type);
                if (frame.get("type").asString().equals(type)) {
                    return frame;
                }
            }
        }

        int closeCode() {
            return closed.orTimeout(20, TimeUnit.SECONDS).join();
        }

        @Override
        public void close() {
            socket.abort();
        }
    }

    private static Client client(String room, String query) {
        return new Client(server, room, query);
    }

    @Test
    @DisplayName("first the history, then what others say; the sender gets an acknowledgement instead")
    void historyFirstThenWhatOthersSay() throws InterruptedException {
        server.post("/v1/chat/rooms/a/messages", "{\"user\":\"zoe\",\"text\":\"earlier\"}");
        try (Client ann = client("a", "?user=ann");
                Client bob = client("a", "")) {
            assertEquals("earlier", ann.next("history").at("/messages/0/text").asString());
            bob.next("history");
            ann.send("{\"type\":\"message\",\"text\":\"hi\",\"client_id\":\"c1\"}");
            JsonNode ack = ann.next("ack");
            assertEquals("c1", ack.get("client_id").asString());
            assertEquals(ack.get("stamp").asString() + "-n1", ack.get("id").asString());
            JsonNode heard = bob.next("message");
            assertEquals("ann", heard.get("user").asString());
            assertEquals("hi", heard.get("text").asString());
            assertEquals(ack.get("id"), heard.get("id"));
            bob.send("plain text is a message, too");
            bob.next("ack");
            JsonNode plain = ann.next("message");
            assertEquals("Guest", plain.get("user").asString());
            assertEquals("plain text is a message, too", plain.get("text").asString());
            assertTrue(ann.frames.stream()
                    .noneMatch(frame -> frame.path("text").asString().equals("hi")));
        }
    }

    @Test
    void aFrameWithAKeyIsPostedOnceAlsoIfTheRetryComesOverHttp() throws InterruptedException {
        server.node().useNewestFormat();
        String path = "/v1/chat/rooms/keys/messages";
        try (Client ann = client("keys", "?user=ann")) {
            ann.send("{\"text\":\"hi\",\"idempotency_key\":\"k\",\"client_id\":\"1\"}");
            JsonNode first = ann.next("ack");
            ann.send("{\"text\":\"hi\",\"idempotency_key\":\"k\",\"client_id\":\"2\"}");
            JsonNode retry = ann.next("ack");
            assertEquals(first.get("id"), retry.get("id"));
            assertTrue(retry.path("replay").asBoolean() && !first.has("replay"));
            assertEquals(
                    first.get("id"),
                    server.post(path, "{\"user\":\"ann\",\"text\":\"hi\"}", "Idempotency-Key: k")
                            .json()
                            .get("id"));

            ann.send("{\"text\":\"other\",\"idempotency_key\":\"k\"}");
            assertEquals(422, ann.next("error").at("/problem/status").asInt());
            ann.send("{\"user\":\"bot\",\"text\":\"hi\",\"client_id\":\"1\"}");
            ann.next("ack");
        }
        assertEquals(List.of("ann", "bot"), server.get(path).json().findValuesAsString("user"));
    }

    @Test
    @DisplayName("the history is the last 50; from a position on it is what was missed")
    void theHistoryIsTheLastFiftyOrWhatWasMissed() throws InterruptedException {
        for (int i = 0; i < 60; i++) {
            server.post("/v1/chat/rooms/b/messages", "{\"text\":\"" + i + "\"}");
        }
        String position;
        try (Client client = client("b", "")) {
            JsonNode history = client.next("history");
            assertEquals(50, history.get("messages").size());
            assertEquals("10", history.at("/messages/0/text").asString());
            position = history.get("position").asString();
        }
        server.post("/v1/chat/rooms/b/messages", "{\"text\":\"missed\"}");
        try (Client client = client("b", "?after=" + position)) {
            JsonNode history = client.next("history");
            assertEquals(1, history.get("messages").size());
            assertEquals("missed", history.at("/messages/0/text").asString());
        }
    }

    @Test
    @DisplayName("who comes and goes is seen to, and is present exactly as long")
    void whoComesAndGoesIsSeen() throws InterruptedException {
        try (Client ann = client("c", "?user=ann")) {
            ann.next("history");
            Client bob = client("c", "?user=bob");
            bob.next("history");
            JsonNode joined = ann.next("presence");
            while (!joined.path("joined").asString().equals("bob")) {
                joined = ann.next("presence");
            }
            assertEquals(
                    2,
                    server.get("/v1/chat/rooms/c/presence").json().get("users").size());
            assertTrue(server.get("/v1/groups/chat_clients").body().contains("\"member\":\"bob\""));
            bob.close();
            assertEquals("bob", ann.next("presence").get("left").asString());
            await().until(() ->
                    server.get("/v1/chat/rooms/c/presence").json().get("users").size() == 1);
        }
    }

    @Test
    @DisplayName("who has a room open twice hears itself there, and leaves with the last connection")
    void whoIsThereTwiceIsOnePersonUntilBothAreClosed() throws InterruptedException {
        try (Client bob = client("twice", "?user=bob")) {
            bob.next("history");
            Client one = client("twice", "?user=ann");
            Client other = client("twice", "?user=ann");
            one.next("history");
            other.next("history");
            one.send("{\"type\":\"message\",\"text\":\"hi\"}");
            assertEquals("hi", other.next("message").get("text").asString());
            one.close();
            other.send("{\"type\":\"message\",\"text\":\"still here\"}");
            other.next("ack");
            assertTrue(server.get("/v1/chat/rooms/twice/presence").body().contains("\"ann\""));
            other.close();
            assertEquals("ann", bob.next("presence").path("left").asString("ann"));
            await().until(() ->
                    !server.get("/v1/chat/rooms/twice/presence").body().contains("\"ann\""));
        }
    }

    @Test
    void whatIsNoMessageIsAnErrorAndTheConnectionGoesOn() throws InterruptedException {
        try (Client client = client("d", "")) {
            client.next("history");
            for (String frame : List.of(
                    "{\"type\":\"massage\"}",
                    "{\"type\":\"message\"}",
                    "{\"type\":\"message\",\"text\":\"x\",\"txt\":\"\"}",
                    "{\"type\":\"message\",\"text\":\"  \"}",
                    "{\"type\":\"message\",\"text\":\"cut \\ud83d\"}",
                    "{\"type\":\"message\",\"text\":\"" + "x".repeat(8_193) + "\"}")) {
                client.send(frame);
                JsonNode problem = client.next("error").get("problem");
                assertEquals(400, problem.get("status").asInt(), frame);
                assertEquals("not-applied", problem.get("outcome").asString());
                assertEquals("n1", problem.get("node").asString());
                assertFalse(problem.get("request_id").asString().isEmpty());
            }
            client.send("{\"no\":\"type\"}");
            assertEquals("/text", client.next("error").at("/problem/field").asString());
            client.send("{ broken");
            client.next("ack");
        }
        assertEquals(0, server.http().faults());
    }

    @Test
    void theLongestTextIsTakenHoweverItIsEscaped() throws InterruptedException {
        try (Client client = client("long", "")) {
            client.send("{\"type\":\"message\",\"text\":\"" + "\\u0041".repeat(8_192) + "\"}");
            client.next("ack");
        }
    }

    /** The peers respond to probes, but have no chat and so send no clock, which is how they treat a removed member. */
    @Test
    @Tag("slow")
    void aNodeThatHasNotJoinedRefusesMessagesByHttpAndByWebSocket() throws InterruptedException {
        try (var trio = new MeshTrio(mesh -> {})) {
            trio.kill("n3");
            var gossip = new AtomicReference<GossipServices>();
            trio.start("n3", mesh -> gossip.set(TestServer.gossiped(mesh, new NotJoined())));
            trio.awaitWhole();
            try (var removed = TestServer.start(gossip.get());
                    var client = new Client(removed, "lobby", "")) {
                client.next("history");
                client.send("by WebSocket");
                HttpReply refused = removed.post("/v1/chat/rooms/lobby/messages", "{\"text\":\"by HTTP\"}");

                assertEquals(503, refused.status());
                assertEquals("not-ready", refused.problem());
                assertEquals(1013, client.closeCode());
                assertEquals(
                        0,
                        removed.get("/v1/chat/rooms/lobby/messages")
                                .json()
                                .get("messages")
                                .size());
            }
        }
    }

    private static final class NotJoined implements ClusterKnowledge {
        @Override
        public boolean knowsMembers() {
            return true;
        }

        @Override
        public boolean hasJoined() {
            return false;
        }
    }

    @Test
    @DisplayName("who sends too fast or too much is let go with the code that says so")
    void whoSendsTooFastOrTooMuchIsLetGo() throws InterruptedException {
        // The node's clock stands still, because a slow disk would otherwise keep the client below the limit.
        try (SingleNode node = SingleNode.start();
                TestServer frozen = TestServer.start(node.replica(), () -> 0);
                Client fast = new Client(frozen, "e", "")) {
            for (int i = 0; i < 60; i++) {
                fast.send("x");
            }
            for (int i = 0; i < 60; i++) {
                fast.next("ack");
            }
            fast.send("x");
            assertEquals(4029, fast.closeCode());
        }
        try (Client large = client("e", "")) {
            large.socket.sendText("x".repeat(70_000), true);
            assertEquals(1009, large.closeCode());
        }
        try (Client binary = client("e", "")) {
            binary.socket.sendBinary(java.nio.ByteBuffer.wrap(new byte[3]), true);
            assertEquals(1008, binary.closeCode());
        }
    }

    @Test
    @DisplayName("when the node stops its clients are told")
    void whenTheNodeStopsItsClientsAreTold() throws InterruptedException {
        TestServer stopping = TestServer.start();
        try (Client client = new Client(stopping, "f", "")) {
            client.next("history");
            stopping.http().close();
            stopping.close();
            assertEquals(1001, client.closeCode());
        }
    }

    @Test
    void aRateAllowsABurstAndThenSoManyASecond() {
        RateLimit rate = new RateLimit(10, 3);
        assertEquals(3, admitted(rate, 0));
        assertFalse(rate.admits(0));
        assertFalse(rate.admits(50_000_000));
        assertTrue(rate.admits(110_000_000));
        assertEquals(3, admitted(rate, 60_000_000_000L));
        assertFalse(rate.admits(60_000_000_000L));
    }

    private static long admitted(RateLimit rate, long nanos) {
        return IntStream.range(0, 3).filter(each -> rate.admits(nanos)).count();
    }

    @Test
    void aCrowdThatComesAndGoesDoesNotDisconnectAnAttentiveClient() throws InterruptedException {
        GossipServices gossip = TestServer.gossipedAlone();
        try (TestServer own = TestServer.start(gossip);
                Client ann = new Client(own, "hall", "?user=ann")) {
            ann.next("presence");
            List<Groups.Membership> crowd = IntStream.range(0, 2_000)
                    .mapToObj(i -> gossip.groups().join("chat room hall", "user-" + i, Bytes.EMPTY))
                    .toList();
            crowd.forEach(Groups.Membership::close);

            for (String change : List.of("joined", "left")) {
                for (int i = 0; i < crowd.size(); i++) {
                    assertEquals("user-" + i, ann.next("presence").path(change).asString(""));
                }
            }
            ann.send("still here");
            ann.next("ack");
        }
    }
}
