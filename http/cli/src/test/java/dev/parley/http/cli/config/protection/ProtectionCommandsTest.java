package dev.parley.http.cli.config.protection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for protections, freezes and reviews, and the options that they add to other commands. */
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

    private String canaryValues() {
        return node.output("dev", "config get --app orders --profile prod --client web-1,zone=a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        set orders/prod/pool 1.10                            | {"pool":1.10}
        set orders/prod/pool 30 --stage zone=a:1h            | {"pool":30}
        delete orders/prod/pool                              | {}
        delete --prefix orders/                              | {}
        rollback orders/ 2                                   | {"pool":10}
        apply FILE --profiles prod                           | {"pool":40}
        rollout start orders/prod/pool 50 --stage zone=a:1h  | {"pool":50}
        """)
    void aChangeNeedsAnApprovalOrAnEmergency(String words, String expected) throws IOException {
        Path file = Files.writeString(directory.resolve("orders-prod.yml"), "pool: 40");
        String command = "config " + words.replace("FILE", file.toString());
        node.run("dev", command).assertFails(ExitCode.FAILED, "repeat the command with --review");
        node.run("dev", command + " --emergency outage").assertFails(ExitCode.FAILED, "manage config");

        node.output("admin", "config protect --profile prod --staged");
        String id = node.output("dev", command + " --review --stage zone=a:1h");
        assertEquals("{\"pool\":20}", canaryValues());
        String rollout =
                node.output("lead", "config review approve " + id).replace("review " + id + " started roll-out ", "");
        assertEquals(expected, canaryValues());
        assertContains(
                "by dev  (approved by lead in review " + id + ")", node.output("dev", "config history --limit 1"));

        node.output("dev", "config rollout abort " + rollout);
        node.output("admin", command + " --emergency outage");
        assertEquals(expected, canaryValues());
        assertContains("(emergency declared by admin: outage)", node.output("dev", "config history --limit 1"));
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
        node.run("admin", "config protect").assertFails(ExitCode.USAGE, "either --profile or --prefix");
        node.run("admin", "config set a 1 --review --emergency x").assertFails(ExitCode.USAGE, "cannot be combined");
        node.run("admin", "config set a 1}2 --review").assertFails(ExitCode.FAILED, "must be JSON");
        node.run("admin", "config delete orders/prod/po --review").assertFails(ExitCode.FAILED, "nothing to delete");
        node.run("admin", "config rollout start a hello --stage 5%:1h").assertFails(ExitCode.FAILED, "must be JSON");
        node.run("admin", "config secrets --review").assertFails(ExitCode.USAGE, "require --reseal");
        assertContains(
                "no application has the profile prd", node.output("admin", "config protect --profile prd --json"));
        assertContains(
                "--profile prod covers those too", node.output("admin", "config freeze --prefix orders/prod/ --json"));
    }

    @Test
    void theDoctorNamesAnUnprotectedProfileThatIsReadWithAProtectedOne() throws IOException {
        node.server().get("/v1/config-apps/orders?profiles=prod,eu&client=web-1", node.header("dev"));
        node.server().get("/v1/config-apps/orders?profiles=test,us&client=web-2", node.header("dev"));
        node.output("admin", "config set orders/_schema {\"x-profiles\":[\"prod,asia\"]} --emergency setup");
        assertEquals(List.of("asia", "eu"), unprotectedProfiles());

        node.output("admin", "config protect --profile eu,asia");
        assertEquals(List.of(), unprotectedProfiles());
    }

    private List<String> unprotectedProfiles() {
        CommandRun doctor = node.run("admin", "doctor");
        doctor.exitCode();
        return Pattern.compile("the profile (\\w+) is not protected")
                .matcher(doctor.outputSoFar())
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
