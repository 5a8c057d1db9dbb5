package dev.parley.disaster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.shared.client.Endpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

@Tag("extended")
final class ClustersApartTest {
    @TempDir
    Path directory;

    private final KvClient client = new KvClient();
    private final int port = TestPorts.free(4);
    private TestCluster nodes;

    @BeforeEach
    void prepare() {
        nodes = TestCluster.atPort(port, directory);
    }

    @AfterEach
    void close() {
        // The first node runs the ZooKeeper server that the others need to leave gracefully.
        nodes.running().reversed().forEach(nodes::stop);
        client.close();
    }

    /** The ZooKeeper server of a node lets in who knows the secret of the node's cluster. */
    private void guest(int number, String cluster) {
        nodes.start(
                number + 1,
                Map.of(
                        "node.id",
                        "g" + number,
                        "cluster.id",
                        cluster,
                        "zookeeper.connect",
                        "127.0.0.1:" + (port + 10_000)));
    }

    private JsonNode json(int node, String path) {
        KvClient.Answer answer = client.get(port + node, path);
        try {
            return answer.status() == 200 ? Endpoint.JSON.readTree(answer.body()) : MissingNode.getInstance();
        } catch (JacksonException malformed) {
            throw new AssertionError(answer.body(), malformed);
        }
    }

    private static Set<String> texts(JsonNode items, String field) {
        return new TreeSet<>(items.findValuesAsString(field));
    }

    @Test
    @DisplayName("clusters on one ensemble see nothing of each other, and count their own nodes only")
    void clustersOnOneEnsembleSeeNothingOfEachOther() {
        nodes.start(1, Map.of("node.id", "dev"));
        nodes.awaitReady(1);
        guest(1, "alpha");
        guest(2, "alpha");
        guest(3, "beta");
        List<Set<String>> members = List.of(Set.of("dev"), Set.of("g1", "g2"), Set.of("g1", "g2"), Set.of("g3"));
        for (int node = 0; node < members.size(); node++) {
            int each = node;
            ParleyProcess.await(
                    "its own members at " + each,
                    () -> texts(json(each, "/v1/members").path("members"), "id").equals(members.get(each)));
            assertEquals(
                    200, client.put(port + each, "k", "of " + members.get(each)).status() / 100 * 100);
            assertEquals(
                    members.get(each).size(),
                    json(each, "/v1/health").path("nodes").size());
        }
        assertEquals("of " + members.get(0), client.value(port, "k"));
        assertEquals("of " + members.get(1), client.value(port + 1, "k"));
        assertEquals("of " + members.get(3), client.value(port + 3, "k"));
        for (int node = 0; node < members.size(); node++) {
            int each = node;
            ParleyProcess.await("a leader of its own at " + each, () -> members.get(each)
                    .contains(json(each, "/v1/leader").path("leader").asString()));
            // A node can serve requests before the event of its arrival has been recorded.
            ParleyProcess.await("the events of its own nodes at " + each, () -> texts(
                            json(each, "/v1/events?category=cluster"), "node")
                    .containsAll(members.get(each)));
            JsonNode joined = json(each, "/v1/events?category=cluster").path("events");
            Set<String> named = texts(joined, "node");
            named.removeIf(String::isEmpty);
            assertEquals(members.get(each), named);
        }
    }
}
