package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every node shows what was put through any other, and what was acknowledged outlives SIGKILL. */
@Tag("extended")
final class ClusterProcessTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(4);
    private final KvClient client = new KvClient();

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    @DisplayName(
            "a formation that was killed is finished by the next start, one killed node stops nobody, all killed at once lose"
                    + " nothing, a fourth node joins if it knows the secret, and no node outlives a killed parent")
    void whatWasAcknowledgedOutlivesEveryKill() throws IOException {
        // All on the data of one cluster, because starting nodes is what takes the time.
        killTheFirstFormation();
        theOthersGoOnWithoutAKilledNode();
        Map<String, String> acknowledged = killAllWhileTheyServe();
        try (var cluster = cluster()) {
            for (int node = 0; node < 3; node++) {
                Map<String, String> found = new TreeMap<>();
                for (String key : acknowledged.keySet()) {
                    found.put(key, client.value(port + node, key));
                }
                assertEquals(acknowledged, found);
            }
            aFourthNodeJoinsWithTheSecretAndIsRefusedWithoutIt();

            List<ProcessHandle> nodes = handles(cluster);
            cluster.kill();
            ParleyProcess.await("end of the nodes", () -> nodes.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    private void killTheFirstFormation() {
        try (var cluster = ParleyProcess.start(directory, "cluster", "--port", Integer.toString(port))) {
            Path snapshots = directory.resolve("data/cluster/n1/zookeeper/version-2");
            ParleyProcess.awaitClosely("ZooKeeper's first files", () -> Files.exists(snapshots) || !cluster.isAlive());
            handles(cluster).forEach(ProcessHandle::destroyForcibly);
            cluster.awaitExit(ParleyProcess.PATIENCE);
        }
    }

    private void theOthersGoOnWithoutAKilledNode() throws IOException {
        // An outgoing connection may have a port that ZooKeeper usually has.
        try (var taken = new ServerSocket(port + 20_001, 1, InetAddress.getLoopbackAddress());
                var cluster = cluster()) {
            assertEquals(port + 20_001, taken.getLocalPort());
            assertTrue(cluster.out().stream()
                    .anyMatch(line -> line.matches("n2 pid=\\d+ url=http://127.0.0.1:" + (port + 1))));
            assertEquals(201, client.put(port, "greeting", "hello").status());
            assertEquals("hello", client.value(port + 1, "greeting"));
            assertEquals("hello", client.value(port + 2, "greeting"));

            ProcessHandle second = handles(cluster).get(1);
            second.destroyForcibly();
            cluster.awaitLine(line -> line.equals("n2 pid=" + second.pid() + " died exit=137"));
            ParleyProcess.await(
                    "write without n2",
                    () -> client.put(port, "after", "it died").status() == 201);
            ParleyProcess.await(
                    "read through n3", () -> client.value(port + 2, "after").equals("it died"));
            assertEquals(0, client.get(port + 1, "/livez").status());

            cluster.terminate();
            assertEquals(0, cluster.awaitExit(ParleyProcess.PATIENCE));
            assertTrue(handles(cluster).stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    private Map<String, String> killAllWhileTheyServe() {
        Map<String, String> acknowledged = new TreeMap<>();
        try (var cluster = cluster()) {
            assertEquals("it died", client.value(port + 1, "after"));
            assertEquals(200, client.put(port + 1, "after", "is back").status());
            assertFalse(cluster.out().contains("died"));

            for (int i = 0; i < 300; i++) {
                if (client.put(port + i % 3, "k" + i, "v" + i).status() == 201) {
                    acknowledged.put("k" + i, "v" + i);
                }
            }
            handles(cluster).forEach(ProcessHandle::destroyForcibly);
            assertEquals(ExitCode.FAILED, cluster.awaitExit(ParleyProcess.PATIENCE));
            assertTrue(
                    cluster.err().stream().anyMatch(line -> line.startsWith("parley: all nodes have exited")),
                    cluster.err().toString());
        }
        assertTrue(acknowledged.size() > 250, "only " + acknowledged.size() + " writes were acknowledged");
        return acknowledged;
    }

    private void aFourthNodeJoinsWithTheSecretAndIsRefusedWithoutIt() throws IOException {
        String url = "http://127.0.0.1:" + port;
        String own = Integer.toString(port + 3);
        Path wrong = Files.writeString(directory.resolve("wrong"), "this-is-not-the-secret\n");
        try (var refused = ParleyProcess.start(
                directory, "node", "--join", url, "--port", own, "--data", "n4", "--secret-file", wrong.toString())) {
            assertEquals(ExitCode.FAILED, refused.awaitExit(ParleyProcess.PATIENCE));
            assertEquals(
                    List.of("parley: the node at " + url
                            + " rejected the cluster secret; pass the correct secret with --secret-file"),
                    refused.err());
        }
        assertEquals(403, client.get(port, "/internal/v1/join").status());
        // The secret of ./data/cluster is found by itself.
        try (var fourth = ParleyProcess.start(directory, "node", "--join", url, "--port", own, "--data", "n4")) {
            fourth.awaitLine(line -> line.startsWith("ready "));
            assertEquals("hello", client.value(port + 3, "greeting"));
            assertEquals(
                    200, client.put(port + 3, "greeting", "from the fourth").status());
            assertEquals("from the fourth", client.value(port + 1, "greeting"));
            fourth.terminate();
            assertEquals(0, fourth.awaitExit(Duration.ofSeconds(10)));
            assertEquals(
                    List.of(),
                    Files.readAllLines(directory.resolve("n4/parley.log")).stream()
                            .filter(line -> line.contains("event=subsystem_failed"))
                            .toList(),
                    "what ends because it is told to has not failed");
        }
    }

    private ParleyProcess cluster() {
        var cluster = ParleyProcess.start(directory, "cluster", "--nodes", "3", "--port", Integer.toString(port));
        cluster.awaitLine(line -> line.equals("ready"));
        return cluster;
    }

    private static List<ProcessHandle> handles(ParleyProcess cluster) {
        return cluster.children().flatMap(Optional::stream).toList();
    }
}
