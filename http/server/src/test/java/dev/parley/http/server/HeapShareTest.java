package dev.parley.http.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The memory that clients take is bounded, however many there are, also when they never end a body or never read an answer. */
class HeapShareTest {
    private static final int VALUE_BYTES = 900_000;

    private final TestServer server = TestServer.startWithHeap(2 * VALUE_BYTES);
    private final List<Socket> clients = new ArrayList<>();

    @AfterEach
    void end() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
        server.close();
    }

    private Socket client(String request) throws IOException {
        Socket client = server.connect();
        clients.add(client);
        client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    @Test
    void whatIsOnlyAnnouncedTakesNoRoom() throws IOException {
        for (int i = 0; i < 50; i++) {
            client("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + VALUE_BYTES + "\r\n\r\nx");
        }
        assertEquals(201, server.put("/v1/kv/large", "x".repeat(VALUE_BYTES)).status());
    }

    @Test
    void whatIsSentAndNeverEndedTakesRoomAndGivesItBack() throws IOException {
        String most = "x".repeat(VALUE_BYTES - 1);
        String head = "PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + VALUE_BYTES + "\r\n\r\n";
        client(head + most);
        client(head + most);
        await().until(() -> server.put("/v1/kv/large", "x".repeat(VALUE_BYTES)).status() == 503);
        HttpReply refused = server.put("/v1/kv/large", "x".repeat(VALUE_BYTES));
        assertEquals("queue-full", refused.problem());
        assertEquals("not-applied", refused.json().get("outcome").asString());
        assertTrue(refused.header("Retry-After").isPresent());
        assertEquals(201, server.put("/v1/kv/small", "x").status());
        end(clients);
        await().until(() -> server.put("/v1/kv/large", "x".repeat(VALUE_BYTES)).status() == 201);
    }

    @Test
    void anArchiveTakesRoomTwiceBecauseItIsTakenApart() {
        String target = "/v1/ledgers/l/snapshot";
        assertEquals(422, server.put(target, "x".repeat(VALUE_BYTES)).status());
        assertEquals(503, server.put(target, "x".repeat(VALUE_BYTES + 10_000)).status());
    }

    @Test
    void anAnswerForWhichThereIsNoRoomIsRefused() throws IOException {
        for (int i = 0; i < 8; i++) {
            assertEquals(
                    201,
                    server.put("/v1/kv/large/" + i, "x".repeat(VALUE_BYTES)).status());
        }
        assertEquals(200, server.get("/v1/kv/large/0").status());
        assertEquals(503, server.get("/v1/kv").status());
        assertEquals(200, server.get("/v1/kv?keys_only").status());
        assertEquals(200, server.get("/v1/kv?limit=1").status());
        assertEquals(0, server.http().faults());
    }

    private static void end(List<Socket> clients) throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }
}
