package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ForeignKeysTest {
    @Test
    void aKeyIsFoundInEveryGapBetweenTheKeysOfBenchmarks() throws IOException {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            var target = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
            for (String key : List.of("bench/1", "bench-fleet/1", "bench-watch/1", "%2Fbench-registry/pods/1")) {
                assertEquals(201, server.put("/v1/kv/" + key, "x").status());
            }
            assertEquals(Optional.empty(), ForeignKeys.first(target));

            for (String key : List.of("%21", "a", "bench", "bench-fleet0", "bench.x", "bench0", "z")) {
                server.put("/v1/kv/" + key, "x");
                assertEquals(Optional.of(key.replace("%21", "!")), ForeignKeys.first(target));
                server.delete("/v1/kv/" + key);
            }
        }
    }

    @Test
    void theKubernetesWorkloadWritesNothingIntoAStoreWithOtherKeys() {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            long revision = server.put("/v1/kv/orders/1", "paid").revision();

            new CommandRun(
                            server.port(),
                            "bench --workload kubernetes --keys 10 --warmup 0s --duration 1s",
                            new byte[0])
                    .assertFails(ExitCode.FAILED, "would compact the history of other keys, such as orders/1");

            assertEquals(revision + 1, server.put("/v1/kv/orders/1", "sent").revision());
        }
    }
}
