package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What pipelines rely on: few permissions, and the fields of piped output. */
final class ScriptedCommandsTest {
    @TempDir
    Path directory;

    private ProtectedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String admin(String line) {
        return node.output("admin", line);
    }

    @Test
    void aNewApplicationLacksOnlyTheRestartLockThatTheCallerCannotGrant() throws IOException {
        node.addLimitedUser("pipeline", "manage access *", "read access *", "read config *", "read secret *");

        node.run("pipeline", "service new orders --env prod --out " + directory.resolve("orders"))
                .assertFails(ExitCode.OK, "you cannot grant \"read lock restarts.orders.prod\"");
        assertEquals("20", node.output("orders", "config get orders/prod/pool"));

        node.run("pipeline", "service new billing --out " + directory.resolve("billing"))
                .assertFails(ExitCode.FAILED, "403");
        assertFalse(admin("role list").contains("billing"));
    }

    @Test
    void theOldValueIsTheLastFieldOfAHistoryLine() {
        admin("config set a/b 20");
        admin("config set a/b 21 --comment more");

        String line = admin("config history a/b --limit 1");

        assertTrue(line.endsWith("  a/b = 21  by admin  more  (was 20)"), line);
    }

    @Test
    void aHookIsListedWithTheFieldsOfASecret() throws IOException {
        JsonNode hook = node.server()
                .put(
                        "/v1/hooks/chat",
                        "{\"event\":\"node_left\",\"url\":\"http://127.0.0.1:"
                                + node.server().port() + "/livez\"}",
                        node.header("admin"))
                .json();

        JsonNode row = new ObjectMapper().readTree(admin("config secrets --json"));

        assertEquals(hook.required("revision"), row.findPath("mod_revision"));
        assertEquals("false", row.findPath("staged").toString());
    }
}
