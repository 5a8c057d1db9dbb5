package dev.parley.http.api.kv;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever a node hands out, a node takes back. */
final class ExportRoundTripTest {
    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void keysWithALeaseAreLeftOutAndCounted() {
        try (TestServer server = TestServer.start()) {
            server.put("/v1/kv/a/permanent", "1");
            server.put("/v1/kv/other?ttl=1h", "1");
            assertEquals(Optional.empty(), server.get("/v1/export?prefix=a/").header("Parley-Left-Out"));
            long then = server.put("/v1/kv/a/1?ttl=1h", "1").revision();
            server.put("/v1/kv/a/2?ttl=1h", "1");

            Map.of("", "2", "&revision=" + then, "1").forEach((query, leftOut) -> {
                HttpReply export = server.get("/v1/export?prefix=a/" + query);
                assertEquals(Optional.of(leftOut), export.header("Parley-Left-Out"));
                assertEquals(
                        "a/permanent",
                        export.body().lines().map(line -> line.split("\"")[5]).collect(joining()));
            });
            HttpReply all = server.get("/v1/export?prefix=a/&include_leased=true");
            assertEquals(3, all.body().lines().count());
            assertEquals(Optional.empty(), all.header("Parley-Left-Out"));
        }
    }

    @Test
    void aFinalStarIsRefusedUnlessKeysHaveIt() {
        try (TestServer server = TestServer.start()) {
            server.put("/v1/kv/a/1", "1");
            assertEquals(400, server.get("/v1/export?prefix=a/*").status());
            server.put("/v1/kv/a/*", "1");
            assertEquals(1, server.get("/v1/export?prefix=a/*").body().lines().count());
        }
    }

    @Test
    void whatOnlyEtcdsApiCanStoreLoadsAgain() {
        Map<String, String> keys =
                Map.of("large", "x".repeat(1_200_000), "controls", "\1".repeat(1_500_000), "with\0nul", "1");
        try (SingleNode node = SingleNode.forLargeValues();
                TestServer server = TestServer.start(node.replica(), System::nanoTime)) {
            keys.forEach((key, value) -> assertEquals(
                    200,
                    server.post("/v3/kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}")
                            .status()));
            HttpReply export = server.get("/v1/export?prefix=");
            server.post("/v3/kv/deleterange", "{\"key\":\"AA==\",\"range_end\":\"AA==\"}");
            assertEquals("", server.get("/v1/export?prefix=").body());

            String loaded = server.post("/v1/bulk?timeout=60s", export.body()).body();

            assertTrue(loaded.contains("\"applied\":3"), loaded);
            assertArrayEquals(export.bytes(), server.get("/v1/export?prefix=").bytes());
        }
    }

    @Test
    @Tag("slow")
    void aLedgerThatIsTooLargeForMemoryLoadsAgain() {
        try (TestServer server = TestServer.start();
                TestServer other = TestServer.start()) {
            String entry = "{\"key\":\"k\",\"value\":\"" + "x".repeat(1_000_000) + "\"}";
            for (int i = 0; i < 34; i++) {
                server.post("/v1/ledgers/wide/entries?timeout=60s", entry);
            }
            byte[] snapshot = server.get("/v1/ledgers/wide/snapshot").bytes();
            assertTrue(snapshot.length > 32 << 20);
            String target = "/v1/ledgers/copy/snapshot?timeout=60s";

            snapshot[snapshot.length - 100] ^= 1;
            assertEquals(422, other.send("PUT", target, snapshot).status());
            assertEquals(
                    0, other.get("/v1/ledgers/copy/root").json().get("count").asLong());
            snapshot[snapshot.length - 100] ^= 1;
            assertEquals(200, other.send("PUT", target, snapshot).status());

            assertEquals(
                    server.get("/v1/ledgers/wide/root").json(),
                    other.get("/v1/ledgers/copy/root").json());
        }
    }
}
