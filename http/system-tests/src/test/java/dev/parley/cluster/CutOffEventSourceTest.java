package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import dev.parley.coordination.TcpProxy;
import dev.parley.fixture.Chromium;
import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser watches through HAProxy, which balances connections round robin and checks no node's health. */
@Tag("extended")
@Tag("exhaustive")
final class CutOffEventSourceTest {
    @Test
    void anEventSourceGetsAChangeWithinAMinuteAfterItsNodeIsCutOff(@TempDir Path directory) throws Exception {
        try (var cluster = TestCluster.withRoomFor(3, directory);
                var http = HttpClient.newHttpClient();
                var chromium = new Chromium()) {
            cluster.set("cors.origins", cluster.url(1)).start(1, Map.of());
            cluster.awaitReady(1);
            String zooKeeper = cluster.joining(2, 1).get("zookeeper.connect");
            try (var link = TcpProxy.to(URI.create("tcp://" + zooKeeper).getPort());
                    var proxy = startProxy(directory, cluster)) {
                cluster.start(2, Map.of("zookeeper.connect", link.connectString(), "cluster.may-begin", "false"));
                cluster.awaitReady(2);
                Page page = chromium.open();
                page.navigate(cluster.url(1) + "/livez");
                page.evaluate("""
                        url => {
                          window.seen = [];
                          const source = new EventSource(url);
                          source.onmessage = message => seen.push(JSON.parse(message.data).events[0].value);
                          source.addEventListener('closing', () => seen.push('closing'));
                        }""", cluster.url(3) + "/v1/config-watch?path=flags/pay&from=1");
                set(http, cluster, "on");
                page.waitForCondition(() -> page.evaluate("seen").equals(List.of("on")));

                link.isolate();
                set(http, cluster, "off");

                page.waitForCondition(
                        () -> page.evaluate("seen.includes('off')").equals(true),
                        new Page.WaitForConditionOptions().setTimeout(60_000));
                assertEquals(List.of("on", "closing", "off"), page.evaluate("seen"), proxy.err()::toString);
            }
        }
    }

    private static ParleyProcess startProxy(Path directory, TestCluster cluster) throws IOException {
        Files.writeString(
                directory.resolve("haproxy.cfg"), """
                listen parley
                  mode tcp
                  timeout connect 1m
                  timeout client 15m
                  timeout server 15m
                  balance roundrobin
                  bind 127.0.0.1:%d
                  server n2 127.0.0.1:%d
                  server n1 127.0.0.1:%d
                """.formatted(cluster.port(3), cluster.port(2), cluster.port(1)));
        return ParleyProcess.startOther(directory, "/usr/sbin/haproxy", "-db", "-n", "200", "-f", "haproxy.cfg");
    }

    private static void set(HttpClient http, TestCluster cluster, String value) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(cluster.url(1) + "/v1/config/flags/pay?quorum=1&timeout=60s"))
                .PUT(HttpRequest.BodyPublishers.ofString("\"" + value + "\""));
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertTrue(response.statusCode() < 300, response::body);
    }
}
