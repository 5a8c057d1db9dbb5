package dev.parley.http.node.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.peer.ClusterLookup.Patience;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterLookupTest {
    private static final String ANSWER = "{\"cluster\":\"c\",\"zookeeper_connect\":\"zk:1\"}";

    private final AtomicInteger asked = new AtomicInteger();
    private HttpServer server;
    private String url = "";

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        url = "http://127.0.0.1:" + server.getAddress().getPort();
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ClusterLookup.Answer ask(Duration answer, Duration all) {
        var sources = new ConfigSources()
                .flag("cluster.secret", "0123456789abcdef")
                .flag("data.directory", directory.toString());
        return ClusterLookup.ask(url, NodeConfig.from(sources), new Patience(answer, all));
    }

    @Test
    void aNodeThatHasMuchToDoIsAskedAgain() {
        server.createContext("/", exchange -> {
            int status = asked.incrementAndGet() == 2 ? 503 : 200;
            if (asked.get() > 1) { // the first question stays without an answer
                exchange.sendResponseHeaders(status, ANSWER.length());
                exchange.getResponseBody().write(ANSWER.getBytes(StandardCharsets.UTF_8));
                exchange.close();
            }
        });

        assertEquals(new ClusterLookup.Answer("c", "zk:1"), ask(Duration.ofMillis(500), Duration.ofMinutes(1)));
    }

    @ParameterizedTest
    @CsvSource({"403, {}", "404, {}", "200, <html>", "200, {}"})
    void whereWaitingDoesNotHelpTheNodeGivesUpAtOnce(int status, String body) {
        server.createContext("/", exchange -> {
            asked.incrementAndGet();
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });

        String why = assertThrows(StartFailure.class, () -> ask(Duration.ofSeconds(10), Duration.ofMinutes(1)))
                .getMessage();
        assertTrue(why.contains("is not a Parley node (HTTP " + status + " \"" + body + "\")"), why);
        assertEquals(1, asked.get());
    }

    @Test
    void itDoesNotWaitForever() {
        server.stop(0);

        String why = assertThrows(StartFailure.class, () -> ask(Duration.ofSeconds(10), Duration.ofMillis(200)))
                .getMessage();
        assertTrue(why.startsWith("no node responds at " + url), why);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"gone:1 | a:1,b:1,gone:1/parley", "b:1,a:1 | a:1,b:1/parley", "nat:1/own | a:1,b:1,nat:1/own"})
    void configuredServersDoNotHideTheCurrentOnes(String configured, String expected) {
        var settings = (ZooKeeperSettings.External)
                ZooKeeperSettings.from(new ConfigSources().flag("zookeeper.connect", configured));
        assertEquals(expected, new ClusterLookup.Answer("c", "a:1,b:1/parley").connectWith(settings));
    }
}
