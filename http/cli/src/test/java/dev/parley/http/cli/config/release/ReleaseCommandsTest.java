package dev.parley.http.cli.config.release;

import static org.awaitility.Awaitility.await;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Promoting, reverting and finding changes. */
@Tag("slow")
final class ReleaseCommandsTest {
    private static final String PROMOTE = "config promote shop --from test --to live ";

    @TempDir
    Path directory;

    private ProtectedNode node;

    @AfterEach
    void stop() {
        node.close();
    }

    private String admin(String line) {
        return node.output("admin", line);
    }

    private void assertRefused(String user, String line, String message) {
        node.run(user, line).assertFails(ExitCode.FAILED, message);
    }

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
    }

    private void assertNotes(String user, String line, String note) {
        node.run(user, line).assertFails(ExitCode.OK, note);
    }

    @Test
    void aPromotionShowsInheritedValuesAndKeepsTheShapeOfTheTarget() {
        admin("config unprotect --env prod");
        for (String entry : List.of(
                "_base/timeout 30",
                "test/timeout 15",
                "test/db.pool 5",
                "test/db/url \"t\"",
                "test/hosts [1]",
                "live/db {\"pool\":9,\"url\":\"l\"}",
                "live/hosts[0] 7",
                "live/hosts[1] 8")) {
            admin("config set shop/" + entry);
        }
        assertEquals(
                "~ shop/live/timeout  30 (from shop/_base/) -> 15",
                admin(PROMOTE + "timeout --plan").lines().findFirst().orElseThrow());
        node.run("admin", PROMOTE.strip()).assertFails(ExitCode.USAGE, "--all");
        assertRefused("admin", PROMOTE + "timeout tiemout", "no value or section named tiemout");
        assertRefused("admin", PROMOTE.replace("test", "tset") + "timeout", "no values for the environment tset");

        String revision = admin(PROMOTE + "db/pool hosts");

        assertEquals("{\"db\":{\"pool\":5,\"url\":\"l\"},\"hosts\":[1]}", admin("config get shop/live/ --relative"));
        assertEquals("", admin(PROMOTE + "db.pool hosts"));
        assertEquals(revision, revisionOfLastChange());
    }

    @Test
    void oneSecretOfAnObjectIsPrinted() {
        String text = admin("config seal shop/test/");
        admin("config set shop/test/users {\"ann\":[\"" + text + "\"],\"bob\":\"" + text + "\"}");
        assertEquals("hunter2", admin("config get shop/test/users --secret --pointer /ann/0"));
        assertRefused("dev", "config get shop/test/users --secret --pointer /bob", "read secret shop/test/*");
    }

    @Test
    void aSecretIsPromotedOnlyByNameAndWithThePermissionToOpenIt() {
        admin("config set shop/test/db/password --secret");
        admin("config set shop/test/db/pool 1");
        assertNotes("admin", PROMOTE + "--all db", "skipped db.password");
        assertEquals("shop/live/db/pool", admin("config list shop/live/"));
        assertRefused("dev", PROMOTE + "db.password", "read secret shop/test/*");

        admin(PROMOTE + "db.password");
        assertEquals("hunter2", admin("config get shop/live/db/password --secret"));
        admin("config set shop/test/db/password 1 --unseal");
        assertRefused("admin", PROMOTE + "db.password", "is a secret in live");
    }

    @Test
    void aPlanAnnouncesTheReviewAndTheStagesThatAProtectionRequires() throws IOException {
        admin("config protect --env prod --staged");
        admin("config set orders/test/pool 5");
        String promote = "config promote orders --from test --to prod pool";
        assertNotes(
                "dev",
                "config plan --env prod " + Files.writeString(directory.resolve("orders-prod.yml"), "pool: 1"),
                "--review");
        assertNotes("dev", promote + " --plan", "--review");
        assertTrue(node.output("dev", promote + " --plan").contains("no instance can try the change: orders/prod"));
        assertRefused("dev", promote + " --review", "--stage");

        node.output("lead", "config review approve " + node.output("dev", promote + " --review --stage zone=a:1h"));

        assertEquals("5", admin("config get orders/prod/pool --instance a,zone=a"));
        assertEquals("20", admin("config get orders/prod/pool"));
    }

    @Test
    void undoRevertsOneReleaseUnlessItsEntriesHaveChangedAgain() throws IOException {
        admin("config set shop/live/changed 1");
        admin("config set shop/live/deleted 1");
        String release = admin("config apply --prune --to shop/live/ "
                + Files.writeString(directory.resolve("a.yml"), "changed: 2\nadded: 2"));
        admin("config set shop/live/later 3");
        String conflict = admin("config set shop/live/changed 3");

        assertRefused("dev", "config undo " + release, "shop/live/changed was changed again");
        assertRefused("dev", "config undo 999", "does not exist yet");
        assertRefused("dev", "config undo 1", "changed no entry");
        admin("config undo " + conflict);
        String undone = admin("config undo " + release);

        assertEquals("{\"changed\":1,\"deleted\":1,\"later\":3}", admin("config get shop/live/ --relative"));
        assertEquals("", admin("config undo " + release));
        assertFalse(admin("config undo --json " + release).contains("revision"));
        assertEquals(undone, admin("config rollback shop/ " + timeOfLastChange()));
    }

    @Test
    void undoSaysHowToRevertARollout() {
        String start = "config set shop/live/n 1 --stage zone=a:1h";
        String aborted = admin(start);
        assertRefused("dev", "config undo " + aborted, "parley config rollout abort " + aborted);
        admin("config rollout abort " + aborted);
        assertRefused("dev", "config undo " + aborted, "already been reverted");

        String finished = admin(start);
        String step = revisionOfLastChange();
        admin("config rollout finish " + finished);
        String undo = "config undo " + revisionOfLastChange();
        assertRefused("dev", "config undo " + finished, undo);
        assertRefused("dev", "config undo " + step, undo);
        admin(undo + " --yes");
        assertEquals("", admin("config list shop/"));
    }

    private String revisionOfLastChange() {
        return admin("config history --limit 1").split("  ", 2)[0];
    }

    @Test
    void mistypedNamesArePointedOut() throws IOException {
        admin("config unprotect --env prod");
        admin("config set shop/_base/n 1");
        admin("config set shop/live/db/pool 1");

        assertRefused("dev", "config get shop/live/db.pool", "shop/live/db/pool defines");
        node.addLimitedUser("keeper", "read config shop/*", "read secret shop/*");
        assertRefused("keeper", "config get shop/live/db.pool --secret", "shop/live/db/pool defines");
        assertRefused("dev", "config delete shop/live/db.pool", "shop/live/db/pool defines");
        assertRefused("dev", "config delete shop/live/db.pool --review", "shop/live/db/pool defines");
        node.runAtTerminal("dev", "config set shop/live/db.pool 2", "")
                .assertFails(ExitCode.OK, "also applies to shop/live/db/pool");
        assertNotes("dev", "config history --service shop --env liev", "no changes below shop/liev/");
        assertRefused("dev", "config rollback shop/liev/ 1h", "check its spelling");
        assertRefused("dev", "config set shpo/live/n 1", "Did you mean shop/live/n?");
        node.runAtTerminal("dev", "config set shpo/live/n 1 --allow stray-path", "")
                .assertFails(ExitCode.OK, "shpo (live): n (not set) -> 1");
        CommandRun correct = node.runAtTerminal("dev", "config set shop/live/n 1", "");
        assertEquals(
                "changed shop/live/n in revision " + correct.output() + "every service keeps its values\n",
                correct.errors());

        node.addLimitedUser("writer", "write config shop/*");
        node.output("writer", "config set shop/live/n 2");
        assertEquals("2", admin("config get shop/live/n"));
    }

    @Test
    void undoDoesNotRevealAValueThatWasSealedLater() {
        admin("config set shop/live/pin \"planted\"");
        String undo = "config undo " + admin("config set shop/live/pin --secret");

        assertRefused("dev", undo + " --unseal", "read secret shop/live/*");
        assertRefused("admin", undo, "--unseal");
        assertFalse(admin(undo + " --unseal --plan --json").contains("planted"));
    }

    @Test
    void theHistoryOfAnApplicationIncludesSharedLayersAndSpansPages() throws IOException {
        admin("config set application/live/level 1");
        for (int i = 0; i < 105; i++) {
            node.server().put("/v1/config/shop/live/n", "" + i, node.header("admin"));
        }
        admin("config set shop/test/n 1");
        admin("config set shopping/live/n 1");

        assertEquals(
                107,
                admin("config history --service shop --since 1970-01-01T00:00Z")
                        .lines()
                        .count());
        assertEquals(
                106,
                admin("config history --service shop --env live --limit 500")
                        .lines()
                        .count());
        assertEquals(100, admin("config history --service shop").lines().count());
        assertRefused("admin", "config rollback shop/ 1969-01-01", "does not go back");
        node.run("admin", "config rollback shop/ 9999-01-01").assertFails(ExitCode.USAGE, "in the future");
    }

    @Test
    void aTimeSelectsTheLastChangeUpToThatTime() {
        admin("config set shop/live/n 1");
        String good = timeOfLastChange();
        await("a later time").until(() -> {
            admin("config set shop/live/n 1");
            return !timeOfLastChange().equals(good);
        });
        admin("config set shop/live/n 2");

        assertFalse(admin("config history shop/ --since " + timeOfLastChange()).contains(good));
        assertTrue(admin("config rollback shop/ --plan " + good).startsWith("~ shop/live/n  2 -> 1\n"));
        assertEquals("2", admin("config get shop/live/n"));
        admin("config rollback shop/ " + good);
        assertEquals("1", admin("config get shop/live/n"));
    }

    private String timeOfLastChange() {
        return admin("config history --limit 1").split("  ", 3)[1];
    }

    @Test
    void aTerminalIsAskedBeforeAPrefixIsDeletedAndIsToldTheResult() {
        admin("config set shopping/live/n 1");
        node.runAtTerminal("dev", "config delete --prefix shop", "\n")
                .assertFails(ExitCode.FAILED, "shopping/  1 entry");

        CommandRun confirmed = node.runAtTerminal("dev", "config delete --prefix shop", "Y\r\n");
        assertEquals("1\n", confirmed.output());
        assertTrue(confirmed.errors().contains("deleted 1 entry with the prefix shop\n"), confirmed::errors);
        node.runAtTerminal("dev", "config set a 1", "").assertFails(ExitCode.OK, "changed a in revision");
    }

    @Test
    void aUserOfOneProfileSeesThatProfile() throws IOException {
        node.addLimitedUser("tester", "read config@test *", "write config@test *");
        admin("config set orders/live/password --secret");
        String revision = admin("config set orders/test/password --secret");
        admin("config get --service orders --env test --instance web-1");
        admin("config get --service orders --env live --instance web-2");

        for (String command :
                List.of("secrets", "watch --from 1 --count 1", "instances orders", "history --service orders")) {
            String output = node.output("tester", "config " + command);
            assertTrue(output.contains("test") && output.lines().count() == 1, output);
        }
        node.output("tester", "config undo --yes " + revision);
        assertEquals("", admin("config list orders/test/"));
    }
}
