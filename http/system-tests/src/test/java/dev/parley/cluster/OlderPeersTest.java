package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.fixture.DirectoryContents;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node refuses to start beside older ones. These only claim to be older; {@code Version14UpgradeTest} has the real ones. */
@Tag("extended")
final class OlderPeersTest {
    @TempDir
    Path directory;

    @Test
    void aMemberIsRefusedBesideAnOlderOneUnlessItHasAlreadyServed() throws IOException {
        try (var cluster = TestCluster.withRoomFor(3, directory)) {
            cluster.startFounders(3);
            Path mark = cluster.data(1).resolve("identity/served");
            ParleyProcess.await("mark", () -> Files.exists(mark));
            cluster.stop(3);
            HttpServer older = statusAt(cluster.port(3), "\"cluster\":\"parley\",\"version\":\"1.4.0\"");
            try {
                cluster.start(1, cluster.founding(1, 3));
                cluster.awaitReady(1);

                // No release up to 1.5 has left the mark.
                cluster.stop(1);
                Files.delete(mark);
                assertRefused(cluster, "the node n3 at " + cluster.url(3) + " runs version 1.4.0", "stop all nodes");
            } finally {
                older.stop(0);
            }

            older = statusAt(cluster.port(3), "\"cluster\":\"parley\",\"version\":\"1.5.0\",\"format_level_max\":21");
            try {
                assertRefused(cluster, "holds format level 21", "without cluster.format-level-max");
            } finally {
                older.stop(0);
            }

            older = statusAt(cluster.port(3), "\"cluster\":\"another\",\"version\":\"1.4.0\"");
            try {
                cluster.start(1, cluster.founding(1, 3));
                cluster.awaitReady(1);
            } finally {
                older.stop(0);
            }
        }
    }

    private static void assertRefused(TestCluster cluster, String cause, String remedy) throws IOException {
        var before = DirectoryContents.ofNode(cluster.data(1));

        String refusal = assertThrows(StartFailure.class, () -> cluster.start(1, cluster.founding(1, 3)))
                .getMessage();

        assertTrue(refusal.contains(cause) && refusal.contains(remedy), refusal);
        assertEquals(before, DirectoryContents.ofNode(cluster.data(1)));
    }

    private static HttpServer statusAt(int port, String fields) throws IOException {
        byte[] status = ("{\"node\":\"n3\"," + fields + "}").getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/v1/status", exchange -> {
            exchange.sendResponseHeaders(200, status.length);
            exchange.getResponseBody().write(status);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void anEmptyNodeFindsTheOlderOneThroughZooKeeperAndDoesNotRegister() {
        try (var cluster = TestCluster.withRoomFor(2, directory);
                var client = new KvClient()) {
            cluster.startAs("0.1.0-SNAPSHOT", 1, Map.of());
            cluster.awaitReady(1);
            ParleyProcess.await(
                    "announcement",
                    () -> client.get(cluster.port(1), "/v1/members").body().contains("SNAPSHOT"));

            cluster.start(2, cluster.joining(2, 1));
            String refusal = assertThrows(StartFailure.class, () -> cluster.awaitReady(2))
                    .getMessage();

            assertTrue(refusal.contains("runs version 0.1.0-SNAPSHOT"), refusal);
            assertFalse(
                    client.get(cluster.port(1), "/v1/members?all=true").body().contains("\"n2\""));
        }
    }
}
