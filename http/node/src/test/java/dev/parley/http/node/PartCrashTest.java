package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.TestPorts;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.runtime.NodeEnvironment;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A whole node, whose clock fails the part that is to crash. */
@Tag("slow")
final class PartCrashTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path directory;

    private final AtomicReference<String> victim = new AtomicReference<>("");
    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = TestPorts.free(1);

    private long nanos() {
        String name = Thread.currentThread().getName();
        if (victim.compareAndSet(name, "")) {
            throw new IllegalStateException("crashed on purpose");
        }
        return System.nanoTime();
    }

    private HttpResponse<String> send(String method, String path) {
        try {
            return http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .method(method, HttpRequest.BodyPublishers.ofString("1"))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException unanswered) {
            throw new AssertionError(unanswered);
        }
    }

    private JsonNode json(String path) {
        try {
            return JSON.readTree(send("GET", path).body());
        } catch (JacksonException malformed) {
            throw new AssertionError(malformed);
        }
    }

    /** {@code name reason} of what happened to a part. */
    private List<String> told(String part) {
        List<String> told = new ArrayList<>();
        for (JsonNode event : json("/v1/events?category=system&limit=1000").get("events")) {
            if (event.at("/data/subsystem").asString().equals(part)) {
                told.add((event.get("name").asString() + " "
                                + event.at("/data/reason").asString())
                        .strip());
            }
        }
        return told;
    }

    @Test
    @DisplayName("a part of a running node crashes and comes back alone, and both are told")
    void aPartComesBackWhileTheOthersServe() {
        var config = NodeConfig.from(new ConfigSources()
                .flag(Setting.DATA_DIRECTORY.key(), directory.toString())
                .flag(Setting.HTTP_PORT.key(), Integer.toString(port)));
        NodeEnvironment real = NodeEnvironment.real();
        try (var node = Node.open(
                config, "test", new NodeEnvironment(this::nanos, real.epochMillis(), real.ids(), real.secrets()))) {
            assertTrue(node.awaitReady(PATIENCE));
            await().atMost(PATIENCE)
                    .until(() -> json("/v1/system").get("status").asString().equals("ready"));
            for (String part : List.of("groups", "links", "hooks")) {
                assertEquals(List.of("subsystem_starting", "subsystem_ready"), told(part), part);
                victim.set(part);
                await().atMost(PATIENCE).until(() -> told(part).size() == 4);
                assertEquals(
                        List.of(
                                "subsystem_starting",
                                "subsystem_ready",
                                "subsystem_failed java.lang.IllegalStateException: crashed on purpose",
                                "subsystem_ready"),
                        told(part));
                assertEquals(2, send("PUT", "/v1/kv/" + part).statusCode() / 100);
                assertEquals(200, send("GET", "/readyz").statusCode());
            }
            assertEquals("ready", json("/v1/system").get("status").asString());
        }
    }
}
