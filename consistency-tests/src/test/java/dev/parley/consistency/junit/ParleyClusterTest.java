package dev.parley.consistency.junit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Endpoints;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
@Tag("containers")
class ParleyClusterTest {
    @Test
    void aMissingImageSaysHowToBuildIt() {
        try (var cluster = new ParleyCluster(1).withImage("parley:absent")) {
            String message =
                    assertThrows(IllegalStateException.class, cluster::start).getMessage();

            assertTrue(message.contains("no image parley:absent; run docker/build"), message);
        }
    }

    @Test
    void faultsTakeEffectTogetherAndHealingKeepsTheData() throws Exception {
        try (var cluster = new ParleyCluster(3)) {
            cluster.start();
            Duration patient = Duration.ofMinutes(1);
            Duration brief = Duration.ofSeconds(1);
            String first = cluster.leader();
            String url = cluster.endpoint(first);
            await().atMost(patient)
                    .until(() -> send(url, "PUT", "/v1/kv/a", patient).success());

            cluster.isolate(first);
            assertFalse(send(url, "PUT", "/v1/kv/b", brief).success());
            assertTrue(send(url, "GET", "/livez", patient).success());
            String second = cluster.leader();
            assertNotEquals(first, second);

            cluster.pause(second);
            assertEquals(
                    0, send(cluster.endpoint(second), "GET", "/livez", brief).status());
            assertThrows(IllegalStateException.class, cluster::leader);
            cluster.kill(second);
            assertEquals(
                    0, send(cluster.endpoint(second), "GET", "/livez", brief).status());
            cluster.restart(second);
            cluster.pause(first);

            cluster.heal();
            for (String endpoint : cluster.endpoints()) {
                await().atMost(patient).until(() -> send(endpoint, "GET", "/v1/kv/a", patient)
                        .text()
                        .equals("1"));
            }
            assertThrows(IllegalArgumentException.class, () -> cluster.kill("n4"));
            assertThrows(IllegalArgumentException.class, () -> cluster.check("bank", brief, "wipe-tables"));
        }
    }

    private static Reply send(String url, String method, String path, Duration timeout) {
        try (var client = new NodeClient(
                new Endpoints(List.of(URI.create(url))).machines().getFirst(), timeout)) {
            return client.send(method, path, Map.of(), "1");
        }
    }
}
