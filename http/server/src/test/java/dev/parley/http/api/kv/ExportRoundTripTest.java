package dev.parley.http.api.kv;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever a node hands out, a node takes back. */
final class ExportRoundTripTest {
    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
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
