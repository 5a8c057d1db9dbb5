package dev.parley.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one test of a real cluster that is cheap enough for every build. {@link ClusterProcessTest} goes much further. */
final class ClusterSmokeTest {
    @Test
    void threeProcessesAgreeAndTwoGoOnUntilTheThirdIsBack(@TempDir Path directory) throws IOException {
        int port = TestPorts.free(3);
        try (var client = new KvClient();
                var cluster = ParleyProcess.start(directory, "cluster", "--port", Integer.toString(port))) {
            cluster.awaitLine(line -> line.equals("ready"));
            ParleyProcess.await("the line that sets the endpoint", () -> cluster.err().stream()
                    .anyMatch(line -> line.startsWith("export PARLEY_ENDPOINT=http://127.0.0.1:" + port + ",")));
            // A busy machine may cause an election, during which requests are refused.
            ParleyProcess.await(
                    "write through n1", () -> client.put(port, "a", "1").status() / 100 == 2);
            assertEquals("1", firstAnswer(client, port + 1));

            ProcessHandle first = cluster.node("n1");
            first.destroyForcibly();
            cluster.awaitLine(line -> line.startsWith("n1 pid=" + first.pid() + " died"));
            ParleyProcess.await(
                    "write through n2", () -> client.put(port + 1, "a", "2").status() / 100 == 2);
            assertEquals("2", firstAnswer(client, port + 2));

            String restart = "kill -USR1 " + cluster.pid();
            ParleyProcess.await("the advice", () -> cluster.err().contains("to start n1 again, run: " + restart));
            new ProcessBuilder("sh", "-c", restart).start();
            cluster.awaitLine(line -> line.equals("n1 is ready again"));
            assertEquals("2", firstAnswer(client, port));
        }
    }

    /** The first read that is served must already show the last write. */
    private static String firstAnswer(KvClient client, int port) {
        KvClient.Answer served = await().until(
                        () -> client.get(port, "/v1/kv/a"), answer -> answer.status() > 0 && answer.status() < 500);
        return served.body();
    }
}
