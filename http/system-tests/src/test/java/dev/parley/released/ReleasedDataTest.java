package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a released build wrote to disk is opened by today's, and all of it is there. */
@Tag("extended")
final class ReleasedDataTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(1);

    private ReleasedDataNode parley(String... arguments) {
        return ReleasedDataNode.start(ReleasedDataNode.today(), port, directory.resolve("printed"), arguments);
    }

    private ReleasedDataNode dev(ReleasedDataFixture release, Path data, String... flags) {
        Stream<String> command =
                Stream.of("dev", "--port", Integer.toString(port), "--data", data.toString(), "--logging.file=-");
        return parley(
                release.withSettings(Stream.concat(command, Stream.of(flags)).toArray(String[]::new)));
    }

    /** The node was killed while part of its state was in ZooKeeper's log alone. */
    @ParameterizedTest
    @MethodSource("dev.parley.released.ReleasedDataFixture#all")
    void theDataDirectoryOfALoneNodeIsOpenedWhole(ReleasedDataFixture release) {
        Path data = directory.resolve("data");
        release.unpackData(data);
        try (ReleasedDataNode process = dev(release, data)) {
            ReleasedDataClient node = process.ready();
            isAllThere(release.dataAnswers(), node);
            if (release.hasUsersAndRollouts()) {
                assertAuditLogVerifies(data);
                ReleasedDataRollout.assertFinishes(node, "pool/running", "50");
                ReleasedDataPermissions.assertEnforceable(node);
            }
            if (release.hasTrialsAndReviews()) {
                ReleasedDataTeams.assertTrialContinues(node);
                ReleasedDataTeams.assertReviewCompletes(node);
            }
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
        Path data = directory.resolve("data");
        full.unpackData(data);
        try (ReleasedDataNode process = dev(release, data, "--cluster.format-level-max=23")) {
            full.dataAnswers().assertSame(process.ready(), "a node that holds level 23");
        }
        try (ReleasedDataNode process = dev(release, data)) {
            ReleasedDataClient node = process.ready();
            ReleasedDataNode.await(
                    "new format level",
                    () -> node.get("/v1/members").at("/members/0/format_level").asInt() > 23);
            full.dataAnswers().lasting().assertSame(node, "a node at today's level");
            for (String mode : new String[] {"enforce", "observe"}) {
                assertFullLimitsMakeRoom(node, mode);
            }
            assertScrubMatches(node);
        }
    }

    /** Adds a report and a large remembered response, each of which must evict an item of the release. */
    private static void assertFullLimitsMakeRoom(ReleasedDataClient node, String mode) {
        String[] user = ReleasedDataPermissions.as("lea");
        assertEquals(
                204,
                node.sendJson("PUT", "/v1/access", "{\"mode\":\"" + mode + "\"}", user)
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
    void theBackupIsRestoredWholeIntoANewCluster(ReleasedDataFixture release) throws IOException {
        Path backup = directory.resolve("backup");
        Path data = directory.resolve("data");
        release.unpackBackup(backup);
        try (ReleasedDataNode restore = parley("restore", backup.toString(), "--data", data.toString(), "--json")) {
            restore.succeed();
        }
        JsonNode result = ReleasedDataClient.JSON.readTree(
                Files.readAllLines(directory.resolve("printed")).getLast());
        ReleasedDataAnswers answers = release.restoredAnswers()
                .withJump(
                        result.path("restored_revision").asLong(),
                        result.path("revision").asLong());
        try (ReleasedDataNode process = dev(release, data)) {
            ReleasedDataClient node = process.ready();
            isAllThere(answers, node);
            if (release.hasUsersAndRollouts()) {
                ReleasedDataPermissions.assertEnforceable(node);
            }
            if (release.hasTrialsAndReviews()) {
                ReleasedDataTeams.assertReviewCompletes(node);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cdb01ceb", "d2b292a0", "d8884408", "1ddae56f", "157ce3aa", "7f7f2fdb", "c8ef7c8a"})
    void aContinuousBackupIsRestoredWithItsLogEntries(String name) {
        ReleasedDataFixture release = ReleasedDataFixture.of(name);
        Path data = directory.resolve("data");
        try (ReleasedDataNode restore =
                parley("restore", release.folder().resolve("continuous").toString(), "--data=" + data)) {
            restore.succeed();
        }
        try (ReleasedDataNode process = dev(release, data)) {
            assertEquals(
                    "turquoise", process.ready().send("GET", "/v1/kv/colour").body());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"7c754ca1", "cdb01ceb", "d2b292a0", "d8884408", "1ddae56f", "157ce3aa", "7f7f2fdb", "c8ef7c8a"})
    void anEncryptedBackupIsRestored(String release) {
        Path folder = ReleasedDataFixture.of(release).folder();
        try (ReleasedDataNode restore = parley(
                "restore",
                folder.resolve("encrypted.backup").toString(),
                "--key-file=" + folder.resolve("encrypted.key"),
                "--data=" + directory.resolve("data"))) {
            restore.succeed();
        }
    }

    /** The lines that the release wrote must still match the hashes that it put into the ledger. */
    private void assertAuditLogVerifies(Path data) {
        try (ReleasedDataNode verify =
                parley("audit", "verify", data.resolve("audit").toString(), "--endpoint=http://127.0.0.1:" + port)) {
            verify.succeed();
        }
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
        String token = printer.at("/holders/0/token").asText();
        String waiting = printer.at("/waiting/0/owner").asText();
        assertEquals(
                200,
                node.sendJson("PUT", "/v1/kv/printer/queue", "2", "Parley-Fence", "printer:" + token)
                        .status(),
                "a write with the fence of a lock that is held");
        assertEquals(
                204, node.send("DELETE", "/v1/locks/printer/holders/" + token).status());
        assertEquals(
                waiting,
                node.get("/v1/locks/printer").at("/holders/0/owner").asText(),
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
        assertEquals("new", messages.get(messages.size() - 1).path("text").asText(), "the newest message is the last");

        String lease = node.get("/v1/leases").at("/items/0/id").asText();
        assertEquals(
                200, node.send("POST", "/v1/leases/" + lease + ":keepalive").status());
        assertScrubMatches(node);
    }

    private static void assertScrubMatches(ReleasedDataClient node) {
        assertEquals(202, node.send("POST", "/v1/scrub").status());
        ReleasedDataNode.await(
                "end of the scrub", () -> !node.get("/v1/scrub").path("running").asBoolean());
        assertEquals("matches", node.get("/v1/scrub").path("digest").asText());
    }
}
