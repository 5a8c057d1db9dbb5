package dev.parley.http.cli.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.client.CommentOption;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.Submission;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line as the members of a team use it, with access control enforced. */
@Tag("slow")
final class TeamCommandsTest {
    private final TestServer server = TestServer.start();

    @TempDir
    Path directory;

    @BeforeEach
    void setUpTeam() {
        server.node().useNewestFormat();
        as("", "role", "put", "developers", "write config@staging *", "read config@staging *");
        as("", "user", "put", "developer", "developers");
        as("", "user", "put", "admin", "root");
        for (String user : List.of("developer", "admin")) {
            as("", "token", "new", user, "--out", directory.resolve(user).toString());
        }
        as("admin", "access", "enforce");
        await().until(() -> server.get("/v1/status").status() == 401);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String atTerminal(boolean succeeds, String typed, String line) {
        return run(succeeds, "admin", StreamKind.TERMINAL, typed, List.of(line.split(" ")));
    }

    private String as(String user, String... words) {
        return run(true, user, words);
    }

    private String run(boolean succeeds, String user, String... words) {
        return run(succeeds, user, StreamKind.OTHER, "", List.of(words));
    }

    /** Returns standard output and standard error together. */
    private String run(boolean succeeds, String user, StreamKind kind, String input, List<String> words) {
        Map<String, String> environment = new HashMap<>(Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()));
        if (!user.isEmpty()) {
            environment.put("PARLEY_ACCESS_FILE", directory.resolve(user).toString());
        }
        var printed = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                kind,
                new StandardOutput(printed, kind),
                printed,
                kind,
                environment);
        assertEquals(succeeds, Main.run(words, terminal) == ExitCode.OK, printed::toString);
        return printed.toString(StandardCharsets.UTF_8);
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    @Test
    void aDeveloperAppliesAndListsOneEnvironment() throws IOException {
        as("admin", "config", "set", "orders/prod/pool", "20");
        Path files = Files.createDirectory(directory.resolve("config"));
        Files.writeString(files.resolve("orders-staging.yml"), "pool: 5\n");
        as("developer", "config", "apply", files.toString(), "--env", "staging");

        assertEquals(
                List.of("orders/staging/pool", "showing only the paths that you may read"),
                as("developer", "config", "list").lines().sorted().toList());
        assertEquals("orders/prod/pool\norders/staging/pool\n", as("admin", "config", "list"));
        for (String output :
                List.of(as("developer", "config", "history", "orders/"), as("developer", "config", "diff", "1"))) {
            assertContains("orders/staging/pool", output);
            assertFalse(output.contains("prod"), output);
        }
        assertContains("read config orders/prod/*", run(false, "developer", "config", "list", "orders/prod/"));
        for (String command : List.of("config list --json", "config history --json", "config diff 1 --json")) {
            assertContains("\"status\":403", run(false, "developer", command.split(" ")));
        }
        assertContains("orders/staging/pool", as("developer", "config", "list", "orders/staging/", "--json"));
    }

    @Test
    void aStarInTheMiddleIsAnsweredWithTheRightSyntax() {
        assertContains("use 'write config@staging *'", as("admin", "role", "put", "r", "write config */staging/*"));
    }

    @Test
    void aChatsHookGetsTheChatsFormatAndIsTested() {
        String url = "--url=http://127.0.0.1:9/hooks/abcdefghijklmnopqrstuvwxy1";
        assertEquals("hook chat", as("admin", "hook", "put", "chat", url).strip());
        assertContains("mattermost", as("admin", "hook", "show", "chat"));
        assertContains("Use the format mattermost", as("admin", "hook", "put", "chat", url, "--format=json"));
        assertContains("Use the format mattermost", as("admin", "hook", "list"));
        assertEquals(
                "hook chat",
                as("admin", "hook", "put", "chat", url, "--format=Slack").strip());
        assertContains("accepted the test message with HTTP 200", as("admin", "hook", "test", "chat"));
        assertContains("manage hook chat", run(false, "developer", "hook", "test", "chat"));
        assertContains("There is no hook caht", run(false, "admin", "hook", "test", "caht"));
        as("admin", "hook", "put", "archived", url, "--format=slack");
        assertContains("HTTP 410: channel_is_archived", run(false, "admin", "hook", "test", "archived"));
    }

    @Test
    void resealingSealsTheUrlOfAHookThatWasSavedAsPlainText() {
        var hook = new HookCommand.PutHook("chat", "digest_differs", "http://127.0.0.1:9/key", 0);
        server.node().replica().submit(Submission.of(hook).by("admin"), Duration.ofSeconds(30));
        assertContains("plain", as("admin", "config", "secrets"));
        assertContains("current", as("admin", "config", "secrets", "--reseal"));
    }

    @Test
    void aHookIsSavedWithWarningsAndShowsItsLastResult() {
        as("admin", "config", "set", "orders/prod/pool", "20");
        String url = "--url=http://127.0.0.1:9/key";
        assertContains("manage hook chat", run(false, "developer", "hook", "put", "chat", url));
        assertContains("will not be called", as("admin", "hook", "put", "chat", url, "--event", "breaker_opened"));
        assertContains("--allow unknown-scope", run(false, "admin", "hook", "put", "chat", url, "--env", "prod,prd"));
        as("admin", "hook", "put", "chat", url, "--env", "prod,prd", "--allow", "unknown-scope");
        var result = new RecordHookResult("chat", server.revision(), "config_changed", "HTTP 400");
        server.node().replica().submit(Submission.of(result), Duration.ofSeconds(30));
        assertContains("failed: HTTP 400", as("admin", "hook", "list"));
        var afterLoss = new RecordHookResult("chat", result.revision(), "degraded", "", 3, 1);
        server.node().replica().submit(Submission.of(afterLoss), Duration.ofSeconds(30));
        assertContains("missed 3 events", as("admin", "hook", "list"));
        assertFalse(as("admin", "hook", "list").contains("delivered"));
        assertContains("prd", as("admin", "hook", "show", "chat"));
        as("admin", "hook", "delete", "chat");
        assertEquals("", as("admin", "hook", "list"));
    }

    @Test
    void aRoleWithAnUnknownProfileIsSavedWithAWarning() {
        assertEquals("role r\n", as("admin", "role", "put", "r", "write config@stagign *"));
        as("admin", "config", "set", "orders/staging/pool", "20");
        for (String permission :
                List.of("write config@stagign *", "read secret@stagign or*", "read config orders/stagign/*")) {
            assertContains("No service has the environment stagign", as("admin", "role", "put", "r", permission));
        }
        assertEquals(
                "role r\n",
                as(
                        "admin",
                        "role",
                        "put",
                        "r",
                        "read config@staging *",
                        "write config@_base *",
                        "read key orders/x/*"));
    }

    @Test
    void theWarningDoesNotRevealWhetherAnUnreadableProfileExists() {
        as("admin", "config", "set", "orders/staging/pool", "20");
        as("admin", "role", "put", "developers", "manage access *", "write config *", "read config@staging *");
        String before = as("developer", "role", "put", "r", "write config@merger *");
        as("admin", "config", "set", "orders/merger/pool", "20");

        assertContains("No service that you may read has the environment merger", before);
        assertEquals(before, as("developer", "role", "put", "r", "write config@merger *"));
    }

    @Test
    void removingAUserSaysWhatEndedAndNamesOnlyWhatTheCallerMayRead() {
        as("developer", "config", "set", "orders/staging/pool", "1", "--review");
        as("admin", "config", "protect", "--env", "prod", "--except", "developer");
        as("admin", "config", "protect", "--prefix", "merger/", "--except", "developer");
        as("admin", "role", "put", "staff", "manage access *", "write config@staging *", "read config@staging *");
        as("admin", "user", "put", "sam", "staff");
        as("admin", "token", "new", "sam", "--out", directory.resolve("sam").toString());

        String said = as("sam", "user", "remove", "developer");
        assertContains("the protection of the profile prod no longer exempts developer", said);
        assertContains("the protection of a prefix that you may not read no longer exempts developer", said);
        assertTrue(said.matches("(?s).*review [0-9]+ by developer was closed.*"), said);
        assertEquals("removed sam\n", as("admin", "user", "remove", "sam"));
    }

    @Test
    void aCommentReachesTheLedgerAndTheEvents() throws IOException {
        String comment = "100% für\nOPS+7";
        as("admin", "user", "put", "bob", "developers", "--comment", comment);
        as("admin", "config", "protect", "--env", "prod", "--comment", "before the sale");

        String token = Files.readString(directory.resolve("admin")).strip();
        assertEquals(
                "roles: developers; comment: " + comment,
                server.get("/v1/ledgers/parley.audit/entries?key=user/bob", token)
                        .json()
                        .at("/items/0/value")
                        .asString());
        try (StateView view = server.node().replica().view().orElseThrow()) {
            assertTrue(ClusterEvents.from(view, 0)
                    .getLast()
                    .data()
                    .contains(new ClusterEvents.Field("request_comment", "before the sale")));
        }
        assertContains("at most 1000", run(false, "admin", "user", "put", "bob", "--comment", "€".repeat(1_001)));
    }

    @Test
    void everyListedCommandTakesAComment() {
        for (String command : CommentOption.COMMANDS) {
            assertContains("--comment", as("", (command.substring("parley ".length()) + " --help").split(" ")));
        }
    }

    @Test
    void theHistoryShowsOldValues() {
        as("admin", "config", "set", "a/b", "1");
        as("admin", "config", "set", "a/b", "2");
        String id = as("admin", "config", "rollout", "start", "a/b", "3", "--stage", "10%:1h")
                .lines()
                .filter(line -> line.matches("[0-9]+"))
                .findFirst()
                .orElseThrow();
        as("admin", "config", "rollout", "abort", id);
        as("admin", "config", "delete", "a/b");

        String history = as("admin", "config", "history");
        Stream.of(
                        "a/b = 1  by",
                        "  (was 1)",
                        "stage 1  (3, was 2)",
                        "  (3 reverted to 2)",
                        "a/b deleted  by admin  (was 2)")
                .forEach(part -> assertContains(part, history));
    }

    @Test
    void anAdministratorListsAndEndsWhatADeletedUserLeft() {
        as("admin", "role", "put", "leaky", "write key leaky/*");
        as("admin", "user", "put", "leaky", "leaky");
        as("admin", "token", "new", "leaky", "--out", directory.resolve("leaky").toString());
        as("leaky", "kv", "put", "leaky/a", "1", "--ttl", "1h");
        as("admin", "user", "remove", "leaky");

        assertTrue(as("admin", "user", "holdings", "leaky").contains("leases 1 leaky (deleted)"));
        assertTrue(as("admin", "lease", "list", "--owner", "leaky").contains("1h"));
        assertTrue(run(false, "admin", "user", "release", "laeky", "leases").contains("there is no user laeky"));
        assertTrue(run(false, "admin", "user", "release", "leaky", "leases", "hoks")
                .contains("must be one of"));
        assertTrue(
                as("admin", "user", "release", "leaky", "leases", "--deleted").contains("released leases: 1"));
        run(false, "admin", "kv", "get", "leaky/a");
    }

    @Test
    void aReleaseAtATerminalAsksFirst() {
        as("admin", "kv", "put", "leased/a", "1", "--ttl", "1h");
        assertFalse(atTerminal(true, "", "user release admin leases --deleted").contains("[y/N]"));

        String declined = atTerminal(false, "n\n", "user release admin leases");
        assertContains("leases of admin: 1 (their keys are deleted, and their locks are released)", declined);
        assertContains("End 1 item? [y/N]", declined);
        assertFalse(declined.contains("your own tokens"), declined);
        as("admin", "kv", "get", "leased/a");

        assertContains("released leases: 1", atTerminal(true, "y\n", "user release admin leases"));
        run(false, "admin", "kv", "get", "leased/a");
    }

    @Test
    void endingTheCallersOwnTokensNeedsAConfirmationEvenInAScript() {
        assertContains("parley admin", atTerminal(false, "\n", "user release admin tokens"));
        assertContains("add --yes", run(false, "admin", "user", "release", "admin", "tokens"));
        assertContains("released tokens: 0", as("admin", "user", "release", "admin", "tokens", "--deleted"));
        assertContains("released tokens: 1", as("admin", "user", "release", "developer", "tokens"));

        assertContains("released tokens: 1", as("admin", "user", "release", "admin", "tokens", "--yes"));
        run(false, "admin", "user", "list");
    }

    @Test
    void theCommentOfAReleaseReachesTheLedger() throws IOException {
        as("admin", "user", "release", "developer", "tokens", "--comment", "lost laptop");

        String token = Files.readString(directory.resolve("admin")).strip();
        assertContains(
                "lost laptop",
                server.get("/v1/ledgers/parley.audit/entries", token).body());
    }

    @Test
    void leasesAreListedWithTheirOwnerKeysAndLocks() {
        String lease = as("admin", "lease", "grant", "1h").strip();
        as("admin", "kv", "put", "leased/a b", "1", "--lease", lease);
        assertEquals(lease + " 1h keys=[\"leased/a b\"] locks=[]\n", as("admin", "lease", "list", "--owner", "admin"));
        as("admin", "locks", "acquire", "printer", "--lease", lease);
        assertContains("printer\"]", as("admin", "lease", "list", "--owner", "admin"));

        assertEquals("", as("admin", "lease", "list", "--owner", "developer"));
        assertContains("there is no user amdin", run(false, "admin", "lease", "list", "--owner", "amdin"));
        assertContains("admin", atTerminal(true, "", "lease list"));
        assertEquals(lease + " 1h\n", as("admin", "lease", "list"));
        assertFalse(as("admin", "lease", "list", "--output", "table").contains("OWNER"));
    }
}
