package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.audit.AuditWriter.WhenFull;
import dev.parley.http.server.FixedReplica;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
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
                        refused.json().path("missing").asString(),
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
    void openingOneSecretOrSealingItForAnotherLayerNeedsReadSecretOnItsLayer() {
        try (var enforced = new EnforcedServer()) {
            String copy = "POST /v1/config-seals {\"from\":\"orders/prod/\",\"layer\":\"orders/dev/\",\"sealed\":"
                    + store(enforced.server(), enforced.root()) + "}";
            String dev = enforced.user("dev", "read config *", "write config *", "read secret orders/dev/*");
            String lead = enforced.user("lead", "write config orders/dev/*", "read secret orders/prod/*");

            assertRefused(403, enforced.send("GET /v1/config-secrets/orders/prod/db/password", dev));
            assertRefused(403, enforced.send(copy, dev));
            assertRefused(400, enforced.send(copy.replace("orders/prod/", "orders/dev/"), dev));

            enforced.done("PUT /v1/config/orders/dev/copy "
                    + enforced.send(copy, lead).json().required("sealed"));
            HttpReply opened = enforced.send("GET /v1/config-secrets/orders/dev/copy", dev);
            assertEquals(SECRET, opened.json().asString(""));
            assertEquals(Optional.of("no-store"), opened.header("Cache-Control"));
        }
    }

    @Test
    void aListOrAWatchCanOmitThePathsThatTheUserMayNotRead() {
        try (var enforced = new EnforcedServer()) {
            store(enforced.server(), enforced.root());
            enforced.done(
                    "POST /v1/config-releases {\"changes\":[{\"path\":\"orders/dev/a\",\"value\":1},{\"path\":\"orders/prod/a\",\"value\":2}]}");
            String dev = enforced.user("dev", "read config orders/dev/*");
            String watch = "GET /v1/config-watch?prefix=&from=1&wait=30s";

            assertRefused(403, enforced.send(watch, dev));
            assertRefused(400, enforced.send(watch + "&readable=true&client=a", dev));
            assertEquals(
                    List.of("orders/dev/a"),
                    enforced.server()
                            .get(watch.substring("GET ".length()) + "&readable=true", dev, "Accept: application/json")
                            .json()
                            .findValuesAsString("path"));
            assertEquals(
                    "[]",
                    enforced.send("GET /v1/config-secrets?readable=true", dev)
                            .json()
                            .path("items")
                            .toString());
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
            String stored = store(server);
            server.get("/v1/config-apps/orders?profiles=prod");
            assertTrue(server.get("/spring/orders/prod").body().contains(SECRET));
            Path log = directory.resolve("audit.log");
            await().until(() -> Files.exists(log) && Files.readString(log).contains("read secret orders/prod/*"));
            server.post(
                    "/v1/config-seals",
                    "{\"from\":\"orders/prod/\",\"layer\":\"shop/prod/\",\"sealed\":" + stored + "}");
            await().until(() -> Files.readAllLines(log).stream()
                    .anyMatch(line ->
                            line.contains("write config shop/prod/*") && line.contains("read secret orders/prod/*")));
            server.get("/v1/config-secrets/orders/prod/db/password");
            await().until(() -> Files.readString(log).contains("/v1/config-secrets/"));
            assertFalse(Files.readString(log).contains("/v1/config-apps"));
            assertFalse(Files.readString(log).contains(SECRET));
        }
    }

    @Test
    void aPointerOpensOneSecretOfAnObjectAndTheAuditLogNamesIt(@TempDir Path directory) throws IOException {
        try (AuditWriter audit =
                        AuditWriter.open(directory, "n1", Optional.empty(), WhenFull.DROP, () -> "file", () -> 0);
                var enforced = new EnforcedServer(EnforcedServer.leading(TestServer.start(audit)))) {
            String text = store(enforced.server(), enforced.root());
            enforced.done("PUT /v1/config/orders/prod/users {\"a/b\":[" + text + "],\"other\":" + text + "}");
            String lead = enforced.user("lead", "read config *", "read secret orders/prod/*");
            String dev = enforced.user("dev", "read config *");
            String open = "GET /v1/config-secrets/orders/prod/users?pointer=";

            assertEquals(
                    '"' + SECRET + '"',
                    enforced.send(open + "/a~1b/0", lead).body().strip());
            assertRefused(403, enforced.send(open + "/other", dev));
            for (String absent : List.of("/a~1b/1", "/a~1b/99999999999999999999", "/other/", "/~")) {
                assertRefused(404, enforced.send(open + absent, lead));
            }
            for (String malformed : List.of("other", "/%00", "/x".repeat(600))) {
                assertRefused(400, enforced.send(open + malformed, lead));
            }

            Path log = directory.resolve("audit.log");
            for (List<String> parts : List.of(
                    List.of("\"user\":\"lead\"", "Showed the secret orders/prod/users/a~1b/0", "\"status\":200"),
                    List.of("\"user\":\"dev\"", "read secret orders/prod/users/other", "\"status\":403"))) {
                await().until(() -> Files.readAllLines(log).stream()
                        .anyMatch(line -> parts.stream().allMatch(line::contains)));
            }
            assertFalse(Files.readString(log).contains(SECRET));
        }
    }

    @Test
    void plainTextReplacesASecretOnlyIfTheRequestInsists() {
        try (TestServer server = EnforcedServer.leading(TestServer.start())) {
            long plain = server.put(PATH, "\"old\"", "Idempotency-Key: first").revision();
            server.delete(PATH);
            String stored = store(server);
            String changes = "{\"changes\":[{\"path\":\"orders/prod/db.password\",\"value\":\"new\"}]";
            for (HttpReply reply : List.of(
                    server.put(PATH, "\"new\""),
                    server.post("/v1/config-releases", changes + "}"),
                    server.post("/v1/config-releases?dry_run=true", changes + "}"),
                    server.post("/v1/config-rollouts", changes + ",\"stages\":[{\"percent\":50,\"for\":\"1h\"}]}"),
                    server.post("/v1/config-rollbacks", "{\"prefix\":\"orders/\",\"revision\":" + plain + "}"))) {
                assertEquals("would-unseal", reply.problem());
                assertEquals("would-unseal", reply.json().path("allow").asString());
            }
            assertEquals(
                    plain, server.put(PATH, "\"old\"", "Idempotency-Key: first").revision());
            assertEquals(stored, server.get(PATH).body());
            assertEquals(
                    "malformed-parameter",
                    server.put(PATH + "?allow=would-unseal,all", "\"new\"").problem());
            assertEquals(
                    200,
                    server.post("/v1/config-releases?dry_run=true&allow=would-unseal", changes + "}")
                            .status());
            assertEquals(200, server.put(PATH + "?unseal=true", "\"new\"").status());
        }
    }

    @Test
    void earlierPlainVersionsAreShownOnlyToThoseWhoMayOpenTheSecret() {
        try (var enforced = new EnforcedServer()) {
            String pipeline = enforced.user("pipeline", "read config *", "write config *");
            String owner = enforced.user("owner", "read config *", "read secret orders/prod/*");
            String entry = "/v1/config/orders/prod/db";
            String value = "{\"host\":\"db-1\",\"password\":\"" + SECRET + "\"}";
            long plain = enforced.done("PUT " + entry + "?allow=plain-password " + value)
                    .path("revision")
                    .asLong();
            String rollout = "/v1/config-rollouts/"
                    + enforced.done("POST /v1/config-rollouts {\"changes\":[{\"path\":\"orders/prod/db\",\"value\":"
                                    + value.replace("db-1", "db-2")
                                    + "}],\"stages\":[{\"percent\":100,\"for\":\"1h\"}]}")
                            .path("id")
                            .asString();
            enforced.done("POST " + rollout + ":abort");
            long deleted = enforced.send("DELETE " + entry, pipeline).revision();
            store(enforced.server(), pipeline);

            Consumer<String> assertWithheld = target -> {
                String shown = enforced.server()
                        .get(target, owner, "Accept: application/json")
                        .body();
                String withheld = enforced.server()
                        .get(target, pipeline, "Accept: application/json")
                        .body();
                assertTrue(shown.contains(SECRET), () -> target + ": " + shown);
                assertEquals(shown.replace(SECRET, SealedText.WITHHELD), withheld, target);
            };
            String application = "/v1/config-apps/orders?profiles=prod&revision=" + plain;
            List<String> archived = List.of(
                    entry + "?revision=" + plain,
                    "/v1/config?revision=" + plain,
                    "/v1/config?prefix=orders/&relative=true&as=env&revision=" + plain,
                    "/v1/config-history?prefix=orders/",
                    "/v1/config-diff?from=" + plain,
                    "/v1/config-diff?from=" + deleted + "&to=" + plain,
                    application,
                    rollout);
            archived.forEach(assertWithheld);
            assertWithheld.accept(application + "&client=web-1");
            assertWithheld.accept("/v1/config-watch?prefix=orders/&from=" + plain);
            assertWithheld.accept("/v1/config-watch?prefix=orders/&prev=true&from=" + deleted);
            assertRefused(403, enforced.send("GET " + application + "&secrets=open", pipeline));

            long newest = enforced.send("DELETE " + PATH, pipeline).revision();
            enforced.done("POST /v1/compact {\"revision\":" + newest + "}");
            archived.forEach(assertWithheld);
            assertRefused(
                    403,
                    enforced.send(
                            "POST /v1/config-rollbacks?unseal=true {\"prefix\":\"orders/\",\"revision\":" + plain + "}",
                            pipeline));
        }
    }

    @Test
    void aSealedTextIsNeitherEmbeddedNorSealedTwice() {
        try (TestServer server = EnforcedServer.leading(TestServer.start())) {
            String stored = store(server);
            String url = "\"postgres://shop:" + stored.replace("\"", "") + "@db\"";
            assertRefused(422, server.put("/v1/config/orders/prod/url", url));
            assertRefused(
                    400, server.post("/v1/config-seals", "{\"layer\":\"orders/prod/\",\"value\":" + stored + "}"));
            assertRefused(
                    400, server.post("/v1/config-seals", "{\"layer\":\"orders/dev/\",\"sealed\":" + stored + "}"));
        }
    }

    private static String basic(String user, String password) {
        return "Authorization: Basic "
                + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aTokenWorksAsAPasswordAndBesideTheLoginOfAFormerServer() {
        try (var enforced = new EnforcedServer()) {
            String token = EnforcedServer.bare(enforced.user("orders", "read config *"));
            enforced.done("PUT /v1/access/users/bob {\"roles\":[\"orders\"],\"password\":\"pw\"}");
            TestServer server = enforced.server();
            String target = "/spring/orders/prod";
            assertEquals(200, server.get(target, basic("any", token)).status());
            assertEquals(
                    200,
                    server.get(target, basic("former", "pw"), "X-Config-Token: " + token)
                            .status());
            assertEquals(
                    200,
                    server.get(target, basic("bob", "pw"), "X-Config-Token: vault")
                            .status());
            HttpReply wrong = server.get(target, basic("orders", token + "0"));
            assertRefused(401, wrong);
            assertTrue(wrong.body().contains("password"), wrong::body);
        }
    }

    @Test
    void theLogHasNoFastHashOfAPassword() {
        List<Bytes> fingerprints = new CopyOnWriteArrayList<>();
        var replica = new FixedReplica(
                submission -> {
                    fingerprints.add(submission.idempotency().orElseThrow().fingerprint());
                    return new Replica.Result.NotApplied(Replica.Refusal.NO_QUORUM);
                },
                new Replica.Reading.Ready(FixedView.ofPuts("k", 1, 0), 0));
        try (TestServer server = TestServer.start(replica, SealingKeys.NONE)) {
            BiFunction<String, String, Bytes> fingerprint = (key, password) -> {
                server.put(
                        "/v1/access/users/bob",
                        "{\"roles\":[],\"password\":\"" + password + "\"}",
                        "Idempotency-Key: " + key);
                return fingerprints.removeLast();
            };
            Bytes first = fingerprint.apply("a", SECRET);
            assertEquals(first, fingerprint.apply("a", SECRET));
            assertNotEquals(first, fingerprint.apply("a", "other"));
            // The key enters a fingerprint only as the salt of bcrypt.
            assertNotEquals(first, fingerprint.apply("b", SECRET));
        }
    }

    /** Bypasses the checks of the proposing node, as a release without these checks did. */
    private static void storeUnchecked(TestServer server, String path, String text) {
        var change = new ConfigChange(Key.of(path), Optional.of(Bytes.utf8("\"" + text + "\"")));
        var proposal = new ConfigCommand.Propose(
                List.of(change), new ConfigCommand.Propose.Quorum.All(), Command.Precondition.NONE, "", 60_000);
        server.node().replica().submit(Submission.of(proposal), Duration.ofMinutes(1));
    }

    @Test
    void embeddedAndTwiceSealedTextsOfAnEarlierReleaseAreReportedButStopNoApplication() {
        // This seed yields the key of every test server.
        var random = new SplittableRandom(1);
        SealingKeys keys = SealingKeys.parse(List.of(SealingKeys.newKey(random)));
        TestServer server = EnforcedServer.leading(TestServer.start());
        String sealed = keys.seal("orders/prod/", SECRET, random);
        storeUnchecked(server, "application/_base/url", "db:" + sealed);
        storeUnchecked(server, "orders/prod/twice", keys.seal("orders/prod/", sealed, random));
        try (var enforced = new EnforcedServer(server)) {
            store(enforced.server(), enforced.root());
            String orders = enforced.user("orders", "read config *", "read secret orders/prod/*");

            assertEquals(
                    "{\"db.password\":\"%s\",\"twice\":\"%s\",\"url\":\"db:%s\"}".formatted(SECRET, sealed, sealed),
                    enforced.send(OPEN_PROD, orders).body());
            assertEquals(200, enforced.send("GET /spring/orders/prod", orders).status());
            assertEquals(
                    2,
                    enforced.send("GET /v1/config-secrets", orders)
                            .json()
                            .findValues("problem")
                            .size());
        }
    }

    @Test
    void aSecretThatWasOpenedForOneUserStaysSealedForTheNext() {
        try (var enforced = new EnforcedServer()) {
            String stored = store(enforced.server(), enforced.root());
            String reader = enforced.user("reader", "read config *");

            for (String request : List.of(OPEN_PROD, "GET /spring/orders/prod")) {
                assertTrue(enforced.send(request, enforced.root()).body().contains(SECRET));
                assertRefused(403, enforced.send(request, reader));
                assertEquals(
                        "{\"db.password\":" + stored + "}",
                        enforced.send("GET /v1/config-apps/orders?profiles=prod", reader)
                                .body());
            }

            enforced.done("DELETE " + PATH);
            assertEquals("{}", enforced.send(OPEN_PROD, enforced.root()).body());
        }
    }
}
