package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class ProcessTokenTest {
    /** Below the minute after which the server checks all streams anyway. */
    private static final Duration SOON = Duration.ofSeconds(30);

    /** As {@link TestServer} signs. */
    static String bearer(String process, long placement) {
        return "Authorization: Bearer "
                + new ProcessToken(process, placement).text(text -> Integer.toHexString(text.hashCode()));
    }

    private static String createUser(TestServer server, String user, String role) {
        server.put("/v1/access/users/" + user, "{\"roles\":[\"" + role + "\"]}");
        HttpReply created = server.post("/v1/access/tokens", "{\"user\":\"" + user + "\"}");
        return "Authorization: Bearer " + created.json().path("token").asString();
    }

    private static String start(TestServer server, String process, String user) {
        HttpReply started = server.post("/v1/singletons", "{\"name\":\"" + process + "\",\"kind\":\"cron\"}", user);
        assertEquals(201, started.status(), started::body);
        return bearer(process, started.json().path("token").asLong());
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether the server has ended the connection, and otherwise consumes one byte. */
    private static boolean hasEnded(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException failure) {
            return failure instanceof SocketException;
        }
    }

    @Test
    void aStreamEndsWithItsInstanceAndNotWithAnother(@TempDir Path output) throws IOException {
        try (ProcessNode node = new ProcessNode(output)) {
            node.run();
            var enforced = new EnforcedServer(node.server());
            TestServer server = node.server();
            String app = enforced.user("app", "read key app/*", "write process a.*", "read process a.*");
            String stopped = start(server, "a.1", app);
            String running = start(server, "a.2", app);
            try (Socket ending = server.connect();
                    SseClient lasting = SseClient.open(server, "/v1/watch?prefix=app/", running)) {
                send(ending, "GET /v1/watch?prefix=app/ HTTP/1.1\r\nHost: localhost\r\n" + stopped + "\r\n\r\n");
                assertEquals(
                        "HTTP/1.1 200", new String(ending.getInputStream().readNBytes(12), StandardCharsets.UTF_8));

                enforced.done("POST /v1/processes/a.1:stop");
                await().atMost(SOON).pollInterval(Duration.ofMillis(1)).until(() -> hasEnded(ending));

                enforced.done("PUT /v1/kv/app/later value");
                await().atMost(SOON)
                        .until(() -> lasting.next().data().toString().contains("app/later"));
            }
        }
    }

    @Test
    void aProgramActsAsWhoeverRegisteredItsProcessAndOnlyWhileItRuns(@TempDir Path output) {
        try (ProcessNode node = new ProcessNode(output)) {
            TestServer server = node.server();
            node.run();
            String role = "{\"permissions\":[\"read key app/*\",\"write process a.*\",\"read process a.*\"]}";
            ProcessNode.await(() -> server.put("/v1/access/roles/app", role).status() / 100 == 2);
            String app = createUser(server, "app", "app");
            String ann = createUser(server, "ann", "root");
            assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());
            HttpReply started = server.post("/v1/singletons", "{\"name\":\"a.1\",\"kind\":\"cron\"}", app);
            assertEquals(201, started.status(), started::body);
            long placement = started.json().path("token").asLong();

            String token = bearer("a.1", placement);
            JsonNode me = server.get("/v1/access", token).json();
            assertEquals("app", me.path("user").asString(), me::toString);
            assertEquals(404, server.get("/v1/kv/app/1", token).status());
            assertEquals(403, server.get("/v1/kv/other", token).status());
            assertEquals(
                    401,
                    server.get("/v1/kv/app/1", bearer("a.1", placement + 1)).status());
            assertEquals(401, server.get("/v1/kv/app/1", token + "0").status());
            assertEquals(
                    false,
                    server.post("/v1/access/tokens", "{}", token)
                            .json()
                            .path("expires_at")
                            .isNull(),
                    "what it makes of its token ends, too");

            node.setInRun(true);
            HttpReply updated =
                    server.post("/v1/processes/a.1:update", "{\"kind\":\"cron\",\"arguments\":{\"a\":1}}", ann);
            assertEquals(2, updated.status() / 100, updated::body);
            assertEquals(403, server.get("/v1/kv/other", token).status(), "an update lends the run no permission");
            assertEquals(404, server.get("/v1/kv/app/1", token).status());

            assertEquals(2, server.post("/v1/processes/a.1:stop", "", app).status() / 100);
            ProcessNode.await(() -> server.get("/v1/kv/app/1", token).status() == 401);
        }
    }
}
