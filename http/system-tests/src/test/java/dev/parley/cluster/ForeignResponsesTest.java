package dev.parley.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.BusyMachine;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three voters reach each other's HTTP ports through proxies, and each other's ZooKeeper ports directly. */
@Tag("extended")
final class ForeignResponsesTest {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final Pattern LEADS = Pattern.compile("^parley_zookeeper_leader\\S* 1", Pattern.MULTILINE);

    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final List<Sidecar> sidecars = new ArrayList<>();
    private TestCluster nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = TestCluster.atPort(TestPorts.free(2 * VOTERS.size()), directory);
        for (int node : VOTERS) {
            sidecars.add(new Sidecar(sidecarPort(node), nodes.port(node)));
        }
        VOTERS.forEach(node -> nodes.start(node, settings(node)));
        VOTERS.forEach(nodes::awaitReady);
    }

    @AfterEach
    void stop() throws IOException {
        nodes.close();
        client.close();
        for (Sidecar sidecar : sidecars) {
            sidecar.close();
        }
    }

    private int sidecarPort(int node) {
        return nodes.port(node + VOTERS.size());
    }

    private Map<String, String> settings(int node) {
        String peers = VOTERS.stream()
                .map(peer -> {
                    Ports ports = Ports.derivedFrom(nodes.port(peer));
                    int http = peer == node ? nodes.port(peer) : sidecarPort(peer);
                    return new ZooKeeperPeer(peer, "127.0.0.1", ports.quorum(), ports.election(), ports.client(), http)
                            .toString();
                })
                .collect(Collectors.joining(","));
        return new HashMap<>(Map.of(
                "zookeeper.embedded.server-id",
                Integer.toString(node),
                "zookeeper.embedded.peers",
                peers,
                "http.advertise-url",
                "http://127.0.0.1:" + sidecarPort(node)));
    }

    private String get(int node, String path) {
        return client.get(nodes.port(node), path).body();
    }

    private Optional<Integer> zooKeeperLeader() {
        return VOTERS.stream()
                .filter(node -> LEADS.matcher(get(node, "/metrics")).find())
                .findFirst();
    }

    private boolean accepts(int node) {
        return client.put(nodes.port(node), "k", "v").status() / 100 == 2;
    }

    @Test
    void proxiesCostNoQuorumAndAStrangerIsStillKeptOut() throws IOException {
        assertNodesRecognizeEachOther();
        electWhileProxiesAnswer(403, "denied", "HTTP 403 \\\"denied\\\"");
        electWhileProxiesAnswer(200, "{}", "HTTP 200 \\\"{}\\\"");
        electWhileProxiesAnswer(200, "", "HTTP 200 without a body");

        sidecars.forEach(Sidecar::pass);
        Map<String, String> stranger = settings(3);
        Path secret = Files.writeString(directory.resolve("other-secret"), "the-secret-of-another-cluster\n");
        stranger.put("cluster.secret-file", secret.toString());
        nodes.start(3, stranger);
        ParleyProcess.await(
                "the stranger to stay out",
                () -> nodes.node(3).waitsFor().contains("rejects this node's cluster secret"));
        ParleyProcess.await("writes without the stranger", () -> accepts(1) && accepts(2));
        assertNotEquals(200, client.get(nodes.port(3), "/readyz").status());
    }

    private void assertNodesRecognizeEachOther() {
        ParleyProcess.await("n1 to list an instance of n2", () -> {
            get(2, "/v1/config-apps/orders?profiles=prod&client=web-7");
            return get(1, "/v1/config-instances/orders").contains("web-7");
        });
        ParleyProcess.await("n1 to hear from all nodes", () -> get(1, "/v1/config-instances")
                .contains("\"unreachable\":[]"));
        for (String subject : List.of("load", "health", "diagnosis", "scrub", "audit")) {
            ParleyProcess.await(
                    "the " + subject + " of n2",
                    () -> client.get(nodes.port(1), "/v1/members/n2/" + subject).status()
                            == client.get(nodes.port(2), "/v1/" + subject).status());
        }
    }

    private void electWhileProxiesAnswer(int status, String body, String quote) throws IOException {
        for (Sidecar sidecar : sidecars) {
            sidecar.answer(status, body);
        }
        for (int node : VOTERS) {
            ParleyProcess.await("n" + node + " to quote " + quote, () -> get(node, "/v1/diagnosis")
                    .contains(quote));
            assertFalse(get(node, "/v1/status").contains("wrong_secret"));
        }
        assertEquals(503, client.get(nodes.port(1), "/v1/members/n2/load").status());
        ParleyProcess.await("n1 to miss the instances of the others", () -> get(1, "/v1/config-instances")
                .contains("\"unreachable\":[\"n2\",\"n3\"]"));
        int leader = await().atMost(BusyMachine.TIMEOUT)
                .until(this::zooKeeperLeader, Optional::isPresent)
                .orElseThrow();

        nodes.start(leader, settings(leader));

        nodes.awaitReady(leader);
        ParleyProcess.await("writes at all nodes", () -> VOTERS.stream().allMatch(this::accepts));
    }
}
