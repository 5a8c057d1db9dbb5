package dev.parley.http.cli.config.protection;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.cli.fixture.CannedNode;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for protections, freezes and reviews, and the options that they add to other commands. */
@Tag("slow")
final class ProtectionCommandsTest {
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

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    private String notes(String user, String line) {
        CommandRun run = node.run(user, line);
        run.output();
        return run.errors();
    }

    @Test
    void aNewNameThatResemblesAReadableOneIsRefusedOrGetsAWarning() throws IOException {
        node.run("dev", "config set orders/prdo/pool 1").assertFails(ExitCode.FAILED, "Did you mean orders/prod/pool?");
        assertEquals("", notes("dev", "config set orders/prdo/pool 1 --allow stray-path"));
        assertEquals("", notes("dev", "config set orders/prdo/size 1"));

        String warning = "warning: the change creates a new service: ordrs (did you mean orders?)";
        CommandRun request = node.run("dev", "config set ordrs/prod/size 1 --review");
        String review = request.output().strip();
        assertContains(warning, request.errors());
        assertContains(warning, node.output("lead", "config review show " + review));
        Path file = Files.writeString(directory.resolve("first.yml"), "pool: 1");
        assertContains(warning, notes("dev", "config apply " + file + " --to ordrs/test/"));

        node.addLimitedUser("stranger", "read config oders/*", "write config oders/*");
        assertEquals("", notes("stranger", "config set oders/test/pool 1"));

        notes("dev", "config set biling/test/pool 1");
        assertFalse(notes("dev", "service rename biling billing --review").contains("did you mean"));
    }

    @Test
    void aCommandForRolloutsRecognizesTheIdOfAReview() {
        String review = node.output("dev", "config set orders/prod/pool 30 --stage zone=a:1h --review");
        String started = node.output("lead", "config review approve " + review);
        assertContains("started roll-out", started);
        for (String command : List.of("watch", "show", "abort")) {
            CommandRun run = node.run("dev", "config rollout " + command + " " + review);
            assertNotEquals(ExitCode.OK, run.exitCode());
            assertContains("That is the id of a review: " + started, run.errors());
        }
        node.run("dev", "config rollout watch 9999").assertFails(ExitCode.UNDETERMINED, "To find its id");
    }

    @Test
    void aRefusalNamesTheNarrowestPermission() throws IOException {
        node.run("dev", "config unfreeze --env prod").assertFails(ExitCode.FAILED, "\"write incident@prod *\"");
        node.addLimitedUser("sam", "read config *", "write incident@staging *");
        node.run("sam", "config freeze --prefix orders/").assertFails(ExitCode.FAILED, "\"write incident orders/*\"");
        node.run("dev", "config schema set mail/ {}").assertFails(ExitCode.FAILED, "\"write schema mail/*\"");
        node.run("dev", "config set mail/_schema {}").assertFails(ExitCode.FAILED, "\"write schema mail/*\"");
    }

    private String canaryValues() {
        return node.output("dev", "config get --service orders --env prod --instance web-1,zone=a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        set orders/prod/pool 1.10                            | {"pool":1.10}
        set orders/prod/pool 30 --stage zone=a:1h            | {"pool":30}
        delete orders/prod/pool                              | {}
        delete --prefix orders/                              | {}
        rollback orders/ 2                                   | {"pool":10}
        apply FILE --env prod                           | {"pool":40}
        rollout start orders/prod/pool 50 --stage zone=a:1h  | {"pool":50}
        """)
    void aChangeNeedsAnApprovalOrAnEmergency(String words, String expected) throws IOException {
        Path file = Files.writeString(directory.resolve("orders-prod.yml"), "pool: 40");
        String command = "config " + words.replace("FILE", file.toString());
        node.run("dev", command).assertFails(ExitCode.FAILED, "repeat the command with --review");
        node.run("dev", command + " --emergency outage").assertFails(ExitCode.FAILED, "manage config");

        node.output("admin", "config protect --env prod --staged");
        String id = node.output("dev", command + " --review --stage zone=a:1h");
        assertEquals("{\"pool\":20}", canaryValues());
        String rollout =
                node.output("lead", "config review approve " + id).replace("review " + id + " started roll-out ", "");
        assertEquals(expected, canaryValues());
        assertContains(
                "by dev  (approved by lead in review " + id + "; untried targets accepted by lead)",
                node.output("dev", "config history --limit 1"));

        node.output("dev", "config rollout abort " + rollout);
        node.output("admin", command + " --emergency outage");
        assertEquals(expected, canaryValues());
        assertContains("emergency declared by admin: outage)", node.output("dev", "config history --limit 1"));
    }

    @Test
    void anApproverSeesWhatAServiceFallsBackToAndIsAskedBeforeALayerIsEmptied() throws IOException {
        node.output("admin", "config set orders/_base/pool 5 --emergency setup");
        String id = node.output("dev", "config delete orders/prod/pool --review");
        assertContains("  orders (prod)\n    ~ pool  20 -> 5\n", node.output("lead", "config review show " + id));

        node.addLimitedUser("narrow", "read config orders/prod/*");
        String partial = node.output("narrow", "config review show " + id);
        assertContains("not examined", partial);
        assertFalse(partial.contains("-> 5"), partial);

        CommandRun declined = node.runAtTerminal("lead", "config review approve " + id, "n\n");
        assertEquals(ExitCode.FAILED, declined.exitCode());
        assertContains("20 -> 5", declined.errors());
        assertContains("deletes every entry of orders/prod/", notes("lead", "config review approve " + id));
        assertEquals("{\"pool\":5}", canaryValues());
    }

    @Test
    void aReviewIsShownEvenWithoutItsPlan() throws IOException {
        String review = "{\"id\":\"7\",\"state\":\"open\",\"changes\":[{\"path\":\"a\",\"value\":1}]}";
        try (var canned = new CannedNode(Map.of("/v1/config-reviews", review))) {
            assertContains("+ a  1", canned.run("config review show 7").output());
        }
    }

    @Test
    void aReviewSaysThatItsRolloutWasReverted() {
        String id = node.output("dev", "config set orders/prod/pool 30 --review --stage zone=a:1h");
        String rollout = node.output("lead", "config review approve " + id).replaceFirst(".* ", "");
        assertEquals(
                id + "  applied  by dev  orders/prod/pool  roll-out running", node.output("dev", "config review list"));

        node.output("dev", "config rollout abort " + rollout);
        assertEquals(
                id + "  reverted  by dev  orders/prod/pool  roll-out aborted",
                node.output("dev", "config review list"));
        assertContains("which was aborted; the change was reverted", node.output("dev", "config review show " + id));
        String json = node.output("dev", "config review list --json");
        assertContains("\"state\":\"applied\"", json);
        assertContains("\"rollout_state\":\"aborted\"", json);
    }

    @Test
    void aDeveloperAndALeadChangeSchemasThroughReviews() throws IOException {
        node.addLimitedUser("author", "read config *", "write config@prod *", "write schema *");
        String set = "config schema set orders/prod/pool {\"maximum\":99}";
        node.run("author", set).assertFails(ExitCode.FAILED, "repeat the command with --review");
        String id = node.output("author", set + " --review --comment why");
        assertEquals(
                id + "  open  by author  schema of orders/prod/pool  why", node.output("lead", "config review list"));
        assertContains(
                "+ schema of orders/prod/pool  {\"maximum\":99}", node.output("lead", "config review show " + id));
        node.output("lead", "config review approve " + id);
        node.run("dev", "config set orders/prod/pool 100 --review").assertFails(ExitCode.FAILED, "maximum");

        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("orders-prod.yml"), "pool: 100");
        Files.writeString(files.resolve("orders.schema.json"), "{\"required\":[\"pool\"]}");
        Files.writeString(
                files.resolve("_export.json"),
                "{\"version\":1,\"profiles\":[\"prod\"],\"objects\":[],\"secrets\":[],\"entries\":{},"
                        + "\"schemas\":{\"orders/prod/pool\":{\"minimum\":100}}}");
        node.output("lead", "config review approve " + node.output("author", "config apply " + files + " --review"));
        assertEquals("{\"pool\":100}", canaryValues());
        assertEquals("{\"minimum\":100}", node.output("dev", "config schema get orders/prod/pool"));
        assertContains("required", node.output("dev", "config get orders/_schema"));

        node.output(
                "lead",
                "config review approve " + node.output("author", "config schema delete orders/prod/pool --review"));
        assertEquals("", node.output("dev", "config schema list"));
    }

    @Test
    void aFreezeNamesItsReasonAndYieldsToAnEmergency() {
        String rollout = node.output("dev", "config set orders/test/pool 1 --stage zone=a:1h");
        node.output("admin", "config freeze --prefix orders/ --comment sale");
        assertContains("by admin  sale", node.output("dev", "config freezes"));
        for (String command : List.of(
                "rollout continue " + rollout,
                "rollout finish " + rollout,
                "schema set orders/ {}",
                "schema delete orders/")) {
            node.run("admin", "config " + command).assertFails(ExitCode.FAILED, "--emergency <reason>");
            node.output("admin", "config " + command + " --emergency outage");
        }
    }

    @Test
    void unfreezeAdvisesOnlyOnTheRolloutsThatNothingElseHolds() {
        String frozen = node.output("dev", "config set orders/test/a 1 --stage zone=a:1h");
        String frozenTwice = node.output("dev", "config set orders/eu/a 1 --stage zone=a:1h");
        node.output("dev", "config rollout pause " + node.output("dev", "config set orders/us/a 1 --stage zone=a:1h"));
        node.output("admin", "config freeze --prefix orders/");
        node.output("admin", "config freeze --env eu");

        String advice = "roll-out %1$s is still paused; to resume it: parley config rollout continue %1$s\n";
        assertEquals(advice.formatted(frozen), notes("admin", "config unfreeze --prefix orders/"));
        assertContains(advice.formatted(frozenTwice), notes("admin", "config unfreeze --env eu"));
    }

    @Test
    void unfreezeShowsTheReasonOfAPauseThatHasNoCause() throws IOException {
        String rollouts = "{\"items\":[{\"id\":\"7\",\"state\":\"paused\",\"reason\":\"no client has read it\"}]}";
        try (var canned = new CannedNode(Map.of("/v1/config-freezes", "{}", "/v1/config-rollouts", rollouts))) {
            CommandRun unfreeze = canned.run("config unfreeze --env prod");
            unfreeze.output();
            assertEquals("roll-out 7 is still paused: no client has read it\n", unfreeze.errors());
        }
    }

    @Test
    void aRefusalAdvisesOnEverythingThatTheChangeLacks() throws IOException {
        node.output("admin", "config protect --env prod --staged --min-duration 2h");
        node.output("admin", "config freeze --env prod");

        CommandRun refused = node.run("dev", "config set orders/prod/pool 30");
        refused.assertFails(ExitCode.FAILED, "must wait for the end of the freeze");
        refused.assertFails(ExitCode.FAILED, "repeat the command with --review and stages, such as --stage 1:2h.");
        node.output("dev", "config set orders/prod/pool 30 --review --stage 1:2h");

        node.addLimitedUser("blind", "write config *");
        node.run("blind", "config set orders/prod/pool 30").assertFails(ExitCode.FAILED, "--review and stages");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set orders/prod/pool 30",
                "set orders/prod/pool 30 --rejected 10%",
                "rollout start orders/prod/pool 30",
                "rollback orders/ 2",
                "undo 4"
            })
    void aReviewGetsTheDefaultStagesAndNamesItsUntriedTargets(String words) {
        node.output("admin", "config protect --env prod --staged --stage 1:1h --stage 50%:2h");
        assertContains("; default stages 1:1h 50%:2h", node.output("dev", "config protections"));
        String untried = "no instance can try the change: orders/prod; the approval accepts them\n";

        CommandRun request = node.run("dev", "config " + words + " --review");
        String id = request.output().strip();
        assertContains("default stages: 1:1h 50%:2h\n", request.errors());
        assertContains(untried, request.errors());
        String shown = node.output("lead", "config review show " + id);
        assertContains("in stages 1:1h 50%:2h,", shown);
        assertContains(untried, shown);

        String rollout = node.output("lead", "config review approve " + id).replaceAll(".* ", "");
        assertContains(
                "target orders/prod  untried, protected, accepted in the review",
                node.output("dev", "config rollout show " + rollout));
    }

    @Test
    void aPauseForUntriedTargetsAdvisesTheCommandThatEndsIt() {
        node.output("admin", "config protect --env prod --approvers leads --except dev --staged --min-duration 1s");
        CommandRun start = node.run("dev", "config set orders/prod/pool 30 --stage 1:1s");
        String id = start.output().strip();
        String command = "config rollout continue " + id + " --untried orders/prod";
        assertContains("will pause after its first stage", start.errors());
        assertContains("parley " + command + "\n", start.errors());

        await().atMost(CommandRun.TIMEOUT)
                .until(() -> node.output("dev", "config rollout show " + id).endsWith("parley " + command));
        node.output("lead", command);

        assertContains("finished", node.output("dev", "config rollout watch " + id));
        assertContains("untried targets accepted by lead", node.output("dev", "config rollout show " + id));
    }

    @Test
    void aPauseForDeparturesShowsThemAndHowToGoOn() throws IOException {
        String rollout = """
        {"id":"7","state":"paused","cause":"departures","reason":"web-1 left after 4 s"}""";
        try (var paused = new CannedNode(Map.of("/v1/config-rollouts", rollout))) {
            String shown = paused.run("config rollout show 7").output();
            assertContains("(web-1 left after 4 s)", shown);
            assertContains("show no crash, run: parley config rollout continue 7\n", shown);
        }
    }

    @Test
    void anUntriedTargetCanBeAcceptedAtTheStart() {
        node.output("admin", "config protect --env prod --approvers leads --except lead --staged --stage 1:1h");

        CommandRun start = node.run("lead", "config rollout start orders/prod/pool 30 --untried orders");
        String id = start.output().strip();

        assertFalse(start.errors().contains("pause"), start::errors);
        assertContains("untried, protected, accepted by lead", node.output("dev", "config rollout show " + id));
        assertContains("(untried targets accepted by lead)", node.output("dev", "config history --limit 1"));
    }

    @Test
    void aReviewShowsNoSecretAndCannotForgeLines() {
        String id = node.output(
                "dev", "config set orders/prod/pool --secret --review --comment a\nb\u001b[8m" + (char) 0x202e);
        String shown = node.output("lead", "config review show " + id);
        assertContains("a\\nb\\u001b[8m\\u202e\n", shown);
        assertContains("~ orders/prod/pool  (hidden) -> (sealed)\n", shown);
        assertEquals(
                "review " + id + " was rejected by lead: no",
                node.output("lead", "config review reject " + id + " --comment no"));
        assertEquals("", node.output("lead", "config review list --open"));
    }

    @Test
    void theSecretsOfALayerAreResealedInOneReview() {
        node.output("admin", "config protect --env prod --staged --stage 1:1h");
        var replica = node.server().node().replica();
        String oldKey = "1".repeat(64);
        try (TestServer before = TestServer.start(replica, SealingKeys.parse(List.of(oldKey)));
                TestServer after = TestServer.start(replica, SealingKeys.parse(List.of("2".repeat(64), oldKey)))) {
            for (String name : List.of("a", "b")) {
                node.output(
                        "admin",
                        "config set orders/prod/" + name + " --secret --emergency setup --endpoint 127.0.0.1:"
                                + before.port());
            }
            String endpoint = " --endpoint 127.0.0.1:" + after.port();
            String id = node.output("admin", "config secrets --reseal --review" + endpoint);
            assertContains("was applied as revision", node.output("lead", "config review approve " + id + endpoint));
            assertEquals(
                    2,
                    node.output("admin", "config secrets" + endpoint)
                            .lines()
                            .filter(line -> line.endsWith("current"))
                            .count());
        }
    }

    @Test
    void mistakesAreRefusedOrWarnedOf() {
        node.run("admin", "config protect").assertFails(ExitCode.USAGE, "either --env or --prefix");
        node.run("admin", "config set a 1 --review --emergency x").assertFails(ExitCode.USAGE, "cannot be combined");
        node.run("admin", "config set a 1}2 --review").assertFails(ExitCode.FAILED, "must be JSON");
        node.run("admin", "config delete orders/prod/po --review").assertFails(ExitCode.FAILED, "nothing to delete");
        node.run("admin", "config rollout start a hello --stage 5%:1h").assertFails(ExitCode.FAILED, "must be JSON");
        node.run("admin", "config rollout start a 1").assertFails(ExitCode.USAGE, "at least one stage");
        node.run("admin", "config rollout start a 1 --review").assertFails(ExitCode.USAGE, "at least one stage");
        node.run("admin", "config set a 1 --review --untried a").assertFails(ExitCode.USAGE, "the approval accepts");
        node.run("admin", "config protect --env prod --stage 1:1h").assertFails(ExitCode.USAGE, "requires --staged");
        node.run("admin", "config secrets --review").assertFails(ExitCode.USAGE, "require --reseal");
        node.run("admin", "config protect --env prd").assertFails(ExitCode.FAILED, "Did you mean prod?");
        node.run("admin", "config freeze --env asia").assertFails(ExitCode.FAILED, "--allow unknown-scope");
        assertContains(
                "--env prod covers those too", node.output("admin", "config freeze --prefix orders/prod/ --json"));
    }

    @Test
    void aMistypedNameIsReadOnlyOnceItIsDeclared() {
        String read = "config get --service orders --env pprod";
        node.run("dev", read).assertFails(ExitCode.FAILED, "\"parley service declare orders --env pprod\"");
        node.output("dev", "service declare orders --env pprod");
        assertEquals("{}", node.output("dev", read));
        node.output("admin", "config freeze --env pprod");

        node.run("dev", "config get --service order").assertFails(ExitCode.FAILED, "Did you mean orders?");
        node.output("dev", "service declare order");
        assertEquals("{}", node.output("dev", "config get --service order"));
        node.output("admin", "service delete order");
        node.run("dev", "config get --service order").assertFails(ExitCode.FAILED, "Did you mean orders?");
    }

    @Test
    void theDoctorNamesAnUnprotectedProfileThatIsReadWithAProtectedOne() throws IOException {
        node.server().get("/v1/config-apps/orders?profiles=prod,eu&client=web-1", node.header("dev"));
        node.server().get("/v1/config-apps/orders?profiles=test,us&client=web-2", node.header("dev"));
        node.output("admin", "config set orders/_schema {\"x-profiles\":[\"prod,asia\"]} --emergency setup");
        assertEquals(List.of("asia", "eu"), unprotectedProfiles());

        node.output("admin", "config protect --env eu,asia");
        assertEquals(List.of(), unprotectedProfiles());
    }

    private List<String> unprotectedProfiles() {
        CommandRun doctor = node.run("admin", "doctor");
        doctor.exitCode();
        return Pattern.compile("the environment (\\w+) is not protected")
                .matcher(doctor.outputSoFar())
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
