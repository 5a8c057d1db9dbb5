package dev.parley.http.api.instance;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.TestServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class ConfigInstanceResourceTest {
    private static final String APP = "/v1/config-apps/orders?profiles=prod&consistency=stale&client=";
    private static final String INSTANCES = "/v1/config-instances/orders";

    private final TestServer server = TestServer.start();

    @AfterEach
    void stop() {
        server.close();
    }

    private void readAndReport(String name, String zone, String status) {
        long revision = server.get(APP + name + ",zone=" + zone).revision();
        server.post(
                "/v1/config-acks",
                "{\"client\":\"%s\",\"prefix\":\"orders/prod/\",\"revision\":%d,\"status\":\"%s\",\"reason\":\"too large\"}"
                        .formatted(name, revision, status));
    }

    @Test
    void eachInstanceHasOneState() {
        server.node().useNewestFormat();
        server.put("/v1/config/orders/prod/old", "1");
        server.put("/v1/config/orders/prod/pool", "1");
        readAndReport("a", "b", "applied");
        server.delete("/v1/config/orders/prod/old");
        readAndReport("b", "b", "applied");
        readAndReport("c", "b", "rejected");
        server.put("/v1/config/orders/prod/pool", "1");
        server.post(
                "/v1/config-rollouts",
                "{\"changes\":[{\"path\":\"orders/prod/pool\",\"value\":2}],\"stages\":[{\"labels\":\"zone=a\",\"for\":\"1h\"}]}");
        readAndReport("d", "a", "applied");
        List.of("a", "b", "c").forEach(name -> server.get(APP + name + ",zone=b"));

        JsonNode all = server.get(INSTANCES + "?profiles=prod").json();
        assertEquals(List.of("behind", "current", "rejected", "canary"), all.findValuesAsString("state"));
        assertEquals(List.of("too large"), all.findValuesAsString("reason"));
        String next = server.get(INSTANCES + "?limit=3").json().get("next").asString();
        assertEquals(
                List.of("d"), server.get(INSTANCES + "?after=" + next).json().findValuesAsString("client"));
        assertEquals(
                0, server.get(INSTANCES + "?profiles=dev").json().get("items").size());
        assertEquals(403, server.get("/internal" + INSTANCES).status());
        assertEquals(403, server.get("/internal/v1/config-instances").status());
        assertEquals(
                "[{\"application\":\"orders\",\"current\":1,\"behind\":1,\"canary\":1,\"rejected\":1,\"unknown\":0}]",
                server.get("/v1/config-instances").json().get("items").toString());
    }

    @Test
    void aDeletionAloneLeavesAnInstanceBehind() {
        server.put("/v1/config/orders/prod/old", "1");
        server.put("/v1/config/orders/prod/pool", "1");
        readAndReport("a", "b", "applied");
        server.delete("/v1/config/orders/prod/old");
        assertEquals(List.of("behind"), server.get(INSTANCES).json().findValuesAsString("state"));
    }

    @Test
    @Tag("extended")
    void aWaitingInstanceStaysWithoutWritesWhileAnAbsentOneGoes() {
        server.put("/v1/config/orders/prod/pool", "1");
        String tag = server.get(APP + "waiting").header("ETag").orElseThrow();
        long before = server.node().replica().status().revision();
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + APP + "waiting"))
                .headers("If-None-Match", tag, "Prefer", "wait=300")
                .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var poll = http.sendAsync(request, HttpResponse.BodyHandlers.discarding());
            server.get(APP + "absent");

            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                            () -> server.get(INSTANCES + "?consistency=stale")
                                    .json()
                                    .findValuesAsString("state"),
                            List.of("gone", "current")::equals);
            long writes = server.node().replica().status().revision() - before;
            poll.cancel(true);
            assertEquals(0, writes);
        }
    }
}
