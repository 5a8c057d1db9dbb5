package dev.parley.consistency.workload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SingletonWorkloadTest {
    @Test
    void aProcessThatCannotMoveIsRestarted() throws IOException {
        assertEquals(Completion.ok(Json.of("restart")), migrate(409, "urn:parley:problem:process-immovable"));
    }

    @Test
    void aMigrationInDoubtIsNotFollowedByARestart() throws IOException {
        assertEquals(Completion.unknown(Json.of("migrate"), "504 about:blank"), migrate(504, "about:blank"));
    }

    /** Requests a migration from a stub server, which responds with the given problem but accepts any restart. */
    private static Completion migrate(int status, String problemType) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/processes/job:migrate", exchange -> {
            byte[] body = ("{\"type\":\"" + problemType + "\"}").getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.createContext("/v1/processes/job:restart", exchange -> {
            exchange.sendResponseHeaders(202, -1);
            exchange.close();
        });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (var node = new NodeClient(new Endpoints(List.of(url)).machines().getFirst(), Duration.ofSeconds(30))) {
            return SingletonWorkload.steer(node, "job", "migrate");
        } finally {
            server.stop(0);
        }
    }
}
