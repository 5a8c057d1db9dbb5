package dev.parley.http.node.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrometheusClientTest {
    @TempDir
    Path directory;

    private HttpServer server;
    private volatile String request = "";

    /** Responds with the status that the query names, and with a large body if that is 200. */
    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                request = exchange.getRequestURI().getPath() + " "
                        + exchange.getRequestHeaders().getFirst("Authorization");
                int status =
                        Integer.parseInt(exchange.getRequestURI().getQuery().replaceFirst(".*query=", ""));
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(new byte[status == 200 ? 1 << 20 : 1]);
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ConfigSources sources() {
        return new ConfigSources()
                .flag(
                        "prometheus.url",
                        "http://127.0.0.1:" + server.getAddress().getPort() + "/prom/");
    }

    private static PrometheusClient client(ConfigSources sources) {
        return new PrometheusClient(NodeConfig.from(sources).prometheus().orElseThrow());
    }

    @Test
    void credentialsAreReadForEachQuery() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "\uFEFFfirst\r\n");
        ConfigSources sources = sources().flag("prometheus.secret-file", secret.toString());
        try (var bearer = client(sources);
                var basic = client(sources.flag("prometheus.user", "u"))) {
            assertTrue(bearer.evaluate("401").detail().contains("credentials"));
            assertEquals("/prom/api/v1/query Bearer first", request);
            Files.writeString(secret, "p");
            basic.evaluate("401");
            assertEquals("/prom/api/v1/query Basic dTpw", request);
            Files.delete(secret);
            assertTrue(basic.evaluate("401").detail().contains("prometheus.secret-file"));
        }
    }

    @Test
    void aHugeResultIsInconclusive() {
        try (var client = client(sources())) {
            assertTrue(client.evaluate("200").detail().contains("larger than 256 KiB"));
        }
    }

    @Test
    void aPasswordInTheUrlIsRefusedWithoutBeingPrinted() {
        var refused = assertThrows(
                ConfigException.class,
                () -> client(new ConfigSources().flag("prometheus.url", "http://u:hunter2@127.0.0.1")));
        assertFalse(refused.getMessage().contains("hunter2"));
    }
}
