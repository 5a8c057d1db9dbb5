package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.TestPorts;
import dev.parley.store.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three nodes of a released build are replaced by today's, one after the other, while clients write and read. Until the last
 * one is replaced, a node can be put back to the released build.
 */
@Tag("extended")
@ParameterizedClass
@MethodSource("releases")
final class ReleasedDataUpgradeTest {
    private static final int NODES = 3;
    private static final String CHAT = "/v1/chat/rooms/upgrade/messages";
    private static final String CHANNEL = "/v1/channels/upgrade/messages";
    private static final String ROLLED_OUT = "upgrade/pool";

    @TempDir
    Path directory;

    private final ReleasedDataFixture release;
    private final ReleasedDataAnswers answers;
    private final int port = TestPorts.free(NODES);
    private final String released;
    private final ReleasedDataNode[] running = new ReleasedDataNode[NODES + 1];
    private final List<ReleasedDataClient> clients = IntStream.range(port, port + NODES)
            .mapToObj(ReleasedDataClient::new)
            .toList();

    private final List<String> said = new ArrayList<>();
    private int replacements;

    ReleasedDataUpgradeTest(ReleasedDataFixture release) {
        this.release = release;
        answers = release.restoredAnswers().lasting();
        released = release.classPath();
    }

    /** The gate upgrades from the newest release, and from the one whose roll-outs follow former rules. */
    static Stream<Named<ReleasedDataFixture>> releases() {
        List<Named<ReleasedDataFixture>> all = ReleasedDataFixture.all().toList();
        return all.stream()
                .filter(release -> Tier.isExhaustive()
                        || release.equals(all.getLast())
                        || release.getName().equals("d2b292a0"));
    }

    @AfterEach
    void close() {
        for (ReleasedDataNode node : running) {
            if (node != null) {
                node.close();
            }
        }
    }

    /** Of node 1 to 3. */
    private ReleasedDataClient client(int node) {
        return clients.get(node - 1);
    }

    private void start(int node, String classPath) {
        String peers = IntStream.rangeClosed(1, NODES)
                .mapToObj(peer -> {
                    int http = port + peer - 1;
                    return peer + "=127.0.0.1:" + (http + 15_000) + ":" + (http + 20_000) + ":" + (http + 10_000) + "/"
                            + http;
                })
                .collect(Collectors.joining(","));
        running[node] = ReleasedDataNode.start(
                classPath,
                port + node - 1,
                directory.resolve("n" + node + ".out"),
                release.withSettings(
                        "node",
                        "--node.id=n" + node,
                        "--cluster.id=upgraded",
                        "--cluster.secret-file=" + directory.resolve("secret"),
                        "--http.port=" + (port + node - 1),
                        "--data.directory=" + directory.resolve("n" + node),
                        "--logging.file=-",
                        "--zookeeper.embedded.server-id=" + node,
                        "--zookeeper.embedded.peers=" + peers));
    }

    /** The backup of the release, restored by the release itself into the directory of the first node. */
    private void formReleasedCluster() throws IOException {
        Files.writeString(directory.resolve("secret"), "the-secret-of-this-test-alone\n");
        Path backup = directory.resolve("backup");
        release.unpackBackup(backup);
        try (ReleasedDataNode restore = ReleasedDataNode.start(
                released,
                port,
                directory.resolve("restore.out"),
                "restore",
                backup.toString(),
                "--data",
                directory.resolve("n1").toString(),
                "--cluster.id=upgraded")) {
            restore.succeed();
        }
        for (int node = 1; node <= NODES; node++) {
            start(node, released);
        }
        for (int node = 1; node <= NODES; node++) {
            running[node].ready();
        }
    }

    /** Stops one node, starts another build on its directory, and finds everything there through it. */
    private void replace(int node, String build, ReleasedDataLoad load) throws IOException {
        running[node].stop();
        start(node, build);
        running[node].ready();
        load.awaitProgress();
        replacements++;
        String where = "replacement " + replacements + ", node " + node
                + (build.equals(released) ? " of the released build" : " of today's build");
        ReleasedDataAnswers expected =
                build.equals(released) ? release.uncorrectedRestoredAnswers().lasting() : answers;
        expected.assertSame(client(node), where);
        answers.awaitProcess(client(node));
        if (release.hasUsersAndRollouts()) {
            ReleasedDataRollout.assertUnderWay(client(node), ROLLED_OUT, "50");
        }
        allHoldTheSame("after " + where);
        assertEquals(List.of(), load.violations(), where);
    }

    @Test
    void aClusterIsUpgradedNodeByNodeWhileItServes() throws IOException {
        String today = ReleasedDataNode.today();
        formReleasedCluster();
        try (var fleet = new ReleasedDataFleet(directory, clients)) {
            boolean hasFleet = release.folder().endsWith("d2b292a0");
            boolean hasTargets = release.folder().endsWith("d8884408");
            if (hasFleet) {
                fleet.startBeforeUpgrade(released);
            } else if (hasTargets) {
                fleet.startWithTargets(released);
            }
            upgradeUnderLoad(today);
            if (hasFleet) {
                fleet.assertRolloutsEndByFormerRules();
                fleet.assertReleasedClientsGetTodaysRules();
            } else if (hasTargets) {
                fleet.assertRolloutsEndByTodaysRules();
            }
        }
        for (ReleasedDataClient client : clients) {
            assertEquals(said, client.get(CHAT).findValuesAsText("text"), "the whole chat, in its order");
        }
        if (release.hasUsersAndRollouts()) {
            ReleasedDataNode.await("trial", () -> ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT) == 200);
            ReleasedDataRollout.assertFinishes(client(2), ROLLED_OUT, "50");
            ReleasedDataPermissions.assertEnforceable(client(3));
        }
        if (release.hasTrialsAndReviews()) {
            ReleasedDataTeams.assertReviewCompletes(client(3));
        }
        // One release that compares histories and one that does not are enough.
        if (release.folder().endsWith("cdb01ceb") || release.folder().endsWith(Recordings.RELEASES.getLast())) {
            aVoterFromBeforeTheUpgradeCannotSplitTheCluster(today);
        }
    }

    private void upgradeUnderLoad(String today) throws IOException {
        if (release.hasUsersAndRollouts()) {
            // The restore has ended the roll-outs of the fixture.
            ReleasedDataRollout.start(client(1), ROLLED_OUT, "50");
        }
        try (var load = new ReleasedDataLoad(clients)) {
            load.awaitProgress();
            say("released");
            replace(1, today, load);
            replace(2, today, load);
            say("mixed");
            if (release.hasTrialsAndReviews()) {
                assertEquals(200, ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT), "an upgraded node");
                assertEquals(200, ReleasedDataRollout.reportWithSession(client(3), ROLLED_OUT), "a released node");
            } else if (release.hasUsersAndRollouts()) {
                assertEquals(409, ReleasedDataRollout.reportWithSession(client(1), ROLLED_OUT), "an upgraded node");
                assertEquals(404, ReleasedDataRollout.reportWithSession(client(3), ROLLED_OUT), "a released node");
            }
            replace(2, released, load);
            running[2].stop();
            copy(directory.resolve("n2"), directory.resolve("n2-before-upgrade"));
            replace(2, today, load);
            replace(3, today, load);
            say("upgraded");
            load.finish();
            assertEquals(List.of(), load.violations());
        }
    }

    /** Node 2 forgets a write and forms a majority with node 3, which missed that write. Only node 1 still has it. */
    private void aVoterFromBeforeTheUpgradeCannotSplitTheCluster(String today) throws IOException {
        // A node that has not joined its cluster cannot check the permissions of users.
        String[] admin = {
            "Parley-Cluster-Secret",
            Files.readString(directory.resolve("secret")).strip()
        };
        running[3].close();
        ReleasedDataNode.await(
                "write",
                () -> client(1).sendJson("PUT", "/v1/kv/forgotten", "1", admin).status() / 100 == 2);
        running[1].close();
        running[2].close();
        Files.move(directory.resolve("n2"), directory.resolve("n2-lost"));
        Files.move(directory.resolve("n2-before-upgrade"), directory.resolve("n2"));
        start(2, today);
        start(3, today);
        running[2].ready();
        running[3].ready();

        start(1, today);
        ReleasedDataNode.await(
                "alarm", () -> client(3).send("GET", "/v1/status", admin).json().has("history_conflicts"));
        ReleasedDataNode.await("stop", () -> client(1)
                .send("GET", "/v1/status", admin)
                .json()
                .path("problem")
                .asText()
                .startsWith("history-conflict"));
        assertEquals(503, client(1).send("GET", "/v1/kv/forgotten", admin).status());
        ReleasedDataNode.await(
                "write",
                () -> client(3).sendJson("PUT", "/v1/kv/later", "1", admin).status() / 100 == 2);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    /** A write that is sent to every node is done once, and all nodes have the same history and the same keys after it. */
    private void allHoldTheSame(String when) {
        Set<String> states = clients.stream()
                .map(client -> {
                    JsonNode written = client.sendJson("PUT", "/v1/kv/state", "1", "Idempotency-Key", when)
                            .json();
                    String at = "?revision=" + written.path("revision").asText();
                    return written + " " + client.get("/v1/root" + at) + " " + client.get("/v1/digest" + at);
                })
                .collect(Collectors.toSet());
        assertEquals(1, states.size(), () -> when + " the nodes differ: " + states);
    }

    /** What goes over the links between nodes and not through the log: each node gets the messages of every other. */
    private void say(String text) {
        for (ReleasedDataClient client : clients) {
            String message = text + " through " + client.port();
            said.add(message);
            assertEquals(
                    201,
                    client.sendJson("POST", CHAT, "{\"text\":\"" + message + "\"}")
                            .status());
            assertEquals(
                    202,
                    client.sendJson("POST", CHANNEL, "{\"data\":\"" + message + "\"}")
                            .status());
            for (ReleasedDataClient reader : clients) {
                String what = "message '" + message + "' on port " + reader.port();
                ReleasedDataNode.await(
                        "chat " + what,
                        () -> reader.get(CHAT).findValuesAsText("text").contains(message));
                ReleasedDataNode.await(
                        "channel " + what,
                        () -> reader.get(CHANNEL).findValuesAsText("data").contains(message));
            }
        }
    }
}
