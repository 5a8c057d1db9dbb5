package dev.parley.http.api.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.RequestLimits;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.SseClient;
import dev.parley.http.server.TestServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A watch of a member of an entry, which could never fire. */
class EnclosedWatchTest {
    private static final String POLL = "/v1/config-watch?wait=0s&";

    @Test
    void isRefusedWithTheEntryToWatch() {
        try (TestServer server = TestServer.start()) {
            server.put("/v1/config/db", "{\"pool\":1}");
            server.put("/v1/config/mode", "1");
            for (String range : List.of("path=db/pool", "path=db/pool/max", "prefix=db/", "prefix=db/po")) {
                HttpReply refusal = server.get(POLL + range);
                assertEquals("path-conflict", refusal.problem(), range);
                assertTrue(refusal.body().contains("Watch db instead"), refusal::body);
            }
            for (String range :
                    List.of("path=db", "prefix=db", "prefix=", "path=dbs/pool", "path=mode/x", "prefix=//")) {
                assertEquals(200, server.get(POLL + range).status(), range);
            }
        }
    }

    @Test
    void endsIfTheObjectIsStoredLater() {
        try (TestServer server = TestServer.start(RequestLimits.AGREED, Duration.ofMillis(20));
                SseClient watcher = SseClient.open(server, "/v1/config-watch?path=db/pool")) {
            assertEquals("bookmark", watcher.next().name());
            server.put("/v1/config/db", "{\"pool\":1}");
            SseClient.Message message = watcher.next();
            for (int i = 0; i < 500 && message.name().equals("bookmark"); i++) {
                message = watcher.next();
            }
            assertEquals("closing", message.name());
            assertTrue(message.data().path("detail").asString().contains("Watch db instead"));
        }
    }
}
