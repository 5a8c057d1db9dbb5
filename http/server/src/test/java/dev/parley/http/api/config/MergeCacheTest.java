package dev.parley.http.api.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.message.Params;
import dev.parley.http.server.TestServer;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MemoryBudget;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MergeCacheTest {
    @Test
    void aMergeThatOutweighsTheCacheIsStillShared() {
        try (TestServer server = TestServer.start()) {
            String value = '"' + "v".repeat(900_000) + '"';
            for (String name : List.of("a", "b", "c")) {
                assertEquals(
                        201, server.put("/v1/config/orders/prod/" + name, value).status());
            }
            var cache = new MergeCache();
            List<Bytes> layers = List.of(Bytes.utf8("orders/prod/"));
            try (OpenRead read =
                    ReadLevel.of(Params.of("timeout", "60s")).open(server.node().replica())) {
                MergeCache.Result first = cache.merge(read, layers, bytes -> {});
                assertTrue(first.heapBytes() > MemoryBudget.MERGED_LAYERS.bytes());
                assertSame(first, cache.merge(read, layers, bytes -> {}));
            }
        }
    }
}
