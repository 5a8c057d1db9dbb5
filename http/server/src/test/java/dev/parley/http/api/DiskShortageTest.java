package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.storage.DiskShortage;
import dev.parley.store.storage.DiskShortage.Garbage;
import dev.parley.store.storage.StateStore.Room;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A node whose disk is nearly full says so, with numbers, wherever somebody may look. */
class DiskShortageTest {
    private static final String DISK =
            "{\"directory\":\"/data/tables\",\"free_bytes\":209715200,\"reserve_bytes\":268435456,"
                    + "\"history_bytes\":52428800,\"compacted_bytes\":20971520,\"needed_bytes\":1000}";

    private final AtomicReference<Optional<DiskShortage>> shortage = new AtomicReference<>(Optional.empty());

    private final class Facts extends TestFacts {
        @Override
        public Optional<DiskShortage> diskShortage() {
            return shortage.get();
        }
    }

    @Test
    void itIsToldByTheRefusalTheStatusAndTheReadiness() {
        try (TestServer server = TestServer.start(new Facts())) {
            assertEquals(201, server.put("/v1/kv/a", "1").status());
            for (String path : new String[] {"/readyz", "/v1/status"}) {
                assertFalse(server.get(path).json().has("disk"), path);
            }

            server.node().room(Room.SHORT);
            shortage.set(Optional.of(new DiskShortage(
                    "/data/tables", 200 << 20, 256 << 20, 0, Optional.of(new Garbage(50 << 20, 20 << 20, 1_000)))));

            HttpReply refused = server.put("/v1/kv/a", "2");
            assertEquals(507, refused.status());
            String detail = refused.json().get("detail").asString();
            assertTrue(
                    detail.endsWith(
                            "200 MiB free in /data/tables, but storage.reserve requires 256 MiB. A compaction would free"
                                    + " about 50 MiB of history. The node is freeing about 20 MiB of compacted history."),
                    refused::toString);
            assertEquals(DISK, refused.json().get("disk").toString());
            String line = server.post("/v1/bulk", "{\"put\":{\"key\":\"a\",\"value\":\"2\"}}\n")
                    .body();
            assertTrue(line.contains("\"disk\":" + DISK), line);
            assertEquals(DISK, server.get("/v1/status").json().get("disk").toString());
            String findings = server.get("/v1/diagnosis").body();
            assertTrue(findings.contains("A compaction would free about 50 MiB"), findings);
            HttpReply ready = server.get("/readyz");
            JsonNode said = ready.json();
            assertEquals(200, ready.status(), "the node still serves reads, and deletes that make space");
            assertTrue(said.get("ready").asBoolean());
            assertEquals(DISK, said.get("disk").toString());
        }
    }
}
