package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.fixture.TestCluster;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.command.EntryCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All nodes of an old cluster were killed, and start with today's program and their former settings. The addresses of the nodes are part
 * of their data, so each recording has fixed ports, which no other test uses.
 */
@Tag("extended")
final class ReleasedClusterTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final Pattern NEWEST_LEVEL =
            Pattern.compile("(?m)^parley_format_level(\\{.*})? " + EntryCodec.FORMAT_LEVEL + "(\\.0)?$");

    @TempDir
    Path directory;

    /** The third member never starts, and its format level cannot even store who has asked for its removal. */
    @Test
    void aDeadMemberOfTheFirstReleaseIsRemoved() throws IOException {
        ReleasedDataFixture release = ReleasedDataFixture.of("e7c9db6/three-nodes");
        release.unpackData(directory);
        try (TestCluster cluster = recordedCluster()) {
            start(cluster, 1);
            start(cluster, 2);
            ReleasedDataClient first = client(cluster, 1);
            ReleasedDataNode.await(
                    "remedy",
                    () -> first.get("/v1/status").path("waiting_for").asString().contains("without n3; start"));
            assertTrue(cluster.node(1).waitsFor().endsWith("parley members remove"), cluster.node(1)::waitsFor);
            assertEquals(503, first.send("GET", "/readyz").status());
            assertEquals(503, first.sendJson("PUT", "/v1/kv/new", "1").status());

            // The removal is refused until the session of the killed node has expired.
            ReleasedDataNode.await(
                    "removal", () -> new CommandRun(cluster.port(1), "members remove n3", new byte[0]).exitCode() == 0);

            cluster.awaitReady(1);
            release.dataAnswers().assertSame(first, "n1");
        }
    }

    @Test
    void aClusterOfTheFirstReleaseOpensWhole() throws IOException {
        assertOpensWhole("e7c9db6/three-nodes", cluster -> {});
    }

    @Test
    void aClusterOfVersion10OpensWhole() throws IOException {
        assertOpensWhole("d2b292a0/three-nodes", cluster -> {});
    }

    /** After a restore, version 1.4 gave a promoted node the server id of a lost founder. */
    @Test
    void aClusterWithAReusedServerIdOpensWholeAndRefusesTheLostFounder() throws IOException {
        assertOpensWhole("7f7f2fdb/reused-server-id", cluster -> {
            Map<String, String> lostFounder = assertDoesNotThrow(() -> settings(1));
            lostFounder.putAll(Map.of(
                    "node.id",
                    "n4",
                    "http.port",
                    Integer.toString(cluster.port(4)),
                    "zookeeper.embedded.server-id",
                    "3"));
            cluster.start(4, lostFounder);
            String refusal = assertThrows(StartFailure.class, () -> cluster.awaitReady(4))
                    .getMessage();
            assertTrue(refusal.contains("server id 3 belongs to a node that was promoted"), refusal);
        });
    }

    private void assertOpensWhole(String recording, Consumer<TestCluster> furtherChecks) throws IOException {
        ReleasedDataFixture release = ReleasedDataFixture.of(recording);
        release.unpackData(directory);
        try (TestCluster cluster = recordedCluster()) {
            startAndAssertWhole(cluster, release.dataAnswers());
            ReleasedDataNode.await(
                    "third voter",
                    () -> client(cluster, 1)
                                    .get("/v1/status")
                                    .at("/voters/live")
                                    .asInt()
                            == NODES.size());
            assertContinuesWithoutFirstNode(cluster);
            furtherChecks.accept(cluster);
        }
    }

    /** Below format level 8, ZooKeeper's ACLs use the cluster's secret as the password. The upgrade switches them to a derived one. */
    @Test
    void aClusterOnAnExternalEnsembleOpensWhole() throws IOException, InterruptedException {
        ReleasedDataFixture release = ReleasedDataFixture.of("7c754ca1/external-zookeeper");
        release.unpackData(directory);
        try (ReleasedDataNode ensemble = ReleasedDataNode.start(
                        ReleasedDataNode.today(),
                        ZooKeeperServerMain.class.getName(),
                        0,
                        directory.resolve("zookeeper.out"),
                        "zoo.cfg");
                TestCluster cluster = recordedCluster()) {
            startAndAssertWhole(cluster, release.dataAnswers());
            var stranger = new ZooKeeper(setting(1, "zookeeper.connect"), 30_000, event -> {});
            try {
                ensemble.awaitWhileAlive("derived password", () -> hasDerivedPassword(stranger));
            } finally {
                stranger.close();
            }
            assertContinuesWithoutFirstNode(cluster);
        }
    }

    private static boolean hasDerivedPassword(ZooKeeper stranger) {
        try {
            return stranger.exists("/parley/recorded" + DerivedPassword.MARKER, false) != null;
        } catch (KeeperException failure) {
            // Only a znode that exists has an ACL.
            return failure.code() == KeeperException.Code.NOAUTH;
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    private void startAndAssertWhole(TestCluster cluster, ReleasedDataAnswers answers) throws IOException {
        for (int node : NODES) {
            start(cluster, node);
        }
        NODES.forEach(cluster::awaitReady);
        for (int node : NODES) {
            ReleasedDataClient client = client(cluster, node);
            ReleasedDataNode.await("newest format level on n" + node, () -> NEWEST_LEVEL
                    .matcher(client.send("GET", "/metrics").body())
                    .find());
            answers.assertSame(client, "n" + node);
            answers.assertChatReadersResume(client);
        }
        answers.awaitProcess(client(cluster, 1));
    }

    /** Without the first node, a majority of the embedded servers needs the third one, which may have a reused server id. */
    private void assertContinuesWithoutFirstNode(TestCluster cluster) throws IOException {
        cluster.stop(1);
        ReleasedDataNode.await(
                "write without n1",
                () -> client(cluster, 2).sendJson("PUT", "/v1/kv/new", "1").status() / 100 == 2);
        start(cluster, 1);
        NODES.forEach(cluster::awaitReady);

        var written = client(cluster, 1).sendJson("PUT", "/v1/kv/new", "2");
        assertEquals(200, written.status(), written.body());
        String digest = "/v1/digest?revision=" + written.json().path("revision").asLong();
        for (int node : NODES) {
            assertEquals("2", client(cluster, node).send("GET", "/v1/kv/new").body());
            var answer = client(cluster, node).send("GET", digest);
            assertEquals(200, answer.status(), answer.body());
            assertEquals(client(cluster, 1).get(digest), answer.json(), "the digest of n" + node);
        }
    }

    private TestCluster recordedCluster() throws IOException {
        return TestCluster.atPort(Integer.parseInt(setting(1, "http.port")), directory)
                .withoutCommonSecret()
                .set("logging.file", "-")
                .set("cluster.secret", setting(1, "cluster.secret"));
    }

    private void start(TestCluster cluster, int node) throws IOException {
        Map<String, String> settings = settings(node);
        if (settings.remove("join") != null) {
            settings.putAll(cluster.joining(node, 1));
        }
        cluster.start(node, settings);
    }

    private String setting(int node, String name) throws IOException {
        return Objects.requireNonNull(settings(node).get(name), name);
    }

    private Map<String, String> settings(int node) throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String line : Files.readAllLines(directory.resolve("n" + node + ".properties"))) {
            String[] nameAndValue = line.split("=", 2);
            settings.put(nameAndValue[0], nameAndValue[1]);
        }
        return settings;
    }

    private static ReleasedDataClient client(TestCluster cluster, int node) {
        return new ReleasedDataClient(cluster.port(node));
    }
}
