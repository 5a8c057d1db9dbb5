package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.runtime.RestartRequired;
import dev.parley.http.node.runtime.StartFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** Recovers and restores clusters whose nodes run in this process. Their tables are rarely flushed, so recent writes are only in the log. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class DisasterTest {

    @TempDir
    Path directory;

    private TestCluster cluster;
    private final KvClient client = new KvClient();
    private final List<String> acknowledged = new ArrayList<>();
    private Optional<EmbeddedZooKeeper> zooKeeper = Optional.empty();

    @BeforeEach
    void prepare() {
        cluster = TestCluster.withRoomFor(4, directory).set("storage.flush-interval", "10m");
    }

    @AfterEach
    void close() {
        cluster.close();
        zooKeeper.ifPresent(EmbeddedZooKeeper::close);
        client.close();
    }

    @Test
    void aSurvivorKeepsItsWritesAndRefusesTheOldVoters() throws Exception {
        cluster.startFounders(3);
        cluster.start(4, cluster.joining(4, 1));
        cluster.awaitReady(4);
        ParleyProcess.await(
                "the replacement",
                () -> client.send(cluster.port(1), "POST", "/v1/members/n3:replace?by=n4", "")
                                .status()
                        == 204);
        write(1);
        Map<String, String> joined = cluster.joining(4, 1);
        long revision = revision(1);

        cluster.stop(1);
        assertTrue(recover(1).contains("the last revision is " + revision));
        assertRefused(1, peers(1), "is still running with different data");
        awaitWrite(2, "after-a-recovery-that-never-started");
        assertTrue(assertThrows(StartFailure.class, () -> cluster.joining(1, 2))
                .getMessage()
                .contains("without --join"));
        cluster.stopAll();

        // An old voter that starts first cannot be told yet, and offers the survivor its newer list of voters.
        cluster.start(2, peers(2));
        ParleyProcess.await(
                "a wait for ZooKeeper",
                () -> status(2).path("waiting_for").asString().contains("no majority"));
        cluster.start(1, peers(1));
        cluster.awaitReady(1);
        String reason = cluster.node(2).end().get(ParleyProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertTrue(reason.contains("a log that the cluster replaced"), reason);
        cluster.stop(2);
        assertRefused(4, joined, "replaced");
        assertNothingLost(1);
        assertEquals(
                List.of("n1"), json(1, "/v1/members?all=true").path("members").findValuesAsString("id"));

        Files.move(cluster.data(2), directory.resolve("lost"));
        Files.move(cluster.data(3).resolve("tables"), directory.resolve("old-tables"));
        cluster.start(2, peers(2));
        cluster.start(3, peers(3));
        awaitThreeVoters(2);
        cluster.stop(1);
        write(2);
        assertNothingLost(3);
    }

    @Test
    void writesThatOnlyOneVotersZooKeeperHoldsSurviveAMajorityThatForgotThem() throws IOException {
        cluster.startFounders(3);
        awaitChain(1);
        write(1);
        assertNothingLost(3);
        cluster.stop(2);
        saveCopy(2);
        cluster.start(2, peers(2));
        cluster.awaitReady(2);
        cluster.stop(3);
        long common = revision(1);
        write(1);
        cluster.stopAll();
        putCopyBack(2);
        cluster.start(2, peers(2));
        cluster.start(3, peers(3));
        awaitWrite(3, "forked");

        cluster.start(1, peers(1));
        awaitConflict(1, 3);
        assertEquals(
                503, client.get(cluster.port(1), "/v1/kv/k0?consistency=stale").status());
        awaitWrite(3, "still-serving");
        String advice = run(1, "doctor", "--endpoint", cluster.url(3));
        assertTrue(advice.contains("n1 (not serving) alone has revisions " + (common + 1) + " to "), advice);

        cluster.stopAll();
        assertEquals(acknowledged.subList(10, 20), keysIn(runAdvice(advice, "on n1: parley extract")));
        assertEquals(List.of("forked", "still-serving"), keysIn(runAdvice(advice, "on n3: parley extract")));
        runAdvice(advice, "on n1: parley recover");
        cluster.start(1, peers(1));
        assertNothingLost(1);
    }

    @Test
    void aFounderFromBeforeTheGrowthStopsAndStaysStopped() throws IOException {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        awaitChain(1);
        cluster.stop(1);
        saveCopy(1);
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        cluster.start(2, cluster.joining(2, 1));
        cluster.awaitReady(2);
        ParleyProcess.await(
                "the replacement",
                () -> client.send(cluster.port(2), "POST", "/v1/members/n1:replace?by=n2", "")
                                .status()
                        == 204);
        write(2);
        cluster.stop(1);
        putCopyBack(1);

        for (int starts = 0; starts < 2; starts++) {
            cluster.start(1, Map.of());
            awaitConflict(1, 2);
            assertEquals(503, client.put(cluster.port(1), "forked", "x").status());
            write(2);
        }

        cluster.stop(1);
        Files.move(cluster.data(1), directory.resolve("dropped"));
        cluster.start(1, cluster.joining(1, 2));
        assertNothingLost(1);
        ParleyProcess.await("the end of the alarm", () -> !status(2).has("history_conflicts"));
    }

    private static List<String> keysIn(String extract) {
        return extract.lines()
                .filter(line -> line.startsWith("{"))
                .map(line -> SharedJson.read(line.getBytes(StandardCharsets.UTF_8))
                        .at("/put/key")
                        .asString())
                .toList();
    }

    private void saveCopy(int node) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.data(node))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        directory.resolve("copy").resolve(cluster.data(node).relativize(file)));
            }
        }
    }

    private void putCopyBack(int node) throws IOException {
        Files.move(cluster.data(node), directory.resolve("forgotten"));
        Files.move(directory.resolve("copy"), cluster.data(node));
    }

    /** Quotas need a format level above the first, and the cluster rises to the newest level in one step. */
    private void awaitChain(int node) {
        ParleyProcess.await(
                "the newest format level",
                () -> client.send(cluster.port(node), "PUT", "/v1/quotas/unused/*", "{\"keys\":1}")
                                        .status()
                                / 100
                        == 2);
    }

    private void awaitWrite(int node, String key) {
        ParleyProcess.await(
                "a write", () -> client.put(cluster.port(node), key, "x").status() / 100 == 2);
    }

    private void awaitConflict(int stopped, int serving) {
        ParleyProcess.await(
                "the stop", () -> status(stopped).path("problem").asString().startsWith("history-conflict"));
        ParleyProcess.await("the alarm", () -> status(serving)
                .at("/history_conflicts/0/remote/active")
                .asString()
                .equals("false"));
    }

    /** Runs the first command in the doctor's advice that begins with this text. */
    private static String runAdvice(String advice, String beginning) {
        String line = advice.lines()
                .map(String::strip)
                .filter(text -> text.startsWith(beginning))
                .findFirst()
                .orElseThrow();
        return run(0, line.replaceAll("^.*?: parley | > .*$", "").split(" "));
    }

    @Test
    void aRestoredNodeServesAloneAndItsPeersTakeItsClusterId() {
        backUpOneNode();
        String clusterId = restore(1);
        cluster.start(2, peers(2));
        cluster.start(1, peers(1));
        cluster.awaitReady(1);
        assertNothingLost(1);

        assertThrows(RestartRequired.class, () -> cluster.awaitReady(2));
        cluster.start(2, peers(2));
        cluster.awaitReady(2);
        // The peer has copied the data, and restarts before it has asked for its vote.
        cluster.start(2, peers(2));
        cluster.awaitReady(2);
        restore(3);
        assertRefused(3, peers(3), "is still running with different data");
        Map<String, String> empty = new HashMap<>(peers(3));
        empty.put("data.directory", directory.resolve("empty").toString());
        empty.put("cluster.id", clusterId);
        cluster.start(3, empty);

        awaitThreeVoters(2);
        assertEquals(clusterId, status(2).path("cluster").asString());
        assertNothingLost(2);
    }

    @Test
    void aPromotedNodeReplacesAFounderAfterARestoreAndAfterARecovery() throws IOException {
        // At the first format level, two of three founders would wait a minute before they allow a change of the
        // voters.
        cluster.start(4, Map.of());
        awaitChain(4);
        backUpOneNode();
        Files.move(cluster.data(4), directory.resolve("original"));
        cluster.set("cluster.id", restore(1));
        replaceThirdFounder(1, 2);
        stopEachVoterInTurn();

        cluster.stopAll();
        Files.move(cluster.data(1), directory.resolve("lost-founder"));
        Files.move(cluster.data(4), directory.resolve("lost-replacement"));
        recover(2);
        replaceThirdFounder(2, 1);
        stopEachVoterInTurn();
    }

    /** Starts two of the three founders, and promotes n4. */
    private void replaceThirdFounder(int withData, int empty) throws IOException {
        cluster.start(withData, peers(withData));
        cluster.awaitReady(withData);
        cluster.start(empty, peers(empty));
        ParleyProcess.await(
                "two voters", () -> status(withData).at("/voters/live").asInt() == 2);
        cluster.start(4, cluster.joining(4, withData));
        // Until the cluster has three members, the empty founder would wait ten seconds for the third one's chat.
        List.of(4, empty).forEach(cluster::awaitReady);
        ParleyProcess.await(
                "the promotion",
                () -> client.send(cluster.port(4), "POST", "/v1/members/n4:promote", "")
                                .status()
                        == 204);
        awaitThreeVoters(withData);
        assertEquals(
                "server-id 4",
                Files.readAllLines(cluster.data(4).resolve("identity/ensemble")).getFirst());
    }

    private void stopEachVoterInTurn() {
        Map<Integer, Map<String, String>> settings = Map.of(1, peers(1), 2, peers(2), 4, cluster.joining(4, 1));
        // The second stop of n1 leaves only voters that have restarted.
        for (int voter : List.of(1, 2, 4, 1)) {
            cluster.stop(voter);
            cluster.running().forEach(other -> awaitWrite(other, "without-n" + voter));
            cluster.start(voter, settings.get(voter));
            cluster.awaitReady(voter);
        }
        cluster.running().forEach(this::assertNothingLost);
    }

    @Test
    void theFoundersOfARestoredClusterCanMove() throws IOException {
        backUpOneNode();
        cluster.set("cluster.id", restore(1));
        cluster.start(1, peers(1));
        cluster.awaitReady(1);
        List.of(2, 3).forEach(node -> cluster.start(node, peers(node)));
        List.of(1, 2, 3).forEach(this::awaitThreeVoters);
        Path stored = cluster.data(1).resolve("identity/ensemble");
        String agreed = Files.readAllLines(stored).getLast();

        for (List<Integer> moved : List.of(List.of(3), List.of(1, 2))) {
            cluster.stopAll();
            List.of(1, 2, 3).forEach(node -> cluster.start(node, peersAfterMoveOf(node, moved)));
            List.of(1, 2, 3).forEach(cluster::awaitReady);
        }

        // Version 1.4 leaves the former addresses in the agreed voters. With newer data, n2 must be the next leader.
        cluster.stop(1);
        write(2);
        cluster.stopAll();
        Files.writeString(stored, Files.readString(stored).replaceAll("committed .*", agreed));
        List.of(1, 2).forEach(node -> cluster.start(node, peersAfterMoveOf(node, List.of(1, 2))));
        assertNothingLost(1);
    }

    /** The moved servers have swapped their ports for the quorum and for elections. */
    private Map<String, String> peersAfterMoveOf(int node, List<Integer> moved) {
        List<Ports> ports = Stream.of(1, 2, 3)
                .map(founder -> {
                    Ports usual = Ports.derivedFrom(cluster.port(founder));
                    return moved.contains(founder)
                            ? new Ports(usual.client(), usual.election(), usual.quorum())
                            : usual;
                })
                .toList();
        return cluster.founding(node, ports);
    }

    @Test
    void aClusterMovesToAnExternalZooKeeperAndBack() {
        Map<String, String> external = startZooKeeper();
        backUpOneNode();
        String clusterId = restore(1);
        cluster.start(1, external);
        cluster.awaitReady(1);
        cluster.start(2, external);
        assertThrows(RestartRequired.class, () -> cluster.awaitReady(2));
        cluster.start(2, external);
        cluster.awaitReady(2);
        assertEquals(clusterId, status(2).path("cluster").asString());
        write(2);
        assertNothingLost(1);
        cluster.stopAll();

        assertTrue(recover(1).contains("kept the tables only"));
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        assertNothingLost(1);
        assertRefused(2, external, "a log that the cluster replaced");
        write(1);
        cluster.stopAll();

        recover(1);
        cluster.start(1, external);
        cluster.awaitReady(1);
        assertNothingLost(1);
        assertRefused(2, external, "replaced");
    }

    @Test
    void noEmptyClusterServesBesideARestoredOne() {
        Map<String, String> external = startZooKeeper();
        backUpOneNode();
        String backup = directory.resolve("backup").toString();
        run(0, "restore", backup, "--data", cluster.data(1).toString(), "--cluster.id", "orders");
        run(0, "restore", backup, "--data", cluster.data(3).toString(), "--copy");

        cluster.start(2, external);
        cluster.awaitReady(2);
        assertRefused(1, external, "delete /parley/parley in ZooKeeper");
        cluster.start(3, external);
        assertNothingLost(3);
        cluster.stopAll();

        Map<String, String> elsewhere =
                new HashMap<>(Map.of("zookeeper.connect", external.get("zookeeper.connect") + "/elsewhere"));
        cluster.start(1, elsewhere);
        assertNothingLost(1);
        elsewhere.put("data.directory", directory.resolve("empty").toString());
        assertRefused(2, elsewhere, "restored clusters with this node's secret (orders)");
    }

    @Test
    void damageInZooKeepersDirectoryIsFoundAndNoWriteIsDroppedSilently() throws IOException {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        write(1);
        cluster.stopAll();

        Path snapshot = flipBit("snapshot.", 30);
        assertTrue(run(1, "verify", cluster.data(1).toString()).contains(snapshot + " does not match its checksum"));
        flipBit("snapshot.", 30);
        Path log = flipBit("log.", 200);
        assertTrue(run(1, "recover", "--new-log", "--data", cluster.data(1).toString())
                .contains(log.toString()));
        flipBit("log.", 200);

        recover(1);
        recover(1);
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        assertNothingLost(1);
    }

    @Test
    void aWatchCannotResumeAfterARevisionThatTheSurvivorNeverSawCommitted() throws IOException {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        write(1);
        long confirmed = revision(1);
        Path mark = cluster.data(1).resolve("identity/committed");
        byte[] earlierMark = Files.readAllBytes(mark);
        write(1);
        cluster.stopAll();
        // The later entries now look like the proposals of a leader that was cut off.
        Files.write(mark, earlierMark);

        String printed = recover(1);
        assertTrue(printed.contains("the revisions after " + confirmed + " are unconfirmed"), printed);
        cluster.start(1, Map.of());
        assertNothingLost(1);
        String watch = "/v1/watch?prefix=k&wait=1s&from=";
        assertEquals(
                200,
                client.send(cluster.port(1), "GET", watch + (confirmed + 1), "", "Accept: application/json")
                        .status());
        assertEquals(
                410,
                client.send(cluster.port(1), "GET", watch + (confirmed + 2), "", "Accept: application/json")
                        .status());
    }

    @Test
    void verifyCoversTheChatHistory() throws IOException {
        cluster.start(1, Map.of());
        cluster.awaitReady(1);
        for (String text : List.of("first message", "second message")) {
            String body = "{\"text\":\"" + text + "\"}";
            ParleyProcess.await(
                    "a message",
                    () -> client.send(cluster.port(1), "POST", "/v1/chat/rooms/r/messages", body)
                                            .status()
                                    / 100
                            == 2);
        }
        cluster.stopAll();
        run(0, "verify", cluster.data(1).toString());

        Path journal;
        try (Stream<Path> files = Files.list(cluster.data(1).resolve("gossip/chat"))) {
            journal = files.filter(file -> file.getFileName().toString().startsWith("journal-"))
                    .findFirst()
                    .orElseThrow();
        }
        String content = Files.readString(journal, StandardCharsets.ISO_8859_1);
        Files.writeString(journal, content.replace("first message", "FIRST message"), StandardCharsets.ISO_8859_1);

        assertTrue(run(1, "verify", cluster.data(1).toString()).contains(journal + " has a damaged entry"));
    }

    private Path flipBit(String prefix, int offset) throws IOException {
        try (Stream<Path> files = Files.list(cluster.data(1).resolve("zookeeper/version-2"))) {
            Path file = files.filter(found -> found.getFileName().toString().startsWith(prefix))
                    .findFirst()
                    .orElseThrow();
            byte[] content = Files.readAllBytes(file);
            content[offset] ^= 1;
            return Files.write(file, content);
        }
    }

    // -- commands ---------------------------------------------------------------------------------------------------

    private String recover(int node) {
        return run(0, "recover", "--new-log", "--data", cluster.data(node).toString());
    }

    private void backUpOneNode() {
        cluster.start(4, Map.of());
        cluster.awaitReady(4);
        write(4);
        run(
                0,
                "backup",
                "--endpoint",
                cluster.url(4),
                "--out",
                directory.resolve("backup").toString());
        cluster.stop(4);
    }

    /** Returns the id of the new cluster. */
    private String restore(int node) {
        String printed = run(
                0,
                "restore",
                directory.resolve("backup").toString(),
                "--data",
                cluster.data(node).toString(),
                "--json");
        return SharedJson.read(printed.getBytes(StandardCharsets.UTF_8))
                .path("cluster")
                .asString();
    }

    private static String run(int exitCode, String... words) {
        var output = new ByteArrayOutputStream();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(output, StreamKind.OTHER),
                output,
                Map.of());
        assertEquals(exitCode, Main.run(List.of(words), terminal), () -> output.toString(StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8);
    }

    // -- the client -------------------------------------------------------------------------------------------------

    private void write(int node) {
        for (int count = 0; count < 10; count++) {
            String key = "k" + acknowledged.size();
            awaitWrite(node, key);
            acknowledged.add(key);
        }
    }

    private void assertNothingLost(int node) {
        for (String key : acknowledged) {
            ParleyProcess.await("a read of " + key, () -> {
                int status = client.get(cluster.port(node), "/v1/kv/" + key).status();
                assertTrue(status != 404, key + " is lost");
                return status == 200;
            });
        }
    }

    private void awaitThreeVoters(int node) {
        ParleyProcess.await(
                "three voters", () -> status(node).at("/voters/live").asInt() == 3);
    }

    /** The status is refreshed periodically, so its revision can lag behind an acknowledged write. */
    private long revision(int node) {
        // Stopping another node may have caused an election, during which reads are refused.
        return Awaitility.await("a revision")
                .atMost(ParleyProcess.PATIENCE)
                .until(() -> json(node, "/v1/kv?prefix=k&limit=1"), listing -> listing.has("revision"))
                .required("revision")
                .asLong();
    }

    private JsonNode status(int node) {
        return json(node, "/v1/status");
    }

    private JsonNode json(int node, String path) {
        KvClient.Answer answer = client.get(cluster.port(node), path);
        return SharedJson.read((answer.status() == 200 ? answer.body() : "{}").getBytes(StandardCharsets.UTF_8));
    }

    // -- nodes ------------------------------------------------------------------------------------------------------

    private Map<String, String> startZooKeeper() {
        var opening = EmbeddedZooKeeper.open(
                EmbeddedConfig.single(directory.resolve("external"), 0), true, Optional.empty(), fault -> {});
        zooKeeper = Optional.of(((EmbeddedZooKeeper.Opening.Started) opening).server());
        return Map.of("zookeeper.connect", zooKeeper.get().connectString());
    }

    private Map<String, String> peers(int node) {
        return cluster.founding(node, 3);
    }

    /** On a busy machine, the other node may answer only after this one has started. */
    private void assertRefused(int node, Map<String, String> flags, String reason) {
        cluster.start(node, flags);
        ParleyProcess.await("the refusal", () -> {
            String message;
            try {
                cluster.node(node).awaitReady(Duration.ofMillis(10));
                message = cluster.node(node).end().getNow("");
            } catch (StartFailure refusal) {
                message = refusal.getMessage();
            }
            assertTrue(message.isEmpty() || message.contains(reason), message);
            return !message.isEmpty();
        });
        cluster.stop(node);
    }
}
