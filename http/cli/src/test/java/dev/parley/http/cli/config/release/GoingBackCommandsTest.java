package dev.parley.http.cli.config.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What rollbacks, undos and deletions do about roll-outs, secrets and references, and what they say of it. */
@Tag("slow")
final class GoingBackCommandsTest {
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

    private void assertNotes(String user, String line, String... notes) {
        CommandRun run = node.run(user, line);
        Stream.of(notes).forEach(note -> run.assertFails(ExitCode.OK, note));
    }

    private String stateOf(String rollout) {
        return admin("config rollout show " + rollout).split("  ")[1];
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --review", " --stage zone=b:1h", " --json"})
    void everyFormOfARollbackAbortsTheRolloutsWithinItsRange(String options) throws IOException {
        admin("config unprotect --env prod");
        String good = admin("config set shop/live/pool 20");
        admin("config set shop/live/pool 30");
        String within = admin("config set shop/live/pool 5000 --stage zone=a:1h");
        String inherited = admin("config set shop/_base/timeout 1 --stage zone=a:1h");
        String unrelated = admin("config set mail/live/port 1 --stage zone=a:1h");
        Files.writeString(directory.resolve("shop-live.yml"), "host: a");
        Files.writeString(directory.resolve("shop-test.yml"), "host: a");
        String across = admin("config apply --env live,test --stage zone=a:1h " + directory.resolve("shop-live.yml")
                + " " + directory.resolve("shop-test.yml"));

        String plan = admin("config rollback shop/live/ " + good + " --plan");
        assertTrue(plan.contains("* abort roll-out " + within + " of shop/live/pool"), plan);
        assertTrue(plan.contains("* leave roll-out " + across), plan);
        assertEquals("running", stateOf(within));

        CommandRun run = node.run("dev", "config rollback shop/live/ " + good + options);
        String said = run.output() + run.errors();
        assertTrue(said.contains("rollout abort " + across) && said.contains("rollout abort " + inherited), said);
        assertFalse(said.contains("rollout abort " + unrelated), said);
        assertEquals("aborted", stateOf(within));
        Stream.of(across, inherited, unrelated).forEach(id -> assertEquals("running", stateOf(id)));
    }

    @Test
    void aRollbackAbortsARolloutEvenIfNoStoredEntryDiffersOrTheUserMayOnlyWrite() throws IOException {
        String good = admin("config set shop/live/pool 20");
        node.addLimitedUser("writer", "write config shop/*");
        for (String user : List.of("dev", "writer")) {
            String rollout = admin("config set shop/live/pool 5000 --stage zone=a:1h");
            assertNotes(user, "config rollback shop/ " + good, "aborted roll-out " + rollout);
            assertEquals("20", admin("config get shop/live/pool --instance a,zone=a"));
        }
    }

    @Test
    void aMistypedRollbackDoesNotPassForARepair() {
        String good = admin("config set shop/live/pool 20");
        admin("config set shop/live/pool 30");

        node.run("dev", "config rollback shop/live " + good).assertFails(ExitCode.FAILED, "use the prefix shop/live/");
        assertNotes("dev", "config rollback shop/liev/ " + good, "check its spelling");
    }

    @Test
    void aRollbackThatIsRefusedAbortsNothing() {
        String rollout = admin("config set orders/prod/size 1 --stage zone=a:1h --emergency test");

        node.run("dev", "config rollback orders/ 2").assertFails(ExitCode.FAILED, "rollout abort " + rollout);
        node.run("dev", "config rollback orders/ 99999").assertFails(ExitCode.FAILED, "does not exist yet");
        assertEquals("running", stateOf(rollout));
    }

    @Test
    void overHttpARollbackOnlyNamesTheRolloutsUnlessItIsAskedToAbortThem() throws IOException {
        String body = "{\"prefix\":\"shop/\",\"revision\":" + admin("config set shop/live/pool 20");
        String rollout = admin("config set shop/live/pool 5000 --stage zone=a:1h");

        JsonNode named = node.server()
                .post("/v1/config-rollbacks", body + "}", node.header("dev"))
                .json();
        assertEquals("keep", named.at("/rollouts/0/action").asString());
        assertEquals("running", stateOf(rollout));
        node.server().post("/v1/config-rollbacks", body + ",\"abort_rollouts\":true}", node.header("dev"));
        assertEquals("aborted", stateOf(rollout));
    }

    @Test
    void aRollbackNeedsThePermissionToWriteOnlyWhatItChanges() throws IOException {
        node.addLimitedUser("tester", "read config *", "write config@test *");
        String good = admin("config set shop/test/pool 20");
        admin("config set shop/test/pool 30");
        node.output("tester", "config rollback shop/ " + good + " --review");
        node.output("tester", "config rollback shop/ " + good);
        assertEquals("20", admin("config get shop/test/pool"));

        admin("config set shop/live/pool 30");
        node.run("tester", "config rollback shop/ " + good).assertFails(ExitCode.FAILED, "write config");
    }

    @ParameterizedTest
    @CsvSource({
        "config rollback shop/live/ 2, true",
        "config rollback shop/live/password 2, true",
        "config undo SECRET, true",
        "config delete --prefix shop/li, true",
        "config delete shop/live/password, false",
        "config delete --prefix shop/live/pass, false",
        "config delete --prefix shop/live, false",
        "config delete --prefix shop/, false",
        "service delete shop, false"
    })
    void aLossNeedsConfirmationAtATerminalAndInAScriptThatDoesNotNameIt(String command, boolean needsYes) {
        String line = command.replace("SECRET", admin("config set shop/live/password --secret"));

        node.runAtTerminal("admin", line, "\n").assertFails(ExitCode.FAILED, "canceled");
        if (needsYes) {
            node.run("admin", line).assertFails(ExitCode.FAILED, "add --yes");
        }
        assertEquals("shop/live/password", admin("config list shop/"));
        assertNotes(
                "admin",
                needsYes ? line + " --yes" : line,
                "deletes every entry of shop/live/",
                "deletes a secret in shop/live/password");
        assertEquals("", admin("config list shop/"));
    }

    @Test
    void pruningAsksAtATerminalBeforeItEmptiesALayer() throws IOException {
        admin("config set shop/live/pool 20");
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("shop-test.yml"), "pool: 1");
        String apply = "config apply --prune-layers --env live,test " + files;

        node.runAtTerminal("dev", apply, "\n").assertFails(ExitCode.FAILED, "canceled");
        assertNotes("dev", apply, "deletes every entry of shop/live/");
    }

    @ParameterizedTest
    @CsvSource({
        "config rollback shop/live/ 2, true",
        "config undo REVISION, true",
        "config delete --prefix shop/li, true",
        "config delete --prefix shop/live/, false"
    })
    void aScriptConfirmsALossWhenItOpensTheReviewAndNotWhenItApproves(String command, boolean needsYes) {
        String request = command.replace("REVISION", admin("config set shop/live/pool 20")) + " --review";
        if (needsYes) {
            node.run("dev", request).assertFails(ExitCode.FAILED, "add --yes");
            assertEquals("", admin("config review list"));
        }

        String id = node.output("dev", needsYes ? request + " --yes" : request);
        assertEquals("20", admin("config get shop/live/pool"));
        node.output("lead", "config review approve " + id);
        assertEquals("", admin("config list shop/"));
    }

    @Test
    void aRollbackThatLosesNothingDoesNotAskAndNamesWhatItDeletes() {
        String good = admin("config set shop/live/pool 20");
        admin("config set shop/live/added 1");

        node.runAtTerminal("dev", "config rollback shop/ " + good, "")
                .assertFails(ExitCode.OK, "deleted shop/live/added");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service delete shop", "service rename shop store"})
    void anUndoNamesWhatItCannotBringBack(String removal) {
        admin("config set shop/live/pool 20");
        admin("config schema set shop/live/pool {}");
        admin("config protect --prefix shop/live/ --except admin");
        admin("service new shop --env live --out " + directory.resolve("instance"));
        String undo = "config undo " + admin(removal);

        String forDeveloper = node.run("dev", undo + " --plan --json").output();
        assertTrue(forDeveloper.contains("its roles") && !forDeveloper.contains("app-shop"), forDeveloper);
        assertNotes(
                "admin",
                undo,
                "does not get back the schema of shop/live/pool",
                "the protection of shop/live/",
                "the role app-shop.live",
                "the user shop.live",
                "parley service new",
                removal.contains("rename") ? "store has no entries afterwards, but keeps" : "");
        assertEquals("20", admin("config get shop/live/pool"));
    }

    @Test
    void anUndoAfterACompactionSaysThatItCannotTellWhatIsMissing() throws IOException {
        admin("config set shop/live/pool 20");
        String removal = admin("service delete shop");
        admin("kv compact " + admin("config set mail/live/port 1"));

        assertNotes("admin", "config undo " + removal, "only the entries of shop are restored");
        assertEquals("20", admin("config get shop/live/pool"));
    }

    @Test
    void aRenameMovesSecretsThatItsAuthorMayNotOpenOnlyThroughAReviewThatDisclosesNothing() throws IOException {
        admin("config set shop/prod/password --secret --emergency test");
        admin("config set mail/live/password --secret");
        node.addLimitedUser("spy", "read secret mine/*");

        node.run("dev", "service rename mail post --review").assertFails(ExitCode.FAILED, "read secret mail/live/*");
        node.run("dev", "service rename shop mine --review").assertFails(ExitCode.FAILED, "read secret shop/prod/*");
        CommandRun approval =
                node.run("lead", "config review approve " + node.output("dev", "service rename shop store --review"));
        approval.output();
        assertFalse(approval.errors().contains("deletes"), approval::errors);
        assertEquals("hunter2", admin("config get store/prod/password --secret"));
    }

    @Test
    void aRenameCountsThatAPermissionForOneEnvironmentAlsoOpensTheBaseLayer() throws IOException {
        admin("config set shop/_base/password --secret --emergency test");
        node.addLimitedUser("tester", "read secret@staging mine/*");

        node.run("dev", "service rename shop mine --review").assertFails(ExitCode.FAILED, "read secret shop/_base/*");
        node.output("dev", "service rename shop store --review");
    }

    @Test
    void aRollbackSaysThatTheSchemaOfADeletedServiceStaysGone() {
        admin("config unprotect --env prod");
        String withoutSchema = admin("config set shop/live/pool 20");
        admin("config set shop/_base/port 1");
        admin("config schema set shop/live/pool {}");
        String complete = admin("config set shop/_schema {}");
        admin("service delete shop");

        assertNotes(
                "admin",
                "config rollback shop/ --plan " + withoutSchema,
                "does not get back its schema",
                "the schema of shop/live/pool");
        assertFalse(admin("config rollback shop/ --plan --json " + complete).contains("its schema"));
        assertNotes(
                "admin",
                "config rollback shop/live/ " + complete,
                "its schema (roll back shop/_schema to revision " + complete + ")",
                "its base layer");
        admin("config rollback shop/_schema " + complete);
        assertEquals("{}", admin("config get shop/_schema"));
    }
}
