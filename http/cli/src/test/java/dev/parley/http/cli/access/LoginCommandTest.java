package dev.parley.http.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.signin.SignInCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.AccessFile;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class LoginCommandTest {
    @AutoClose
    private final SignInCluster cluster = new SignInCluster();

    private final String first = "127.0.0.1:" + cluster.first.port();
    private final String second = "127.0.0.1:" + cluster.second.port();
    private final Map<String, String> environment = new HashMap<>(Map.of(Endpoint.VARIABLE, first));

    @TempDir
    Path home;

    @BeforeEach
    void setHome() {
        environment.put("HOME", home.toString());
    }

    @Test
    void commandsUseTheSavedTokenUntilLogoutRevokesIt() throws IOException {
        JsonNode login = logIn(first + "," + second);
        Path file = Path.of(login.path("file").asString());
        String token = AccessFile.firstLine(file);
        assertFalse(login.has("token"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        run("kv put orders/a 1").output();

        assertTrue(run("logout").output().startsWith("signed out"));
        assertEquals(401, cluster.first.get("/v1/access", token).status());
        assertEquals(0, file.getParent().toFile().list().length);
        assertTrue(run("logout").output().startsWith("you were not signed in"));
    }

    @Test
    void theTokenGoesOnlyToItsOwnEndpointsAndYieldsToAnAccessFile() throws IOException {
        logIn(first);
        run("kv get orders/a --endpoint " + second).assertFails(ExitCode.FAILED, "needs a token");
        run("kv get orders/a --endpoint " + first + "," + second).assertFails(ExitCode.FAILED, "needs a token");

        AccessFile.write(home.resolve("other.access"), "parley_0_0");
        environment.put(AccessFile.VARIABLE, home.resolve("other.access").toString());
        run("kv get orders/a").assertFails(ExitCode.FAILED, "The token has expired");
    }

    @Test
    void anEndedSessionAsksForANewLoginAndAFailedLogoutKeepsTheToken() throws IOException {
        cluster.asRoot("DELETE", "/v1/access/tokens/" + logIn(first).path("id").asString(), "");
        run("kv put orders/a 1").assertFails(ExitCode.FAILED, "run parley login");
        logIn(first);
        run("kv put orders/a 1").output();

        Path file = Path.of(logIn(second).path("file").asString());
        cluster.second.close();
        run("logout --endpoint " + second).assertFails(ExitCode.UNAVAILABLE, "run parley logout again");
        assertTrue(Files.exists(file));
    }

    @Test
    void logoutDoesNotRelyOnANodeThatDoesNotKnowTheToken() throws IOException {
        try (var unaware = new SignInCluster()) {
            String lagging = "127.0.0.1:" + unaware.first.port();
            String token = AccessFile.firstLine(
                    Path.of(logIn(first + "," + lagging).path("file").asString()));
            run("logout --endpoint " + lagging + "," + first).output();
            assertEquals(401, cluster.first.get("/v1/access", token).status());

            String id = logIn(first + "," + lagging).path("id").asString();
            CommandRun unconfirmed = run("logout --endpoint " + lagging);
            unconfirmed.output();
            assertTrue(unconfirmed.errors().contains("parley token remove " + id), unconfirmed::errors);
        }
    }

    @Test
    void loginSaysWhatIsMissing() {
        run("login").assertFails(ExitCode.FAILED, "before a code was pasted");
        run("login --issuer crop").assertFails(ExitCode.USAGE, "--issuer must be one of corp");
        cluster.asRoot("DELETE", "/v1/access/issuers/corp", "");
        run("login").assertFails(ExitCode.FAILED, "single sign-on is not configured");
    }

    private JsonNode logIn(String endpoints) throws IOException {
        try (var keyboard = new PipedOutputStream();
                var login = new CommandRun(
                        environment, "login --json --endpoint " + endpoints, new PipedInputStream(keyboard))) {
            await().atMost(CommandRun.TIMEOUT).until(login::errors, printed -> printed.contains("paste the code"));
            String url = login.errors()
                    .lines()
                    .filter(line -> line.startsWith("  http"))
                    .findFirst()
                    .orElseThrow()
                    .strip();
            keyboard.write(("\n " + cluster.authorize(url, claims -> {}) + "\r\n").getBytes(UTF_8));
            keyboard.flush();
            return Endpoint.JSON.readTree(login.output());
        }
    }

    private CommandRun run(String line) {
        return new CommandRun(environment, line, new byte[0]);
    }
}
