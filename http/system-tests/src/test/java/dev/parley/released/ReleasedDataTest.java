package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * What a released build wrote to disk is opened by today's, and all of it is there. The cases mostly wait for the sessions of
 * the killed nodes to expire, so they run side by side.
 */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class ReleasedDataTest {
    @TempDir
    Path directory;

    private TestCluster cluster;
    private Path data;

    @BeforeEach
    void open() {
        cluster = TestCluster.withRoomFor(1, directory)
                .withoutCommonSecret()
                .withSealingKey()
                .set("logging.file", "-");
        data = cluster.data(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Starts or restarts the node under the name that {@code parley dev} gave it. */
    private ReleasedDataClient start(ReleasedDataFixture release, Map<String, String> further) {
        Map<String, String> settings = release.settings();
        settings.put("node.id", "dev");
        settings.putAll(further);
        cluster.start(1, settings);
        cluster.awaitReady(1);
        return new ReleasedDataClient(cluster.port(1));
    }

    private ReleasedDataClient start(ReleasedDataFixture release) {
        return start(release, Map.of());
    }

    /** Runs a command that must succeed, and returns its output. */
    private String parley(String line) {
        return new CommandRun(cluster.port(1), line, new byte[0]).output();
    }

    /** The node was killed while part of its state was in ZooKeeper's log alone. */
    @ParameterizedTest
    @MethodSource("dev.parley.released.ReleasedDataFixture#all")
    void theDataDirectoryOfALoneNodeIsOpenedWhole(ReleasedDataFixture release) {
        release.unpackData(data);
        ReleasedDataClient node = start(release);
        isAllThere(release.dataAnswers(), node);
        if (release.hasUsersAndRollouts()) {
            assertAuditLogVerifies();
            ReleasedDataRollout.assertFinishes(node, "pool/running", "50");
            ReleasedDataPermissions.assertEnforceable(node);
        }
        if (release.hasTrialsAndReviews()) {
            ReleasedDataTeams.assertTrialContinues(node);
            ReleasedDataTeams.assertReviewCompletes(node);
        }
    }

    /**
     * Version 1.5 has filled every limit that evicts, and its evictions are only in ZooKeeper's log. Level 24 evicts in another order, so
     * the node first holds level 23, and must evict what the release did. The new level then takes over the full limits.
     */
    @Test
    void theEvictionsOfVersion15AreReplayedByItsRules() {
        ReleasedDataFixture release = ReleasedDataFixture.of("c8ef7c8a");
        ReleasedDataFixture full = ReleasedDataFixture.of("c8ef7c8a/full-limits");
        full.unpackData(data);
        full.dataAnswers()
                .assertSame(start(release, Map.of("cluster.format-level-max", "23")), "a node that holds level 23");
        ReleasedDataClient node = start(release);
        ReleasedDataNode.await(
                "new format level",
                () -> node.get("/v1/members").at("/members/0/format_level").asInt() > 23);
        full.dataAnswers().lasting().assertSame(node, "a node at today's level");
        for (String mode : new String[] {"enforce", "observe"}) {
            assertFullLimitsMakeRoom(node, mode);
        }
        assertScrubMatches(node);
    }

    /** Adds a report and a large remembered response, each of which must evict an item of the release. */
    private static void assertFullLimitsMakeRoom(ReleasedDataClient node, String mode) {
        String[] user = ReleasedDataPermissions.as("lea");
        assertEquals(
                204,
                node.sendJson("PUT", "/v1/access", "{\"mode\":\"" + mode + "\",\"force\":true}", user)
                        .status());
        String report = """
                {"client":"%s","prefix":"pool/","revision":1,"status":"applied"}""".formatted(mode);
        assertEquals(201, node.sendJson("POST", "/v1/config-acks", report, user).status());
        assertEquals(
                1,
                node.send("GET", "/v1/config-acks?client=" + mode, user)
                        .json()
                        .path("items")
                        .size());

        String txn = """
                {"success":[{"put":{"key":"once/%s","value":"1"}},{"get":{"key":"large"}}]}""".formatted(mode);
        String[] headers = {user[0], user[1], "Idempotency-Key", mode};
        var first = node.sendJson("POST", "/v1/txn", txn, headers);
        assertEquals(200, first.status(), first.body());
        assertEquals(
                first.json().path("revision"),
                node.sendJson("POST", "/v1/txn", txn, headers).json().path("revision"),
                "the revision of a repeated request");
    }

    /** What a restore drops by design is not among the answers, which the release gave after a restore, too. */
    @ParameterizedTest
    @MethodSource("dev.parley.released.ReleasedDataFixture#all")
    void theBackupIsRestoredWholeIntoANewCluster(ReleasedDataFixture release) {
        Path backup = directory.resolve("backup");
        release.unpackBackup(backup);
        JsonNode result = ReleasedDataClient.parse(parley("restore " + backup + " --json" + restoreOptions()));
        ReleasedDataAnswers answers = release.restoredAnswers()
                .withJump(
                        result.path("restored_revision").asLong(),
                        result.path("revision").asLong());
        ReleasedDataClient node = start(release);
        isAllThere(answers, node);
        if (release.hasUsersAndRollouts()) {
            ReleasedDataPermissions.assertEnforceable(node);
        }
        if (release.hasTrialsAndReviews()) {
            ReleasedDataTeams.assertReviewCompletes(node);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cdb01ceb", "d2b292a0", "d8884408", "1ddae56f", "157ce3aa", "7f7f2fdb", "c8ef7c8a"})
    void aContinuousBackupIsRestoredWithItsLogEntries(String name) {
        ReleasedDataFixture release = ReleasedDataFixture.of(name);
        parley("restore " + release.folder().resolve("continuous") + restoreOptions());
        assertEquals("turquoise", start(release).send("GET", "/v1/kv/colour").body());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"7c754ca1", "cdb01ceb", "d2b292a0", "d8884408", "1ddae56f", "157ce3aa", "7f7f2fdb", "c8ef7c8a"})
    void anEncryptedBackupIsRestored(String release) {
        Path folder = ReleasedDataFixture.of(release).folder();
        parley("restore " + folder.resolve("encrypted.backup") + " --key-file " + folder.resolve("encrypted.key")
                + restoreOptions());
    }

    /** The recordings were written a hundred years ahead, and some have revisions that come from that clock. */
    private String restoreOptions() {
        return " --cluster.id restored --above 5000000000000000 --data " + data;
    }

    /** The lines that the release wrote must still match the hashes that it put into the ledger. */
    private void assertAuditLogVerifies() {
        parley("audit verify " + data.resolve("audit"));
    }

    private static void isAllThere(ReleasedDataAnswers answers, ReleasedDataClient node) {
        answers.assertSame(node, "a node of today's build");
        answers.assertChatReadersResume(node);
        answers.awaitProcess(node);
        goesOn(node);
    }

    /** What is new continues what was there. */
    private static void goesOn(ReleasedDataClient node) {
        JsonNode printer = node.get("/v1/locks/printer");
        String token = printer.at("/holders/0/token").asString();
        String waiting = printer.at("/waiting/0/owner").asString();
        assertEquals(
                200,
                node.sendJson("PUT", "/v1/kv/printer/queue", "2", "Parley-Fence", "printer:" + token)
                        .status(),
                "a write with the fence of a lock that is held");
        assertEquals(
                204, node.send("DELETE", "/v1/locks/printer/holders/" + token).status());
        assertEquals(
                waiting,
                node.get("/v1/locks/printer").at("/holders/0/owner").asString(),
                "the next in the queue has the lock");

        JsonNode orders = node.get("/v1/ledgers/orders/entries");
        JsonNode appended = node.sendJson("POST", "/v1/ledgers/orders/entries", "{\"key\":\"o-3\",\"value\":\"new\"}")
                .json();
        assertEquals(
                orders.path("last_sequence").asLong() + 1,
                appended.path("sequence").asLong());

        String room = "/v1/chat/rooms/lobby/messages";
        long before = node.get(room).path("messages").size();
        assertEquals(
                201,
                node.sendJson("POST", room, "{\"user\":\"bob\",\"text\":\"new\"}")
                        .status());
        JsonNode messages = node.get(room).path("messages");
        assertEquals(before + 1, messages.size());
        assertEquals(
                "new", messages.get(messages.size() - 1).path("text").asString(), "the newest message is the last");

        String lease = node.get("/v1/leases").at("/items/0/id").asString();
        assertEquals(
                200, node.send("POST", "/v1/leases/" + lease + ":keepalive").status());
        assertScrubMatches(node);
    }

    private static void assertScrubMatches(ReleasedDataClient node) {
        assertEquals(202, node.send("POST", "/v1/scrub").status());
        ReleasedDataNode.await(
                "end of the scrub", () -> !node.get("/v1/scrub").path("running").asBoolean());
        assertEquals("matches", node.get("/v1/scrub").path("digest").asString());
    }
}
