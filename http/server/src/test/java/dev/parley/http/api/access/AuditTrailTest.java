package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.audit.AuditLevel;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class AuditTrailTest {
    private static final String PASSWORD = "planted-password";
    private static final String WRONG_PASSWORD = "planted-wrong-password";
    private static final String CLUSTER_SECRET = "the-secret";

    @TempDir
    Path directory;

    private AuditWriter writer(Optional<AuditLevel> level, WhenFull whenFull) {
        return AuditWriter.open(directory.resolve("audit"), "n1", level, whenFull, () -> "file", () -> 0);
    }

    private String log() throws IOException {
        Path file = directory.resolve("audit/audit.log");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private void awaitLine(String... parts) {
        await().until(() ->
                log().lines().anyMatch(line -> List.of(parts).stream().allMatch(line::contains)));
    }

    private static String basic(String user, String password) {
        byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(both);
    }

    @Test
    void whatIsRefusedOnAnOpenStreamIsKeptAtOnce() {
        try (AuditWriter audit = writer(Optional.empty(), WhenFull.DROP);
                EnforcedServer enforced = new EnforcedServer(EnforcedServer.leading(TestServer.start(audit)));
                HttpClient client = HttpClient.newHttpClient()) {
            String[] token = enforced.user("orders", "read key orders/*", "read chat lobby")
                    .split(": ", 2);
            Map.of(
                            "/v1/watch/ws", "{\"create\":{\"id\":1,\"key\":\"prices\"}}",
                            "/v3/watch", "{\"create_request\":{\"key\":\"YQ==\"}}",
                            "/v1/chat/rooms/lobby/ws?user=a", "{\"type\":\"message\",\"text\":\"refused\"}")
                    .forEach((path, message) -> client.newWebSocketBuilder()
                            .header(token[0], token[1])
                            .buildAsync(
                                    URI.create("ws://127.0.0.1:"
                                            + enforced.server().port() + path),
                                    new WebSocket.Listener() {})
                            .join()
                            .sendText(message, true)
                            .join());
            try {
                for (String right : List.of("read key prices", "read key a", "write chat lobby")) {
                    awaitLine("\"user\":\"orders\"", "\"objects\":[\"" + right + "\"],\"status\":403");
                }
            } finally {
                client.shutdownNow();
            }
        }
    }

    @Test
    void theLoadOfALedgerNamesItsUserAtTheUsualLevel() throws IOException {
        try (AuditWriter audit = writer(Optional.empty(), WhenFull.DROP);
                EnforcedServer enforced = new EnforcedServer(EnforcedServer.leading(TestServer.start(audit)))) {
            TestServer server = enforced.server();
            server.post("/v1/ledgers/payments/entries", "{\"key\":\"a\",\"value\":\"1\"}", enforced.root());
            byte[] snapshot =
                    server.get("/v1/ledgers/payments/snapshot", enforced.root()).bytes();

            String loader = enforced.user("loader", "read ledger copy", "write ledger copy");
            assertEquals(
                    200,
                    server.send("PUT", "/v1/ledgers/copy/snapshot", snapshot, loader)
                            .status());

            awaitLine("\"user\":\"loader\"", "Loaded a snapshot into the ledger copy");
            assertFalse(log().contains("payments"), "appends and downloads are data");
        }
    }

    @Test
    void refusedRequestsFailedLoginsAndChangesOfRightsAreKeptAndNoSecretIs() throws IOException {
        try (AuditWriter audit = writer(Optional.empty(), WhenFull.DROP);
                TestServer server = TestServer.start(audit)) {
            server.node().useNewestFormat();
            assertEquals(201, server.put("/v1/kv/orders/1", "before").status());
            assertEquals(404, server.get("/v1/hooks/none").status());
            assertFalse(Files.exists(directory.resolve("audit")), "without rights there is no log");
            server.put("/v1/access/roles/app", "{\"permissions\":[\"write key orders/*\"]}");
            server.put("/v1/access/users/orders", "{\"roles\":[\"app\"],\"password\":\"" + PASSWORD + "\"}");
            server.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}", "Parley-Cluster-Secret: " + CLUSTER_SECRET);
            String token = server.post("/v1/access/tokens", "{\"user\":\"orders\"}")
                    .json()
                    .path("token")
                    .asString();
            String root = server.post("/v1/access/tokens", "{\"user\":\"ann\"}")
                    .json()
                    .path("token")
                    .asString();
            String wrong = token.substring(0, token.length() - 1) + (token.endsWith("0") ? "1" : "0");
            assertEquals(204, server.put("/v1/access", "{\"mode\":\"enforce\"}").status());

            List<HttpReply> answers = new ArrayList<>();
            answers.add(server.put("/v1/kv/prices", "5", "Authorization: Bearer " + token));
            answers.add(server.put("/v1/kv/orders/1", "5", "Authorization: Bearer " + token));
            answers.add(server.put("/v1/kv/orders/2", "5", "Authorization: Bearer " + wrong));
            answers.add(server.put("/v1/kv/orders/3", "5", basic("orders", WRONG_PASSWORD)));
            answers.add(server.put("/v1/kv/orders/4", "5", basic(WRONG_PASSWORD, PASSWORD)));
            answers.add(server.post(
                    "/v3/auth/authenticate", "{\"name\":\"orders\",\"password\":\"" + WRONG_PASSWORD + "\"}"));
            answers.add(server.post(
                    "/v1/ledgers/parley.audit/entries",
                    "{\"key\":\"mode\",\"value\":\"off\"}",
                    "Authorization: Bearer " + root));
            assertEquals(
                    List.of(403, 200, 401, 401, 401, 400, 403),
                    answers.stream().map(HttpReply::status).toList());

            awaitLine("\"user\":\"@operator\"", "\"objects\":[\"manage access ann\"]", "\"status\":201");
            awaitLine(
                    "\"user\":\"orders\",\"address\":\"127.0.0.1\",\"method\":\"PUT\",\"route\":\"/v1/kv/<key>\"",
                    "\"objects\":[\"write key prices\"],\"status\":403");
            awaitLine("\"user\":\"orders\"", "\"status\":401");
            awaitLine("\"user\":\"\"", "\"status\":401");
            awaitLine("\"user\":\"orders\"", "\"route\":\"/etcdserverpb.Auth/Authenticate\"", "\"status\":400");
            awaitLine("\"user\":\"ann\"", "\"objects\":[\"write ledger parley.audit\"],\"status\":403");
            assertEquals(
                    3,
                    log().lines()
                            .filter(line -> line.contains("\"status\":401"))
                            .count());
            assertFalse(log().contains("key orders/1"), "the usual level has no writes of data");

            String rights = server.get("/v1/ledgers/parley.audit/entries", "Authorization: Bearer " + root)
                    .body();
            assertTrue(rights.contains("\"value\":\"roles: app; new password\""), rights);
            assertTrue(
                    rights.contains("\"metadata\":{\"user\":\"@operator\",\"address\":\"127.0.0.1\",\"node\":\"n1\""),
                    rights);
            StringBuilder places = new StringBuilder(log()).append(rights);
            for (String path : List.of("/metrics", "/v1/events", "/v1/access/users", "/v1/access/report")) {
                places.append(server.get(path, "Authorization: Bearer " + root).body());
            }
            answers.forEach(answer -> places.append(answer.body()));
            for (String secret : List.of(PASSWORD, WRONG_PASSWORD, CLUSTER_SECRET, token, wrong, root, "$2")) {
                String core = secret.substring(secret.lastIndexOf('_') + 1);
                assertFalse(places.toString().contains(core), () -> secret + " is in " + places);
            }
        }
    }

    @Test
    void theLogIsSearchedOverHttp() {
        try (AuditWriter audit = writer(Optional.empty(), WhenFull.DROP);
                EnforcedServer enforced = new EnforcedServer(EnforcedServer.leading(TestServer.start(audit)))) {
            HttpReply refused = enforced.server().get("/v1/audit", enforced.user("orders", "read key *"));
            assertEquals("read access *", refused.json().path("missing").asString());
            awaitLine("\"user\":\"orders\"", "\"status\":403");

            var page = enforced.done("GET /v1/members/n1/audit?user=orders&refused&text=AUDIT&limit=1");
            assertEquals("/v1/audit", page.at("/entries/0/route").asString());
            var older = enforced.done(
                    "GET /v1/audit?user=orders&before=" + page.path("next").asString());
            assertEquals("{\"entries\":[],\"damaged\":0,\"more\":false,\"next\":null}", older.toString());
            for (String query : List.of("until=yesterday", "before=7", "limit=0")) {
                assertEquals(
                        400,
                        enforced.send("GET /v1/audit?" + query, enforced.root()).status(),
                        query);
            }
        }
    }

    @Test
    void aSnapshotOfTheEtcdApiIsWrittenDownWithOrWithoutAMessage() throws Exception {
        String rpc = "etcdserverpb.Maintenance/Snapshot";
        String route = "\"route\":\"/" + rpc + "\"";
        try (AuditWriter audit = writer(Optional.of(AuditLevel.ALL), WhenFull.DROP);
                EnforcedServer enforced = new EnforcedServer(EnforcedServer.leading(TestServer.start(audit)));
                GrpcClient grpc = new GrpcClient(enforced.server().port())) {
            enforced.server().post("/v3/maintenance/snapshot", "", enforced.root());
            awaitLine("\"user\":\"ann\"", route, "\"objects\":[\"manage cluster\"],\"status\":200");
            enforced.server().post("/v3/maintenance/snapshot", "");
            awaitLine("\"user\":\"\"", route, "\"status\":400");
            enforced.server().post("/v3/maintenance/snapshot", "{}", enforced.user("json", "read key *"));
            awaitLine("\"user\":\"json\"", route, "\"objects\":[\"manage cluster\"],\"status\":403");
            grpc.callAs(rpc, EnforcedServer.bare(enforced.user("grpc", "read key *")))
                    .finish()
                    .end();
            awaitLine("\"user\":\"grpc\"", route, "\"objects\":[\"manage cluster\"],\"status\":403");
        }
    }

    @Test
    void whoAsksForALogGetsOneWithoutRightsAndMayHaveWhatCannotBeWrittenDownRefused() throws IOException {
        Files.writeString(directory.resolve("audit"), "in the way");
        try (AuditWriter audit = writer(Optional.of(AuditLevel.ALL), WhenFull.REFUSE);
                TestServer server = TestServer.start(audit)) {
            HttpReply refused = server.put("/v1/kv/a", "1");
            assertEquals(503, refused.status());
            assertTrue(refused.body().contains("audit-log-full"), refused.body());
            assertTrue(refused.body().contains("\"outcome\":\"not-applied\""), refused.body());
            assertEquals(0, server.revision());

            Files.delete(directory.resolve("audit"));
            await().until(() -> server.put("/v1/kv/a", "1").status() == 201);
            String written = log();
            assertTrue(written.contains("\"objects\":[\"write key a\"],\"status\":201,\"revision\":1"), written);
            server.get("/v1/kv/a");
            server.get("/livez");
            server.post("/v3/kv/put", "{\"key\":\"Yg==\",\"value\":\"MQ==\"}");
        }
        String log = log();
        assertTrue(log.contains("\"objects\":[\"write key a\"],\"status\":503"), log);
        assertTrue(log.contains("\"objects\":[\"read key a\"],\"status\":200"), log);
        assertTrue(log.contains("\"route\":\"/etcdserverpb.KV/Put\",\"objects\":[\"write key b\"]"), log);
        assertFalse(log.contains("/livez"), log);
    }

    @Test
    void aCommentIsKeptEvenWithoutAccessControl() {
        try (AuditWriter audit = writer(Optional.empty(), WhenFull.DROP);
                TestServer server = TestServer.start(audit)) {
            assertEquals(
                    201,
                    server.put("/v1/config-schemas/db/", "{}", "Parley-Comment: a+b%20%C3%BC%0A")
                            .status());
            awaitLine("/v1/config-schemas/", "\"comment\":\"a+b ü\\n\"");
            for (String malformed : List.of("50%", "%FF", "%zz", "x".repeat(1_001))) {
                assertEquals(
                        400,
                        server.put("/v1/kv/a", "1", "Parley-Comment: " + malformed)
                                .status());
            }
        }
    }
}
