package dev.parley.http.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.AppClient;
import dev.parley.client.ClientSettings;
import dev.parley.client.ConfigBinding;
import dev.parley.client.ParleyClient;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leadership;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Application bindings and the cache of the Java client against a real node. Each test has an application and a client name of its own. */
@Tag("slow")
class JavaAppClientTest {

    private static TestServer server;

    record Pool(int maxSize, Optional<Duration> timeout) {
        Pool {
            if (maxSize > 100) {
                throw new IllegalArgumentException("too many connections");
            }
        }
    }

    record Login(String password) {}

    @BeforeAll
    static void start() {
        SealingKeys keys = SealingKeys.parse(List.of(SealingKeys.newKey(new Random(1))));
        server = TestServer.start(new HttpConfig("127.0.0.1", 0, "n1", "test", "1", List.of()).withSealingKeys(keys));
        // Roll-outs and secrets need a high format level, which only a leader raises.
        until(() -> submit(new MemberCommand.ClaimLeadership("n1", new UUID(4, 4))) instanceof Outcome.Done);
        try (StateView view = server.node().replica().view().orElseThrow()) {
            long epoch = Leadership.in(view).orElseThrow().epoch();
            submit(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
            submit(new LeaderCommand.Tick(epoch, System.currentTimeMillis()));
        }
    }

    @AfterAll
    static void stop() {
        JavaClientTest.stop(server);
    }

    private static Outcome submit(Command command) {
        return ((Result.Decided) server.node().replica().submit(Submission.of(command), Duration.ofSeconds(30)))
                .outcome();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(condition);
    }

    private static ClientSettings settings(String name) {
        return ClientSettings.of("127.0.0.1:" + server.port()).withName(name);
    }

    private static AppClient app(String name) {
        return ParleyClient.of(settings(name)).app(name, "prod");
    }

    private static long put(String path, String json) {
        HttpReply reply =
                server.put("/v1/config/" + path + "?quorum=1&allow=other-spelling,spelled-type,list-element", json);
        assertTrue(reply.status() < 300, reply::toString);
        return reply.revision();
    }

    private static long putSecret(String layer, String entry, String secret) {
        HttpReply sealed =
                server.post("/v1/config-seals", "{\"layer\":\"" + layer + "\",\"value\":\"" + secret + "\"}");
        assertEquals(200, sealed.status(), sealed::toString);
        return put(layer + entry, sealed.json().get("sealed").toString());
    }

    private static Map<String, JsonNode> reports(String client) {
        Map<String, JsonNode> reports = new TreeMap<>();
        server.get("/v1/config-acks?client=" + client)
                .json()
                .get("items")
                .forEach(report -> reports.put(report.path("prefix").asString(), report));
        return reports;
    }

    /** Waits for a report on a revision from {@code since} on. The client is named after the layer's application. */
    private static JsonNode awaitReport(String layer, String status, long since) {
        String client = layer.substring(0, layer.indexOf('/'));
        until(() -> Optional.ofNullable(reports(client).get(layer))
                .filter(report -> report.get("status").asString().equals(status)
                        && report.get("revision").asLong() >= since)
                .isPresent());
        return reports(client).get(layer);
    }

    @Test
    void theLayersAreMergedAndOnlyThoseThatChangeAreReported() {
        put("merged/_base/db/max-size", "10");
        put("merged/_base/db/timeout", "\"PT30S\"");
        put("merged/dev/db/max-size", "1");
        long start = put("merged/prod/db.max-size", "\"20\"");
        List<Pool> applied = new CopyOnWriteArrayList<>();
        try (ConfigBinding<Pool> pool = app("merged").bind("db/", Pool.class, applied::add)) {
            Pool first = new Pool(20, Optional.of(Duration.ofSeconds(30)));
            assertEquals(first, pool.get());
            awaitReport("merged/_base/", "applied", start);
            JsonNode prod = awaitReport("merged/prod/", "applied", start);
            assertEquals(
                    List.of("merged/_base/", "merged/prod/"),
                    List.copyOf(reports("merged").keySet()));

            awaitReport("merged/_base/", "applied", put("merged/_base/db/max-size", "11"));
            assertEquals(List.of(first), applied, "a hidden value does not reach the program");
            JsonNode rejected = awaitReport("merged/_base/", "rejected", put("merged/_base/db/timeout", "30"));
            assertTrue(
                    rejected.get("reason").asString().startsWith("timeout: expected a duration"), rejected::toString);
            assertEquals(first, pool.get());
            awaitReport(
                    "merged/_base/",
                    "applied",
                    server.delete("/v1/config/merged/_base/db/timeout?quorum=1").revision());
            assertEquals(prod, reports("merged").get("merged/prod/"));

            awaitReport(
                    "merged/prod/",
                    "applied",
                    server.delete("/v1/config/merged/prod/db.max-size?quorum=1").revision());
            assertEquals(new Pool(11, Optional.empty()), pool.get());
        }
    }

    @Test
    void numbersArriveWithAllTheirDigits() {
        record Price(BigDecimal amount, String version) {}
        put("exact/prod/price", "{\"amount\":12345678901234567.890,\"version\":1.10}");
        Price expected = new Price(new BigDecimal("12345678901234567.890"), "1.10");
        try (var merged = app("exact").bind("price/", Price.class);
                var plain = ParleyClient.of(settings("exact")).bind("exact/prod/price", Price.class)) {
            assertEquals(List.of(expected, expected), List.of(merged.get(), plain.get()));
        }
    }

    @Test
    void aRejectionStopsOnlyTheRolloutOfItsLayer() {
        put("staged/_base/log/level", "\"info\"");
        long start = put("staged/prod/db/max-size", "20");
        try (var pool = ParleyClient.of(settings("staged").withLabel("zone", "a"))
                .app("staged", "prod")
                .bind("db/", Pool.class)) {
            awaitReport("staged/prod/", "applied", start);
            String good = rollOut("staged/_base/db/timeout", "\"1s\"");
            until(() ->
                    server.get(good).json().at("/reports/0/status").asString().equals("applied"));
            String bad = rollOut("staged/prod/db/max-size", "5000");
            until(() -> server.get(bad).json().get("state").asString().equals("stopped"));
            assertEquals(
                    "staged rejected it: too many connections",
                    server.get(bad).json().get("reason").asString());
            awaitReport("staged/prod/", "applied", Long.parseLong(bad.substring(bad.lastIndexOf('/') + 1)));
            assertEquals(20, pool.get().maxSize());
            assertEquals("running", server.get(good).json().get("state").asString());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusalSparesTheRolloutOfTheSameLayerThatRanWell(boolean byPath, @TempDir Path cache) {
        String name = "spared-" + byPath;
        put(name + "/prod/db/max-size", "20");
        try (var pool = bindCanary(name, byPath, cache)) {
            String good = rollOut(name + "/prod/db/timeout", "\"1s\"");
            awaitField(good, "/reports/0/status", "applied");
            String bad = rollOut(name + "/prod/db/max-size", "5000");
            awaitField(bad, "/state", "stopped");

            awaitReport(
                    name + "/prod/" + (byPath ? "db/" : ""), "applied", Long.parseLong(bad.replaceFirst(".*/", "")));
            assertEquals(new Pool(20, Optional.of(Duration.ofSeconds(1))), pool.get());
            assertEquals("running", server.get(good).json().get("state").asString());
        }
    }

    private static String rollOut(String path, String json) {
        HttpReply begun = server.post(
                "/v1/config-rollouts?quorum=1",
                "{\"changes\":[{\"path\":\"%s\",\"value\":%s}],\"stages\":[{\"labels\":\"zone=a\",\"for\":\"1h\"}]}"
                        .formatted(path, json));
        assertEquals(201, begun.status(), begun::toString);
        return begun.header("Location").orElseThrow();
    }

    @Test
    void oneBindingDoesNotOverwriteTheRejectionOfAnother() {
        put("two/prod/db/max-size", "20");
        put("two/prod/level", "\"info\"");
        put("two/x/marker", "1");
        ParleyClient parley = ParleyClient.of(settings("two"));
        try (var pool = parley.app("two", "prod").bind("db/", Pool.class)) {
            awaitReport("two/prod/", "rejected", put("two/prod/db/max-size", "5000"));
            // Reports are sent in the order of their layers, so the one on two/x/ follows the one on two/prod/.
            try (var level = parley.app("two", "prod", "x").bind("level", String.class)) {
                awaitReport("two/x/", "applied", 0);
                assertEquals(
                        "rejected",
                        reports("two").get("two/prod/").get("status").asString());
                until(() -> server.get("/v1/config-instances/two").body().contains("\"state\":\"rejected\""));
                awaitReport("two/prod/", "applied", put("two/prod/db/max-size", "30"));
                assertEquals(List.of(30, "info"), List.of(pool.get().maxSize(), level.get()));
            }
        }
    }

    @Test
    void aFirstValueThatFailsIsReportedBeforeBindThrows() {
        put("first/prod/db/timeout", "\"1s\"");
        var refused =
                assertThrows(IllegalArgumentException.class, () -> app("first").bind("db/", Pool.class));
        assertEquals("maxSize: no value is set", refused.getMessage());
        assertEquals(
                refused.getMessage(),
                reports("first").get("first/prod/").get("reason").asString());
    }

    @Test
    void secretsAreOpenedAndStayOutOfReasons() {
        putSecret("vault/prod/", "db/password", "Qx7-first");
        try (var login = app("vault").bind("db/", Login.class, next -> {
            if (!next.password().endsWith("first")) {
                throw new IllegalStateException(
                        "cannot log in with " + next.password().substring(0, 6).toUpperCase(Locale.ROOT));
            }
        })) {
            assertEquals("Qx7-first", login.get().password());
            JsonNode report =
                    awaitReport("vault/prod/", "rejected", putSecret("vault/prod/", "db/password", "Zk9-second"));
            assertFalse(report.toString().toLowerCase(Locale.ROOT).contains("zk9"), report::toString);
            assertTrue(report.get("reason").asString().contains("IllegalStateException"), report::toString);
        }
    }

    @Test
    void withAllNodesDownTheBindingsStartFromTheCacheAndCatchUpLater(@TempDir Path directory) throws IOException {
        Path cache = directory.resolve("cache");
        putSecret("cached/prod/", "db/password", "Wv3-cached");
        put("cached/plain/max-size", "20");
        ParleyClient before = ParleyClient.of(settings("cached").withCache(cache));
        before.app("cached", "prod").bind("db/", Login.class).close();
        before.bind("cached/plain/", Pool.class).close();
        assertEquals("rwx------", mode(cache));
        try (Stream<Path> files = Files.list(cache)) {
            assertEquals(
                    List.of("rw-------", "rw-------"),
                    files.map(JavaAppClientTest::mode).toList());
        }

        long changed = putSecret("cached/prod/", "db/password", "Wv3-newer");
        long grown = put("cached/plain/max-size", "30");
        try (NodeSwitch node = NodeSwitch.off(server.port())) {
            ParleyClient parley = ParleyClient.of(ClientSettings.of("127.0.0.1:" + node.port())
                    .withName("cached")
                    .withTimeout(Duration.ofSeconds(2))
                    .withCache(cache));
            try (var login = parley.app("cached", "prod").bind("db/", Login.class);
                    var pool = parley.bind("cached/plain/", Pool.class)) {
                assertEquals(
                        List.of("Wv3-cached", 20),
                        List.of(login.get().password(), pool.get().maxSize()));
                node.on();
                awaitReport("cached/prod/", "applied", changed);
                awaitReport("cached/plain/", "applied", grown);
                assertEquals(
                        List.of("Wv3-newer", 30),
                        List.of(login.get().password(), pool.get().maxSize()));
            }
        }
    }

    private static String mode(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    @Test
    void aStartWithABadValueUsesTheCacheAndRejectsOnlyTheChangedLayer(@TempDir Path cache) {
        put("fallback/_base/db/max-size", "20");
        AppClient earlier =
                ParleyClient.of(settings("earlier").withCache(cache)).app("fallback", "prod");
        earlier.bind("db/", Pool.class).close();
        long bad = put("fallback/prod/db/max-size", "5000");
        try (var pool = ParleyClient.of(settings("fallback").withCache(cache))
                .app("fallback", "prod")
                .bind("db/", Pool.class)) {
            assertEquals(20, pool.get().maxSize());
            awaitReport("fallback/prod/", "rejected", bad);
            awaitReport("fallback/_base/", "applied", bad);
            awaitReport("fallback/prod/", "applied", put("fallback/prod/db/max-size", "50"));
            assertEquals(50, pool.get().maxSize());
        }
    }

    @Test
    void closingABindingEndsItsLongPoll() {
        long start = put("closing/prod/db/max-size", "20");
        ConfigBinding<Pool> pool = app("closing").bind("db/", Pool.class);
        awaitReport("closing/prod/", "applied", start);
        Thread follower = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains("of closing"))
                .findFirst()
                .orElseThrow();
        pool.close();
        until(() -> !follower.isAlive());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCanaryThatRejectsItsFirstValueStartsWithTheStableOne(boolean byPath, @TempDir Path emptyCache) {
        String name = "newcomer-" + byPath;
        put(name + "/prod/db/max-size", "20");
        String rollout = rollOut(name + "/prod/db/max-size", "5000");

        try (var pool = bindCanary(name, byPath, emptyCache)) {
            assertEquals(20, pool.get().maxSize());
            awaitField(rollout, "/reason", name + " rejected it: too many connections");
        }
    }

    private static ConfigBinding<Pool> bindCanary(String name, boolean byPath, Path cache) {
        ParleyClient parley =
                ParleyClient.of(settings(name).withLabel("zone", "a").withCache(cache));
        return byPath
                ? parley.bind(name + "/prod/db/", Pool.class)
                : parley.app(name, "prod").bind("db/", Pool.class);
    }

    private static void awaitField(String rollout, String pointer, String value) {
        until(() -> server.get(rollout).json().at(pointer).asString("").equals(value));
    }

    private static boolean isCached(Path cache, int maxSize) throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            Path file = files.filter(path -> path.toString().endsWith(".json"))
                    .findFirst()
                    .orElseThrow();
            return Files.readString(file).contains("\"max-size\":" + maxSize);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("extended")
    void aHealthCheckRejectsLaterAndOnlyAFinishedValueIsCached(boolean byPath, @TempDir Path cache) throws IOException {
        String name = "late-" + byPath;
        put(name + "/prod/db/max-size", "20");
        var healthy = new AtomicBoolean(true);
        try (var pool = bindCanary(name, byPath, cache)
                .withHealthCheck(value -> healthy.get())
                .withHealthCheck(value -> true)) {
            assertFalse(pool.reject("there is no roll-out"));
            String first = rollOut(name + "/prod/db/max-size", "90");
            awaitField(first, "/reports/0/status", "applied");
            assertEquals(90, pool.get().maxSize());
            assertTrue(isCached(cache, 20));
            healthy.set(false);
            awaitField(first, "/reason", name + " rejected it: the health check failed");
            until(() -> pool.get().maxSize() == 20);

            healthy.set(true);
            String second = rollOut(name + "/prod/db/max-size", "90");
            awaitField(second, "/reports/0/status", "applied");
            server.post(second + ":finish", "");
            until(() -> isCached(cache, 90));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRejectingInstanceKeepsTheStableValueAcrossARestartWhileTheRolloutGoesOn(
            boolean byPath, @TempDir Path caches) {
        String name = "alone-" + byPath;
        put(name + "/prod/db/max-size", "20");
        String rollout = rollOutToleratingOneRejection(name, 90);
        bindCanary(name, byPath, caches.resolve("1")).close();
        awaitField(rollout, "/reports/0/status", "left");

        try (var pool = bindCanary(name, byPath, caches.resolve("2"))) {
            assertEquals(90, pool.get().maxSize());
            assertTrue(pool.reject("timeouts"));
            until(() -> pool.get().maxSize() == 20);
        }
        try (var pool = bindCanary(name, byPath, caches.resolve("3"))) {
            assertEquals(20, pool.get().maxSize());
            awaitField(rollout, "/reports/0/reason", "timeouts");
        }
    }

    @Test
    void aMapKeepsAValueBesideTheNamesBelowItFromAnotherLayer() {
        record Logging(Map<String, String> level) {}
        put("levels/_base/level", "{\"org\":\"warn\",\"com\":{\"db\":\"trace\"}}");
        put("levels/prod/level/org/shop", "\"debug\"");
        put("levels/prod/level/com", "\"info\"");
        try (var logging = app("levels").bind("", Logging.class)) {
            assertEquals(
                    Map.of("org", "warn", "org.shop", "debug", "com", "info", "com.db", "trace"),
                    logging.get().level());
        }
        assertEquals(
                "{\"level\":{\"com\":\"info\",\"org\":{\"shop\":\"debug\"}}}",
                server.get("/v1/config-apps/levels?profiles=prod&as=tree", "Parley-Client: levels")
                        .body());
    }

    @Test
    void aNullRemovesOnlyAnOptionalSectionOfAWeakerLayer() {
        record Logins(Login db, Optional<Login> mail, JsonNode proxy) {}
        put("nulls/_base/login", "{\"db\":{\"password\":\"a\"},\"mail\":{\"password\":\"b\"},\"proxy\":null}");
        put("nulls/prod/login", "{\"db\":null,\"mail\":null,\"proxy\":{\"password\":\"c\"}}");
        try (var logins = app("nulls").bind("login/", Logins.class)) {
            assertEquals(new Login("a"), logins.get().db());
            assertEquals(Optional.empty(), logins.get().mail());
            assertEquals("c", logins.get().proxy().path("password").asString());
        }
    }

    @Test
    void theStrongerLayerWinsAmongTheSpellingsOfAMemberButNotOfAMapKey() {
        record Database(Map<String, Pool> readPools, List<String> seedHosts) {}
        put("spelled/_base/db/read-pools", "{\"eu-1\":{\"max-size\":1,\"timeout\":\"PT1S\"}}");
        put("spelled/_base/db.seed-hosts[0]", "\"a\"");
        put("spelled/_base/db.seed-hosts[1]", "\"b\"");
        put("spelled/prod/db.readPools.eu-1.maxSize", "2");
        put("spelled/prod/db.readPools.eu1.maxSize", "3");
        put("spelled/prod/db/seedHosts", "[\"c\"]");
        Map<String, Pool> pools =
                Map.of("eu-1", new Pool(2, Optional.of(Duration.ofSeconds(1))), "eu1", new Pool(3, Optional.empty()));
        try (var database = app("spelled").bind("db/", Database.class)) {
            assertEquals(new Database(pools, List.of("c")), database.get());
            // No rule orders two spellings within one layer.
            awaitReport("spelled/prod/", "rejected", put("spelled/prod/db.readPools.eu1.max_size", "4"));
        }
    }

    /** The program refuses a size of 5000 at once, and rejects a size of 90 after it has accepted it. */
    @ParameterizedTest
    @CsvSource({"false, 90", "true, 90", "false, 5000", "true, 5000"})
    void aToleratedRejectionDoesNotStopAnotherRollout(boolean byPath, int maxSize, @TempDir Path cache) {
        String name = "tolerated-" + byPath + maxSize;
        put(name + "/prod/db/max-size", "20");
        String first;
        String second;
        try (var pool = bindCanary(name, byPath, cache)) {
            first = rollOutToleratingOneRejection(name, maxSize);
            if (maxSize == 90) {
                awaitField(first, "/reports/0/status", "applied");
                pool.reject("timeouts");
            }
            awaitField(first, "/reports/0/status", "rejected");
            second = rollOut(name + "/prod/db/timeout", "\"1s\"");
            awaitField(second, "/clients/read", "1");
            if (!byPath) { // only the revision of an application shows that the binding has handled the change
                long begun = server.get(second).json().at("/stages/0/revision").asLong();
                awaitReport(name + "/prod/", "applied", begun);
            }
        }
        try (var pool = bindCanary(name, byPath, cache)) {
            assertEquals(20, pool.get().maxSize());
            server.post(first + ":abort", "");

            until(() ->
                    server.get(second).json().at("/reports/0/status").asString().matches("applied|rejected"));
            assertEquals("running", server.get(second).json().get("state").asString());
            until(() -> pool.get().equals(new Pool(20, Optional.of(Duration.ofSeconds(1)))));
        }
    }

    private static String rollOutToleratingOneRejection(String application, int maxSize) {
        String plan = """
                {"changes":[{"path":"%s/prod/db/max-size","value":%d}],
                 "stages":[{"labels":"zone=a","for":"1h"}],"stop_when":{"rejected":2}}""".formatted(application, maxSize);
        return server.post("/v1/config-rollouts?quorum=1", plan)
                .header("Location")
                .orElseThrow();
    }
}
