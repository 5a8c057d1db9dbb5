package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import dev.parley.http.cli.fixture.CommandRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node that listens on every address tells its operator. */
@Tag("extended")
final class ExposedNodeTest {
    private static final String SECRET = "the-secret-of-this-node";
    private static final String PROOF = "Parley-Cluster-Secret: " + SECRET;

    @TempDir
    Path directory;

    private final int port = TestPorts.free(1);

    @Test
    void itIsExposedUntilItHasBothTlsAndRights() throws Exception {
        try (var client = new KvClient();
                var node = start()) {
            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(1, exposed(client));
            ParleyProcess.await(
                    "warning of plain text",
                    () -> warns("unencrypted connections", "parley cert create", "--tls.mode require"));
            ParleyProcess.await(
                    "warning of rights",
                    () -> warns("read and write everything", "parley admin", "parley access enforce"));

            put(client, "/v1/access/users/ann", "{\"roles\":[\"root\"],\"password\":\"that-of-ann\"}");
            put(client, "/v1/access", "{\"mode\":\"enforce\"}");
            assertEquals(1, exposed(client));
        }
        Path pki = directory.resolve("pki");
        assertEquals(0, CommandRun.exitCodeOf("cert", "create", "--out", pki.toString(), "n1=127.0.0.1"));
        try (var client = new KvClient(pki.resolve("ca.pem"));
                var node = start("--tls.directory=pki/n1/tls", "--tls.mode=require")) {
            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(0, exposed(client));
            put(client, "/v1/access", "{\"mode\":\"off\"}");
            assertEquals(1, exposed(client));
        }
    }

    private ParleyProcess start(String... more) {
        List<String> words = new ArrayList<>(List.of(
                "node",
                "--data=data",
                "--address=0.0.0.0",
                "--port=" + port,
                "--http.advertise-url=http://127.0.0.1:" + port));
        words.addAll(List.of(more));
        return ParleyProcess.start(directory, Map.of("PARLEY_CLUSTER_SECRET", SECRET), words.toArray(String[]::new));
    }

    /** A cluster that has just begun refuses rights with 503, until it has agreed on the format of its log. */
    private void put(KvClient client, String path, String body) {
        ParleyProcess.await("change of " + path, () -> {
            KvClient.Answer answer = client.send(port, "PUT", path + "?timeout=15s", body, PROOF);
            assertTrue(answer.status() / 100 == 2 || answer.status() == 503, answer::toString);
            return answer.status() != 503;
        });
    }

    private double exposed(KvClient client) {
        return client.send(port, "GET", "/metrics", "", PROOF)
                .body()
                .lines()
                .filter(line -> line.startsWith("parley_exposed"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private boolean warns(String... words) {
        try {
            return Files.readAllLines(directory.resolve("data/parley.log")).stream()
                    .anyMatch(line ->
                            line.contains("WARN") && List.of(words).stream().allMatch(line::contains));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
