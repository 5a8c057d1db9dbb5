package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.StockZooKeeper;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on the server from Debian's package {@code zookeeper}, set up as a company might: with a required login and a hard quota. */
@Tag("extended")
final class DebianZooKeeperTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.free(1);
    private final HttpClient client = HttpClient.newHttpClient();
    private StockZooKeeper zooKeeper;

    @BeforeEach
    void startZooKeeper() {
        zooKeeper = new StockZooKeeper(directory);
        zooKeeper.start("word");
    }

    @AfterEach
    void stop() {
        client.close();
        zooKeeper.close();
    }

    private void configure(String password) throws IOException {
        Files.writeString(directory.resolve("password"), password + "\r\n");
        Files.writeString(directory.resolve("node.yaml"), """
                http:
                  port: %d
                zookeeper:
                  connect: %s
                  sasl:
                    user: parley
                    password-file: password
                """.formatted(port, zooKeeper.address()));
    }

    private void assertDoctorSays(String expected) {
        try (var doctor = ParleyProcess.start(directory, "doctor", "--config=node.yaml")) {
            doctor.awaitExit(Duration.ofMinutes(1));
            assertTrue(doctor.out().toString().contains(expected), () -> doctor.out() + " " + doctor.err());
        }
    }

    private HttpResponse<String> send(String method, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, BodyPublishers.ofString(body));
        return client.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    @Test
    void aNodeLogsInServesAndNamesAQuotaThatIsUsedUp() throws Exception {
        configure("wrong");
        assertDoctorSays("SASL login");
        configure("word");
        assertDoctorSays("lets this node create it");

        try (var node = ParleyProcess.start(directory, "node", "--config=node.yaml")) {
            node.awaitLine(line -> line.startsWith("ready "));
            assertEquals(201, send("PUT", "/v1/kv/a?timeout=30s", "1").statusCode());
            assertTrue(send("GET", "/v1/status", "").body().contains("\"entry_bytes_max\":10"));

            String server = zooKeeper.address();
            Process setQuota = zooKeeper.run(
                    "org.apache.zookeeper.ZooKeeperMain", "-server", server, "setquota", "-B", "100000", "/parley");
            assertEquals(0, setQuota.waitFor());
            HttpResponse<String> refused = send("PUT", "/v1/kv/large?timeout=30s", "x".repeat(200_000));
            assertEquals(507, refused.statusCode(), refused::body);
            assertTrue(refused.body().contains("zookeeper-quota"), refused::body);

            ParleyProcess.await(
                    "a small write", () -> send("PUT", "/v1/kv/b", "1").statusCode() / 100 == 2);
            assertEquals(404, send("GET", "/v1/kv/large?timeout=30s", "").statusCode());
            assertDoctorSays("the hard quota of 100000 bytes on /parley");
        }
    }
}
