package dev.parley.http.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.fixture.CannedNode;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Stages;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The commands for layers and secrets, run in this process against one node. */
final class ConfigCommandsTest {
    private final TestServer server = TestServer.start();
    private int port = server.port();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeEach
    void writeLayers() {
        server.node().useNewestFormat();
        printed("config set application/_base/log/level --string info");
        printed("config set orders/_base/db/pool 10");
        printed("config set orders/prod/db/pool 20");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String line, byte[] input) {
        out.reset();
        err.reset();
        var terminal = Terminal.of(
                new ByteArrayInputStream(input),
                StreamKind.OTHER,
                new StandardOutput(out, StreamKind.OTHER),
                err,
                Map.of("PARLEY_ENDPOINT", "http://127.0.0.1:" + port));
        return Main.run(List.of(line.split(" ", -1)), terminal);
    }

    private String printed(String line, byte[] input) {
        assertEquals(ExitCode.OK, run(line, input), this::errors);
        return out.toString(StandardCharsets.UTF_8);
    }

    private String printed(String line) {
        return printed(line, new byte[0]);
    }

    private String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    private String opened(String name) {
        return server.get("/v1/config-apps/orders?profiles=prod&secrets=open")
                .json()
                .path(name)
                .asString("");
    }

    @Test
    void explainNamesTheSourceOfEachValue() {
        printed("config set orders/prod/db/password --secret", "hunter2\n".getBytes(StandardCharsets.UTF_8));
        assertTrue(errors().contains("does not enforce access control"), this::errors);
        assertEquals("""
            db.password  (sealed)  orders/prod/db/password
            db.pool      20        orders/prod/db/pool, hides orders/_base/db/pool
            log.level    "info"    application/_base/log/level
            """, printed("config explain orders --env prod"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aSecretSavedOnWindowsLosesOnlyItsMarkAndOneLineEnd(String charset) {
        String text = printed("config seal orders/prod", "\uFEFF größe\r\n\r\n".getBytes(Charset.forName(charset)))
                .strip();
        printed("config set orders/prod/password --string " + text);
        assertEquals(" größe\r\n", opened("password"));
    }

    @Test
    void aKeyKeepsItsLastLineEndAlsoWhenItIsSealedAgain() {
        String key = "BEGIN\nabc\nEND\n";
        String set = "config set orders/prod/key --secret";
        String first = printed(set, key.getBytes(StandardCharsets.UTF_8)).strip();
        printed(set, printed("config get orders/prod/key").getBytes(StandardCharsets.UTF_8));
        assertEquals(key, opened("key"));
        printed("config rollback orders/ " + first);
        assertTrue(errors().contains("the secret of revision " + first + " returns in orders/prod/key"), this::errors);
    }

    @Test
    void plainTextReplacesASecretOnlyWithUnseal() {
        String plain = printed("config set orders/prod/pin 1").strip();
        for (String line : List.of(
                "config set orders/prod/pin 2",
                "config rollback orders/ " + plain,
                "config rollout start orders/prod/pin 3 --stage 50%:1h")) {
            printed("config set orders/prod/pin --secret", new byte[] {'x'});
            assertNotEquals(ExitCode.OK, run(line, new byte[0]));
            assertTrue(errors().contains("--unseal"), this::errors);
            printed(line + " --unseal");
        }
    }

    @Test
    void aRolloutWarnsOfItsUntriedTargetsButNotOfPlainPaths() {
        String id = printed("config rollout start orders/prod/db/pool 30 --stage 1,zone=a:1h --stage 2:1h");
        assertTrue(id.matches("[0-9]+\n"), id);
        assertEquals("warning: untried targets, for which no instance can try the change: orders/prod\n", errors());
        assertTrue(printed("config rollout show " + id.strip()).contains("\n  target orders/prod  untried"));
        var stages = server.get("/v1/config-rollouts/" + id.strip()).json().path("stages");
        assertEquals("1,zone=a:1h 2:1h", Stages.text(stages));
        assertEquals(1, stages.at("/0/instances").asInt());

        printed("config rollout start pool 30 --stage 1:1h");
        assertEquals("", errors());
    }

    @Test
    void anUnknownInstanceMayRunAnOldConfiguration() throws IOException {
        String instances = "{\"items\":[{\"client\":\"web-1\",\"state\":\"unknown\"}]}";
        try (var node = new CannedNode(Map.of("/v1/config-instances/orders", instances))) {
            CommandRun list = node.run("config instances orders");
            assertTrue(list.output().endsWith("  unknown\n"), list::outputSoFar);
            assertTrue(list.errors().contains("may still run an old configuration"), list::errors);
        }
    }

    /** Runs commands against the same data on a node with another key file. */
    private void withKeys(List<String> keys, Consumer<TestServer> commands) {
        try (TestServer node = TestServer.start(server.node().replica(), SealingKeys.parse(keys))) {
            port = node.port();
            commands.accept(node);
        }
    }

    @Test
    void aRemovedKeyIsReportedUntilTheSecretsAreResealed() {
        String oldKey = "1".repeat(64);
        String newKey = "2".repeat(64);
        String oldId = SealingKeys.parse(List.of(oldKey)).ids().getFirst();
        withKeys(List.of(oldKey), node -> printed("config set orders/prod/pin --secret", new byte[] {'x'}));
        withKeys(List.of(newKey), node -> {
            assertEquals(
                    oldId,
                    node.get("/v1/health").json().at("/secrets/missing_keys/0").asString());
            assertEquals(ExitCode.FAILED, run("doctor", new byte[0]));
            assertTrue(out.toString(StandardCharsets.UTF_8).contains("lacks the key " + oldId), out::toString);
            assertTrue(printed("config secrets").contains("unopenable"));
        });
        withKeys(List.of(newKey, oldKey), node -> {
            assertEquals("orders/prod/pin  " + oldId + "  old-key\n", printed("config secrets"));
            assertEquals(
                    201,
                    node.put("/v1/config/orders/prod/PIN?unseal=true&allow=other-spelling", "1")
                            .status());
            assertEquals(ExitCode.FAILED, run("config secrets --reseal", new byte[0]));
            printed("config delete orders/prod/PIN");
            assertTrue(printed("config secrets --reseal").endsWith("  current\n"));
        });
        withKeys(List.of(newKey), node -> {
            assertEquals(
                    "0", node.get("/v1/health").json().at("/secrets/unopenable").asString());
            assertEquals(
                    "x", node.get("/spring/orders-prod.json").json().path("pin").asString());
        });
    }

    @Test
    void unusableSecretsAreRefusedBeforeAnythingIsSent() {
        long revision = server.revision();
        byte[] fine = {'x'};
        assertEquals(ExitCode.USAGE, run("config set orders/prod/a --secret visible", fine));
        assertEquals(ExitCode.USAGE, run("config set orders/a --secret", fine));
        assertEquals(ExitCode.USAGE, run("config set orders/prod/a --secret", new byte[] {'\n'}));
        assertEquals(ExitCode.USAGE, run("config set orders/prod/a --secret", new byte[] {'g', (byte) 0xF6, 'x'}));
        assertEquals(
                ExitCode.USAGE,
                run("config seal orders/prod/", "x".repeat((64 << 10) + 1).getBytes(StandardCharsets.UTF_8)));
        assertEquals(revision, server.revision());
    }

    @Test
    void getExportsAnApplicationOrARelativePrefix() {
        assertEquals("DB_POOL='20'\nLOG_LEVEL='info'\n", printed("config get --service orders --env prod --as env"));
        assertEquals("db.pool=10\n", printed("config get orders/_base/ --relative --as properties"));
        assertEquals(ExitCode.USAGE, run("config get --env prod --as env", new byte[0]));
    }

    @Test
    void diffComparesPrefixesAndProfiles() {
        printed("config set orders/prod/tls true");
        assertEquals("""
            {"path":"db/pool","type":"changed","from":10,"to":20}
            {"path":"tls","type":"added","to":true}
            """, printed("config diff orders/_base/ orders/prod/"));
        assertEquals("""
            {"path":"db.pool","type":"changed","from":20,"to":10}
            {"path":"tls","type":"removed","from":true}
            """, printed("config diff --service orders prod dev"));
        assertEquals(ExitCode.USAGE, run("config diff 1 orders/prod/", new byte[0]));
    }

    @Test
    void deleteRemovesAFolderOnlyWhenAskedTo() {
        assertEquals("0\n", printed("config delete orders/"));
        assertTrue(
                errors().contains("the entries below it (2), run: parley config delete --prefix orders/"),
                this::errors);
        assertEquals(ExitCode.USAGE, run("config delete --prefix ", new byte[0]));
        assertEquals("2\n", printed("config delete --prefix orders/"));
        assertEquals("application/_base/log/level\n", printed("config list"));
    }

    @Test
    void anApplicationWithAProfileCanOnlyReadItsLayersAndQueueForRestarts(@TempDir Path directory) {
        printed("service new orders --env prod --out " + directory.resolve("prod"));
        printed("service new orders --env dev --out " + directory.resolve("dev"));
        Set<String> expected =
                new TreeSet<>(Set.of("read lock restarts.orders.prod", "write lock restarts.orders.prod"));
        for (String profile : List.of("_base", "prod", "default")) {
            for (String layer : List.of("application/" + profile, "orders/" + profile)) {
                expected.addAll(List.of("read config " + layer + "/*", "read secret " + layer + "/*"));
            }
        }
        JsonNode permissions =
                server.get("/v1/access/roles/app-orders.prod").json().path("permissions");
        assertEquals(expected, permissions.valueStream().map(JsonNode::asString).collect(Collectors.toSet()));
    }
}
