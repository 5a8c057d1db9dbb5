package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UnavailabilityTest {
    /** Streams that begin with a linearizable read. */
    private static final List<String> EVENTS = List.of(
            "/v1/watch?prefix=a&timeout=100ms",
            "/v1/config-watch?prefix=a&timeout=100ms",
            "/v1/ledgers/l/watch?timeout=100ms",
            "/v1/elections/e/watch?timeout=100ms",
            "/v1/processes/p/logs?timeout=100ms");

    /** A browser gives a stream up for good when the answer is not 200. */
    private static void comesBack(TestServer server, String path) {
        HttpReply stream = server.get(path, "Accept: text/event-stream");
        assertEquals(200, stream.status(), stream::toString);
        assertEquals("text/event-stream", stream.header("Content-Type").orElseThrow());
        assertTrue(stream.body().startsWith("retry: 1000\n\nevent: closing\ndata: {\"type\":\"urn:parley:problem:"));
        assertTrue(stream.body().endsWith("}\n\n"));
        assertEquals(503, server.get(path).status());
        assertEquals(
                503,
                server.get(path, "Accept: application/json, text/event-stream").status());
    }

    @Test
    void withoutTheLogWritesAndReadsAreRefusedAndStaleReadsGoOn() {
        try (TestServer server = TestServer.start()) {
            server.put("/v1/kv/before", "x");
            server.node().disconnect();
            server.node().awaitNotReady(Duration.ofSeconds(10));
            HttpReply ready = server.get("/readyz");
            assertEquals(503, ready.status());
            assertFalse(ready.json().get("ready").asBoolean());
            assertEquals("store", ready.json().at("/missing/0").asString());
            HttpReply write = server.put("/v1/kv/during?timeout=200ms", "x");
            assertEquals(503, write.status(), write::toString);
            assertEquals("not-applied", write.json().get("outcome").asString());
            assertTrue(write.header("Retry-After").isPresent());
            HttpReply read = server.get("/v1/kv/before?timeout=200ms");
            assertEquals(503, read.status());
            assertFalse(read.json().has("outcome"));
            HttpReply stale = server.get("/v1/kv/before?consistency=stale");
            assertEquals(200, stale.status());
            assertEquals("stale", stale.header("Parley-Consistency").orElseThrow());
            assertEquals(200, server.get("/readyz?consistency=stale").status());
            assertEquals(200, server.get("/livez").status());
            assertEquals(503, server.get("/readyz/linearizable_read").status());
            for (String check :
                    List.of("/livez/serializable_read", "/readyz/serializable_read", "/readyz/data_corruption")) {
                assertEquals("ok\n", server.get(check).body(), check);
            }
            assertEquals(404, server.get("/readyz/unknown").status());
            assertEquals(503, server.post("/v1/bulk", "").status());
            EVENTS.forEach(path -> comesBack(server, path));
            // what is malformed is so without a quorum too
            assertEquals(400, server.put("/v1/kv/%00", "x").status());
            assertEquals(405, server.send("PATCH", "/v1/kv/x", "").status());
            assertEquals(413, server.put("/v1/kv/x", "x".repeat(1_000_001)).status());
            server.node().reconnect();
            server.node().awaitReady(Duration.ofSeconds(10));
            assertEquals(404, server.get("/v1/kv/during").status());
        }
    }
}
