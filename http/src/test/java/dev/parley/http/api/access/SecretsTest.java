package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who can read layers and open their secrets, and where the text of a secret must never appear. */
class SecretsTest {
    private static final String SECRET = "planted-db-password";
    private static final String PATH = "/v1/config/orders/prod/db/password";
    private static final String OPEN_PROD = "GET /v1/config-apps/orders?profiles=prod&secrets=open";

    /** Seals the secret for {@code orders/prod/} and stores it there. @return the stored JSON */
    private static String store(TestServer server, String... headers) {
        HttpReply sealing =
                server.post("/v1/config-seals", "{\"layer\":\"orders/prod/\",\"value\":\"" + SECRET + "\"}", headers);
        String json = sealing.json().path("sealed").toString();
        assertEquals(201, server.put(PATH, json, headers).status(), sealing::toString);
        return json;
    }

    private static void assertRefused(int status, HttpReply reply) {
        assertEquals(status, reply.status(), reply::toString);
        assertFalse(reply.body().contains(SECRET), reply::toString);
    }

    @Test
    void aUserWithoutConfigPermissionsIsPointedToTheLayerOfTheApplication() {
        try (var enforced = new EnforcedServer()) {
            String user = enforced.user("keys", "read key orders/*");
            for (String request : List.of(OPEN_PROD, "GET /spring/orders/prod", "GET /spring/orders,shop/prod/main")) {
                HttpReply refused = enforced.send(request, user);
                assertRefused(403, refused);
                assertEquals(
                        "read config orders/_base/*",
                        refused.json().path("missing").asText(),
                        request);
            }
        }
    }

    @Test
    void aForbiddenLayerIsRefusedUnlessItIsEmpty() {
        try (var enforced = new EnforcedServer()) {
            enforced.done("PUT /v1/config/orders/prod/pool 1");
            String reader = enforced.user("reader", "read config orders/prod/*");
            for (String request :
                    List.of("GET /v1/config-apps/orders?profiles=prod,cloud", "GET /spring/orders/prod,cloud")) {
                assertEquals(200, enforced.send(request, reader).status());
                enforced.done("PUT /v1/config/application/cloud/region 1");
                assertEquals(403, enforced.send(request, reader).status());
                enforced.done("DELETE /v1/config/application/cloud/region");
            }
        }
    }

    @Test
    void openingNeedsThePermissionForTheSecretsOfThatLayer() {
        try (var enforced = new EnforcedServer()) {
            String stored = store(enforced.server(), enforced.root());
            String reader = enforced.user("reader", "read config *");
            assertEquals(
                    "{\"db.password\":" + stored + "}",
                    enforced.send("GET /v1/config-apps/orders?profiles=prod", reader)
                            .body());
            assertRefused(403, enforced.send(OPEN_PROD, reader));
            assertRefused(403, enforced.send("GET /spring/orders/prod", reader));

            String prod = enforced.user("prod", "read config orders/prod/*", "read secret orders/prod/*");
            HttpReply opened = enforced.send(OPEN_PROD, prod);
            assertEquals("{\"db.password\":\"" + SECRET + "\"}", opened.body());
            assertEquals(Optional.of("no-store"), opened.header("Cache-Control"));
            String springToken = "X-Config-Token: " + EnforcedServer.bare(prod);
            assertTrue(
                    enforced.send("GET /spring/orders/prod", springToken).body().contains(SECRET));
            assertRefused(401, enforced.send("GET /spring/orders/prod", springToken + "0"));
            assertEquals(stored, enforced.send("GET " + PATH, prod).body());
        }
    }

    @Test
    void aSecretCannotBeCopiedIntoAnotherLayerToOpenItThere() {
        try (var enforced = new EnforcedServer()) {
            String stored = store(enforced.server(), enforced.root());
            String dev = enforced.user("dev", "read config *", "write config orders/dev/*", "read secret orders/dev/*");
            assertRefused(403, enforced.send(OPEN_PROD, dev));
            assertRefused(422, enforced.send("PUT /v1/config/orders/dev/stolen " + stored, dev));
            assertRefused(422, enforced.send("PUT /v1/config/orders/dev/stolen {\"in\":[" + stored + "]}", dev));
        }
    }

    @Test
    void schemasCheckTheOpenedValueWithoutQuotingIt() {
        try (TestServer server = EnforcedServer.leading(TestServer.start())) {
            server.put("/v1/config-schemas/orders/prod/db/password", "{\"pattern\":\"^planted\"}");
            String stored = store(server);
            // The library's own message for this rule quotes the value.
            server.put("/v1/config-schemas/orders/prod/other", "{\"not\":{\"type\":\"string\"}}");
            HttpReply rejected = server.put("/v1/config/orders/prod/other", stored);
            assertRefused(422, rejected);
            assertTrue(rejected.body().contains("rule not"), rejected::toString);
            assertRefused(
                    400,
                    server.post(
                            "/v1/config-seals",
                            "{\"layer\":\"orders/prod/\",\"value\":" + SECRET.replace('-', '_') + "}"));
            assertFalse(server.post("/v1/config-seals", "{\"value\":planted}")
                    .body()
                    .contains("planted"));
        }
    }

    @Test
    void validationConfirmsAGuessOnlyToThoseWhoMayOpenTheSecret() {
        try (var enforced = new EnforcedServer()) {
            String stored = store(enforced.server(), enforced.root());
            enforced.done("PUT /v1/config-schemas/orders/prod/list {\"uniqueItems\":true}");
            String pipeline = enforced.user(
                    "pipeline", "read config *", "write config *", "manage config *", "read secret orders/dev/*");
            String owner = enforced.user(
                    "owner", "read config *", "write config *", "manage config *", "read secret orders/prod/*");
            String guess = "[" + stored + ",\"" + SECRET + "\"]";
            String changes = "{\"changes\":[{\"path\":\"orders/prod/list\",\"value\":" + guess + "}]";
            String stages = ",\"stages\":[{\"percent\":50,\"for\":\"1h\"}]}";
            for (String request : List.of(
                    "POST /v1/config-releases?dry_run=true " + changes + "}",
                    "POST /v1/config-rollouts?dry_run=true " + changes + stages,
                    "POST /v1/config-rollouts " + changes.replace("/list", "/list2") + stages,
                    "POST /v1/config-releases " + changes + "}",
                    "PUT /v1/config/orders/prod/list3 " + guess,
                    "PUT /v1/config-schemas/orders/prod/db/ {\"pattern\":\"^wrong\"}")) {
                assertRefused(request.contains("schemas") ? 409 : 422, enforced.send(request, owner));
                HttpReply accepted = enforced.send(request, pipeline);
                assertEquals(2, accepted.status() / 100, accepted::toString);
            }
        }
    }

    @Test
    void schemasStillCheckEverythingAroundASecretThatStaysSealed() {
        try (var enforced = new EnforcedServer()) {
            String stored = store(enforced.server(), enforced.root());
            enforced.done("PUT /v1/config-schemas/orders/prod/mail " + """
                    {"required":["password"],"properties":{"port":{"type":"integer"},"mode":{"enum":["tls"]},\
                    "password":{"oneOf":[{"type":"null"},{"type":"string","maxLength":30}]}}}""");
            String pipeline = enforced.user("pipeline", "write config *");
            String put = "PUT /v1/config/orders/prod/mail ";
            for (String invalid : List.of(
                    "{'other':S}", "{'password':[S]}", "{'password':S,'port':S}", "{'password':S,'mode':'x'}")) {
                assertRefused(
                        422, enforced.send(put + invalid.replace('\'', '"').replace("S", stored), pipeline));
            }
            assertEquals(
                    201,
                    enforced.send(put + "{\"password\":" + stored + "}", pipeline)
                            .status());
        }
    }

    @Test
    void aNodeWithoutTheKeyGivesNoPartialResponse() {
        try (TestServer server = EnforcedServer.leading(TestServer.start());
                TestServer keyless = TestServer.start(server.node().replica(), SealingKeys.NONE)) {
            store(server);
            server.put("/v1/config/orders/prod/pool", "1");
            assertEquals("key-missing", keyless.get("/spring/orders/prod").problem());
            assertEquals(
                    "key-missing",
                    keyless.post("/v1/config-seals", "{\"layer\":\"orders/prod/\",\"value\":\"x\"}")
                            .problem());
            assertEquals(
                    200, keyless.get("/v1/config-apps/orders?profiles=prod").status());
        }
    }

    @Test
    void openingIsAuditedEvenWhileRightsAreOff(@TempDir Path directory) throws IOException {
        try (AuditWriter audit =
                        AuditWriter.open(directory, "n1", Optional.empty(), WhenFull.DROP, () -> "file", () -> 0);
                TestServer server = EnforcedServer.leading(TestServer.start(audit))) {
            store(server);
            server.get("/v1/config-apps/orders?profiles=prod");
            assertTrue(server.get("/spring/orders/prod").body().contains(SECRET));
            Path log = directory.resolve("audit.log");
            await().until(() -> Files.exists(log) && Files.readString(log).contains("read secret orders/prod/*"));
            assertFalse(Files.readString(log).contains("/v1/config-apps"));
            assertFalse(Files.readString(log).contains(SECRET));
        }
    }
}
