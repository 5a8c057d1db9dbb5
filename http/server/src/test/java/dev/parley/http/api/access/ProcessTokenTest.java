package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import dev.parley.http.server.TestServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessTokenTest {
    /** As {@link TestServer} signs. */
    private static String bearer(String process, long placement) {
        return "Authorization: Bearer "
                + new ProcessToken(process, placement).text(text -> Integer.toHexString(text.hashCode()));
    }

    private static String createUser(TestServer server, String user, String role) {
        server.put("/v1/access/users/" + user, "{\"roles\":[\"" + role + "\"]}");
        HttpReply created = server.post("/v1/access/tokens", "{\"user\":\"" + user + "\"}");
        return "Authorization: Bearer " + created.json().path("token").asText();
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
            assertEquals("app", me.path("user").asText(), me::toString);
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
