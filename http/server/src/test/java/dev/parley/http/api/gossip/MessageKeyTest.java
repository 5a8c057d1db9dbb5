package dev.parley.http.api.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.SingleNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageKeyTest {
    private static final String KEY = "Idempotency-Key: k";
    private static final String ROOM = "/v1/chat/rooms/r/messages";

    private static String body(String path, String content) {
        return "{\"" + (path.equals(ROOM) ? "text" : "data") + "\":\"" + content + "\"}";
    }

    @ParameterizedTest
    @ValueSource(strings = {ROOM, "/v1/channels/c/messages"})
    void aKeyCountsFromFormatLevel26(String path) {
        try (var node = SingleNode.atLevel(EntryCodec.LEVEL_OF_SAFE_DEFAULTS - 1);
                var server = TestServer.start(node.replica(), System::nanoTime)) {
            server.post(path, body(path, "old"), KEY);
            server.post(path, body(path, "old"), KEY);
            assertEquals(2, server.get(path).json().get("messages").size());

            node.useNewestFormat();
            // The earlier messages have no key, which a node of version 1.5 could not have read.
            HttpReply first = server.post(path, body(path, "new"), KEY);
            HttpReply retry = server.post(path, body(path, "new"), KEY);

            assertEquals(Optional.empty(), first.header("Idempotent-Replay"));
            assertEquals(Optional.of("true"), retry.header("Idempotent-Replay"));
            assertEquals(first.status() + first.body(), retry.status() + retry.body());
            assertEquals(
                    "idempotency-key-reused",
                    server.post(path, body(path, "other"), KEY).problem());
            assertEquals(
                    400,
                    server.post(path, body(path, "new"), "Idempotency-Key: " + "k".repeat(256))
                            .status());
            assertEquals(3, server.get(path).json().get("messages").size());
        }
    }

    @Test
    void aKeyBelongsToOneUserAndOneRoom() {
        try (var server = TestServer.start()) {
            server.node().useNewestFormat();
            server.post(ROOM, "{\"user\":\"ann\",\"text\":\"ok\"}", KEY);
            server.post(ROOM, "{\"user\":\"bob\",\"text\":\"ok\"}", KEY);
            server.post("/v1/chat/rooms/s/messages", "{\"user\":\"ann\",\"text\":\"ok\"}", KEY);
            assertEquals(2, server.get(ROOM).json().get("messages").size());
            assertEquals(
                    1,
                    server.get("/v1/chat/rooms/s/messages")
                            .json()
                            .get("messages")
                            .size());

            assertEquals(204, server.delete("/v1/chat/rooms/r").status());
            assertEquals(
                    201,
                    server.post(ROOM, "{\"user\":\"ann\",\"text\":\"anew\"}", KEY)
                            .status());
        }
        assertNotEquals(PostKeys.of("ann", "Guest", "k"), PostKeys.of("eve", "Guest", "k"));
    }
}
