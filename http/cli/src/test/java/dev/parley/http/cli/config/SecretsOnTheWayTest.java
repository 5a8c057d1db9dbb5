package dev.parley.http.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Passwords on their way into the configuration, and sealed texts on their way out. */
final class SecretsOnTheWayTest {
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
        return node.output("admin", "config " + line);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text) + " --env live";
    }

    private void assertNeverStored() {
        assertFalse(admin("history --json").contains("hunter"));
    }

    @Test
    void applySealsPasswordsOnRequestAndKeepsThoseThatHaveNotChanged() throws IOException {
        String files =
                file("shop-live.yml", "db: {pool: 1, password: hunter2}\nmail: [{user: ann, password: hunter3}]");
        for (String command : new String[] {"config plan ", "config apply "}) {
            CommandRun refused = node.run("admin", command + files);
            refused.assertFails(ExitCode.FAILED, "shop/live/db/password, shop/live/mail");
            refused.assertFails(ExitCode.FAILED, "--seal");
            refused.assertFails(ExitCode.FAILED, "--allow plain-password");
            assertFalse(
                    (refused.outputSoFar() + refused.errors()).matches("(?s).*(hunter|warning).*"), refused::errors);
        }
        assertEquals("", admin("list shop/"));

        admin("apply --seal " + files);
        String stored = admin("get shop/ --as flat");
        assertTrue(stored.contains("\"user\":\"ann\""), stored);
        assertEquals("hunter3", admin("get shop/live/mail --secret --pointer /0/password"));
        node.run("admin", "config apply " + files).assertFails(ExitCode.FAILED, "--seal");
        admin("apply --seal " + files);
        admin("apply --seal " + file("shop-live.properties", "db.password=hunter2"));
        assertEquals(stored, admin("get shop/ --as flat"));

        node.run("dev", "config apply --seal " + files).assertFails(ExitCode.OK, "read secret");
        assertNotEquals(stored, admin("get shop/ --as flat"));
        admin("apply --seal " + file("shop-live.properties", "db.password=hunter4"));
        assertEquals("hunter4", admin("get shop/live/db/password --secret"));
        assertNeverStored();
    }

    @Test
    void aTerminalIsOfferedTheSealing() throws IOException {
        for (String line : new String[] {
            "config apply " + file("shop-live.yml", "password: hunter2"),
            "config set shop/live/db {\"password\":\"hunter2\"}",
            "config rollout start shop/live/mail/password --string hunter2 --stage zone=a:1h"
        }) {
            node.runAtTerminal("admin", line, "\n").assertFails(ExitCode.FAILED, "--allow plain-password");
            node.runAtTerminal("admin", line, "y\n").assertFails(ExitCode.OK, "Seal");
        }
        node.run("admin", "config set shop/live/api-key --string hunter2").assertFails(ExitCode.FAILED, "--secret");
        assertEquals("hunter2", admin("get shop/live/password --secret"));
        assertEquals("{\"password\":\"hunter2\"}", admin("get shop/live/db --secret"));
        assertNeverStored();
    }

    @Test
    void anAcceptedPasswordKeepsApplyingAndComesBack() throws IOException {
        admin("apply --allow plain-password " + file("shop-live.yml", "pool: 1\npassword: hunter2"));
        node.runAtTerminal("admin", "config apply " + file("shop-live.yml", "pool: 2\npassword: hunter2"), "y\n")
                .output();
        assertEquals("\"hunter2\"", admin("get shop/live/password"));

        Path export = directory.resolve("export");
        admin("export --service shop " + export);
        admin("undo " + node.output("admin", "service delete shop"));
        node.output("admin", "service rename shop store");
        admin("apply " + export);
        assertEquals("\"hunter2\"", admin("get shop/live/password"));
    }

    @Test
    void variablesAreOpenedOrRefused() {
        admin("set shop/live/quoted --string it's$\\");
        assertEquals("QUOTED='it'\\''s$\\'", admin("get --service shop --env live --as env"));
        admin("set shop/live/db/password --secret");
        admin("set shop/live/keys [\"" + admin("seal shop/live/") + "\"]");

        for (String source : new String[] {"--service shop --env live", "shop/live --relative", "shop/"}) {
            CommandRun refused = node.run("admin", "config get --as env " + source);
            refused.assertFails(ExitCode.FAILED, "DB_PASSWORD");
            refused.assertFails(ExitCode.FAILED, "--open-secrets");
            assertEquals("", refused.outputSoFar());
            node.run("dev", "config get --as env --open-secrets " + source).assertFails(ExitCode.FAILED, "read secret");
        }
        String variables = "DB_PASSWORD='hunter2'\nKEYS_0='hunter2'\nQUOTED='it'\\''s$\\'";
        assertEquals(variables, admin("get --as env --open-secrets --service shop --env live"));
        assertEquals(variables, admin("get --as env --secret shop/live --relative"));
        assertEquals("SHOP_LIVE_KEYS='[\"hunter2\"]'", admin("get --as env --open-secrets shop/live/keys"));
        assertTrue(admin("get --as properties shop/").contains("parley-sealed:"));
    }

    @Test
    void aWatchInsideAnObjectIsRefused() {
        admin("set db {\"pool\":1}");
        node.run("admin", "config watch db/pool").assertFails(ExitCode.FAILED, "Watch db instead");
    }
}
