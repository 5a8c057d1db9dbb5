package dev.parley.http.cli.config;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rotation of the configuration's key while a review has a secret that is sealed with the old key. */
@Tag("slow")
final class KeyRotationTest {
    private static final String OLD_KEY = "1".repeat(64);
    private static final String NEW_KEY = "2".repeat(64);
    private static final String OLD_ID =
            SealingKeys.parse(List.of(OLD_KEY)).ids().getFirst();

    @TempDir
    Path directory;

    private ProtectedNode cluster;
    private TestServer node;
    private String review;

    @BeforeEach
    void requestReview() throws IOException {
        cluster = new ProtectedNode(directory);
        startWith(OLD_KEY);
        review = run("dev", "config set orders/test/pin --secret --review")
                .output()
                .strip();
    }

    @AfterEach
    void stop() {
        node.close();
        cluster.close();
    }

    private void startWith(String... keys) {
        node = TestServer.start(cluster.server().node().replica(), SealingKeys.parse(List.of(keys)));
        await().until(() -> node.get("/v1/status").status() == 401);
    }

    private void restartWith(String... keys) {
        node.close();
        startWith(keys);
    }

    private CommandRun run(String user, String line) {
        return new CommandRun(
                Map.of(
                        "PARLEY_ENDPOINT",
                        "127.0.0.1:" + node.port(),
                        "PARLEY_ACCESS_FILE",
                        directory.resolve(user).toString()),
                line,
                "hunter2".getBytes(StandardCharsets.UTF_8));
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    @Test
    void aReviewWithTheCurrentKeyIsNotListedButItsKeyCountsForBackups() throws IOException {
        assertEquals("", run("admin", "config secrets --reseal").output());
        assertEquals(
                OLD_ID,
                node.get("/v1/health", cluster.header("admin"))
                        .json()
                        .at("/secrets/keys/0")
                        .asString());
    }

    @Test
    void resealingIsNotDoneUntilTheReviewIsDecided() {
        restartWith(NEW_KEY, OLD_KEY);

        assertEquals(
                "orders/test/pin  " + OLD_ID + "  old-key  in review " + review + "\n",
                run("admin", "config secrets").output());
        assertEquals("", run("admin", "config secrets billing/").output());
        for (String reseal : List.of("config secrets --reseal", "config secrets --reseal --review")) {
            run("admin", reseal).assertFails(ExitCode.FAILED, "review " + review + " still needs another key");
        }

        run("lead", "config review approve " + review).output();
        String resealed = run("admin", "config secrets --reseal").output();
        assertTrue(resealed.matches("orders/test/pin  \\w+  current\n"), resealed);
    }

    @Test
    void aReviewWhoseKeyWasRemovedSaysSoBeforeItsApproval() throws IOException {
        String lead = cluster.header("lead");
        String path = "/v1/config-reviews/" + review;
        assertTrue(node.get(path, lead).json().path("may_approve").asBoolean());

        restartWith(NEW_KEY);

        assertContains(
                "unopenable  in review " + review,
                run("admin", "config secrets").output());
        assertContains(
                "sealed with the key " + OLD_ID,
                run("lead", "config review show " + review).output());
        assertContains("lacks the key " + OLD_ID, run("admin", "doctor").output());
        assertFalse(node.get(path, lead).json().path("may_approve").asBoolean());
        assertTrue(node.get("/v1/config-reviews?approvable=true", lead)
                .json()
                .path("items")
                .isEmpty());
        HttpReply refused = node.post(path + ":approve", "", lead);
        assertEquals(422, refused.status());
        assertContains("request a new one", refused.body());

        run("lead", "config review reject " + review).output();
        assertEquals("", run("admin", "config secrets --reseal").output());
    }
}
