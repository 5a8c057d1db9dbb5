package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.server.TestServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Against a node, whose clients of gRPC have their own tests. */
@Tag("slow")
final class GrpcLoopTest {
    /** Time passes by looking at the clock, so a slow machine does no less. */
    private static final long LOOK_NANOS = 200_000;

    private final AtomicLong clock = new AtomicLong();

    private BenchReport run(TestServer server, Workload workload, int streams, int valueBytes) {
        var plan = new BenchPlan(
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port())),
                Protocol.GRPC,
                workload,
                streams,
                Duration.ofMillis(200),
                Duration.ZERO,
                20,
                valueBytes,
                0,
                1,
                1);
        return Bench.run(plan, 7, () -> clock.addAndGet(LOOK_NANOS));
    }

    /** The long values need several frames each, and together more than the window that a node opens at first. */
    @Test
    void callsAreCountedWhenTheyWereAnswered() throws Exception {
        try (TestServer server = TestServer.start()) {
            BenchReport puts = run(server, Workload.PUT, 40, 40_000);
            assertEquals(Map.of(), puts.failures());
            assertTrue(puts.operations() > 40, puts.text());
            assertEquals(puts.operations(), puts.latencyMicros().getTotalCount());
            assertTrue(server.get("/v1/kv?count_only=true&prefix=bench/").body().contains("\"count\":20"));

            BenchReport gets = run(server, Workload.GET, 1, 1);
            assertEquals(Map.of(), gets.failures());
            assertTrue(gets.operations() > 1, gets.text());
        }
    }

    @Test
    void aGetWithoutItsKeyIsAFailure() throws Exception {
        try (TestServer server = TestServer.start()) {
            // Until the node has a format level that supports etcd's API, each read of an empty store waits for its
            // timeout.
            server.node().useNewestFormat();
            BenchReport gets = run(server, Workload.GET, 1, 1);
            assertEquals(0, gets.operations());
            assertEquals(Set.of("key not found"), gets.failures().keySet());
        }
    }
}
