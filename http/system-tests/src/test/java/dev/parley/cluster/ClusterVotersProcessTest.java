package dev.parley.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.node.ClusterLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code parley cluster --voters}. */
final class ClusterVotersProcessTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(3);

    @Test
    void nodesBeyondTheWantedVotersDoNotFoundTheEnsemble() {
        assertEquals(3, ClusterLayout.in(directory, 5, port, 3).zookeeper().size());
    }

    @Test
    @Tag("extended")
    void aClusterOfOneNodeGrowsToThreeVotersAndRestartsWithThem() {
        try (var client = new KvClient()) {
            run(
                    () -> assertEquals(
                            201,
                            client.put(port, "greeting?timeout=60s", "hello").status()),
                    "--nodes=1");
            Runnable threeVote = () -> {
                ParleyProcess.await("three live voters", () -> client.get(port + 2, "/v1/status")
                        .body()
                        .contains("\"voters\":{\"total\":3,\"live\":3,"));
                // A change of the voters may cause an election, during which reads are refused.
                KvClient.Answer served = await().until(
                                () -> client.get(port + 2, "/v1/kv/greeting"),
                                answer -> answer.status() > 0 && answer.status() < 500);
                assertEquals("hello", served.body());
            };
            run(threeVote, "--nodes=3", "--voters=3");
            run(threeVote, "--nodes=3");
        }
    }

    private void run(Runnable whileReady, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("cluster", "--port=" + port));
        arguments.addAll(List.of(flags));
        try (var cluster = ParleyProcess.start(directory, arguments.toArray(String[]::new))) {
            cluster.awaitLine(line -> line.equals("ready"));
            whileReady.run();
            cluster.terminate();
            assertEquals(0, cluster.awaitExit(ParleyProcess.PATIENCE));
        }
    }
}
