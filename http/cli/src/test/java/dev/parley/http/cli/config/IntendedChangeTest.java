package dev.parley.http.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CannedNode;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Commands store what their user meant, or say what they did instead. */
@Tag("slow")
final class IntendedChangeTest {
    private static final String REFUSED = "--strict refuses";

    @TempDir
    Path directory;

    private ProtectedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
        admin("config unprotect --env prod");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String admin(String line) {
        return node.output("admin", line);
    }

    private String errors(String user, String line) {
        CommandRun run = node.run(user, line);
        run.output();
        return run.errors();
    }

    private String file(String name, String text) throws IOException {
        Path files = Files.createDirectories(directory.resolve("files"));
        Files.writeString(files.resolve(name), text);
        return files.toString();
    }

    private String stored(String layer) {
        return admin("config get --relative " + layer);
    }

    @Test
    void aSecretElementKeepsItsListAndStaysSealed() throws IOException {
        admin("config set orders/prod/sources [{\"url\":\"a\"},{\"url\":\"b\"}]");

        assertEquals("", errors("admin", "config set orders/prod/sources[0].password --secret"));
        assertEquals("", errors("dev", "config set orders/prod/sources[1].url --string c"));

        JsonNode sources = Endpoint.JSON.readTree(admin("config get orders/prod/sources"));
        assertEquals(List.of("a", "c"), sources.findValuesAsString("url"));
        assertTrue(sources.at("/0/password").asString().startsWith("parley-sealed:"), sources::toString);
        node.run("dev", "config set orders/prod/sources[0].password --string plain")
                .assertFails(ExitCode.FAILED, "would replace a secret");
    }

    @Test
    void concurrentChangesOfOneListAreAllKept() {
        admin("config set orders/prod/slots [0,0,0,0,0,0]");

        IntStream.range(0, 6)
                .mapToObj(i -> node.run("dev", "config set orders/prod/slots[" + i + "] 1"))
                .toList()
                .forEach(CommandRun::output);

        assertEquals("[1,1,1,1,1,1]", admin("config get orders/prod/slots"));
    }

    @Test
    void theRevisionOfAnElementIsThatOfItsList() {
        String revision = admin("config set orders/prod/slots [0,0]");

        admin("config set orders/prod/slots[0] 1 --if-revision " + revision);
        node.run("dev", "config set orders/prod/slots[1] 1 --if-revision " + revision)
                .assertFails(ExitCode.FAILED, "was last modified at revision");
        assertEquals("[1,0]", admin("config get orders/prod/slots"));
    }

    @Test
    void aUserWhoMayOnlyWriteStoresAnElementOnlyByInsisting() throws IOException {
        admin("config set orders/prod/slots [0,0]");
        node.addLimitedUser("writer", "write config orders/*");

        assertEquals("", errors("writer", "config set orders/prod/pool 30"));
        node.run("writer", "config set orders/prod/slots[1] 1").assertFails(ExitCode.FAILED, "--allow list-element");
        assertEquals("", errors("writer", "config set orders/prod/slots[1] 1 --allow list-element"));
        node.run("writer", "config set orders/prod/pool 40 --strict").assertFails(ExitCode.FAILED, "read config");
        node.run("writer", "config rollback orders/prod/ 2 --strict").assertFails(ExitCode.FAILED, "read config");
        assertEquals("{\"pool\":30,\"slots\":[0,0],\"slots[1]\":1}", stored("orders/prod/"));
    }

    @Test
    void anOlderNodeGetsAnUnreadableElementOnlyByInsisting() throws IOException {
        try (var old = new CannedNode(Map.of(
                "/v1/access", "{\"mode\":\"enforce\"}",
                "/v1/access/check", "{\"allowed\":false}",
                "/v1/config-plans", "{\"revision\":1,\"entries\":[],\"warnings\":[]}",
                "/v1/config/", "{\"revision\":2}"))) {
            old.run("config set a/b/hosts[1] 1").assertFails(ExitCode.FAILED, "--allow list-element");
            assertEquals(
                    "2\n",
                    old.run("config set a/b/hosts[1] 1 --allow list-element").output());
            assertEquals("2\n", old.run("config set a/b/pages[404] 1").output());
        }
    }

    @Test
    void textBecomesABooleanOnlyIfItIsNewAndOverridesOne() throws IOException {
        admin("config set shop/live/old \"false\"");
        file("application.yml", "shared: true\nword: true\n");
        file("shop.yml", "cart:\n  open: true\nold: true\nword: 'yes'\ncount: 1\ndebug: true\n");
        file("shop-live.env", "DEBUG=0\n");
        String files =
                file("shop-live.properties", "cart.open=Off\nshared=no\nold=false\nword=false\ncount=2\nown=true\n");

        admin("config apply " + files + " --env live");

        assertEquals(
                "{\"cart.open\":false,\"shared\":false,\"old\":\"false\",\"word\":\"false\",\"count\":\"2\",\"own\":\"true\",\"DEBUG\":false}",
                stored("shop/live/"));
        admin("config plan " + files + " --env live --exit-code");
    }

    @Test
    void anUnreadableLayerDoesNotDecideAType() throws IOException {
        admin("config set orders/_base/open true");
        node.addLimitedUser("team", "read config orders/prod/*", "write config orders/prod/*");

        node.output("team", "config apply " + file("a.properties", "open=false") + "/a.properties --to orders/prod/");

        assertEquals("\"false\"", admin("config get orders/prod/open"));
    }

    @Test
    void strictCommandsRefuseChangesWithWarnings() throws IOException {
        admin("config set orders/test/pool \"many\"");
        String files = file("orders-prod.yml", "pool: many\n") + " --env prod";
        String review = node.output("dev", "config set orders/prod/pool true --review");
        String before = stored("");

        Stream.of(
                        "set orders/prod/pool \"30s\"",
                        "set orders/prod/pool \"30s\" --review",
                        "rollout start orders/prod/pool true --stage 1:1m",
                        "promote orders pool --from test --to prod",
                        "promote orders pool --from test --to prod --plan",
                        "review approve " + review,
                        "plan " + files,
                        "apply " + files)
                .forEach(line ->
                        node.run("admin", "config " + line + " --strict").assertFails(ExitCode.FAILED, REFUSED));

        assertEquals(before, stored(""));
    }

    @Test
    void strictCommandsMakeOrdinaryChangesAndThoseWithNotices() throws IOException {
        admin("config set orders/_base/hosts [\"a\",\"b\"]");
        String files = file("orders-prod.properties", "pool=40\nhosts[0]=c\n") + " --env prod";

        admin("config set features/checkout true --strict");
        admin("config set orders/prod/pool 30 --strict --if-revision 4");
        admin("config plan " + files + " --strict");
        admin("config undo " + admin("config apply " + files + " --strict") + " --strict");
        admin("config rollback orders/prod/ 4 --strict");
        admin("config review approve " + node.output("dev", "config set orders/prod/pool 50 --review --strict")
                + " --strict");
        admin("config set orders/staging/pool 1 --strict");
        admin("config promote orders pool --from prod --to staging --strict");
        assertEquals("1", admin("config delete orders/prod/pool --strict"));
        assertEquals("0", admin("config delete orders/prod/pool --strict"));
        admin("service rename orders billing --strict");
        assertEquals("{\"pool\":50}", stored("billing/staging/"));
        assertEquals("1", admin("config delete --prefix billing/staging/ --strict"));
    }

    @Test
    void aStrictCommandRefusesWhatAnOlderNodeHasNotChecked() throws IOException {
        String plan = "{\"revision\":1,\"entries\":[],\"warnings\":[]}";
        try (var old = new CannedNode(Map.of("/v1/config-plans", plan, "/v1/config/", "{\"revision\":2}"))) {
            old.run("config set a/b/c 1 --strict").assertFails(ExitCode.UNAVAILABLE, "version 1.5 or newer");
            assertEquals("2\n", old.run("config set a/b/c 1").output());
        }
    }

    @Test
    void onlyATerminalShowsTheEffect() {
        admin("config set orders/_base/pool 5");
        admin("config set orders/prod/hosts [\"a\",\"b\"]");
        admin("config set orders/prod/password --string old-password --allow plain-password");

        assertEquals("orders (prod): pool 20 -> 30", lastLineAtTerminal("config set orders/prod/pool 30"));
        assertEquals("orders (prod): pool 30 -> 5", lastLineAtTerminal("config delete orders/prod/pool"));
        assertEquals(
                "orders (prod): hosts[1] \"b\" -> \"x\"", lastLineAtTerminal("config set orders/prod/hosts[1] \"x\""));
        assertFalse(
                lastLineAtTerminal("config set orders/prod/password --secret").contains("old-password"));
        assertEquals("", errors("dev", "config set orders/prod/pool 40"));
    }

    private String lastLineAtTerminal(String line) {
        CommandRun run = node.runAtTerminal("admin", line, "hunter2");
        run.output();
        return run.errors().lines().toList().getLast();
    }

    @Test
    void aReadWarnsOfAnEmptyNameAndRefusesAMistypedOne() {
        for (String read : List.of("get --service %s --env %s", "explain %s --env %s", "diff --service %s prod %s")) {
            assertEquals("", errors("dev", "config " + read.formatted("orders", "prod")));
            assertTrue(errors("dev", "config " + read.formatted("orders", "prod,ue"))
                    .contains("the environment ue"));
            node.run("dev", "config " + read.formatted("odrers", "prod"))
                    .assertFails(ExitCode.FAILED, "Did you mean orders?");
        }
    }
}
