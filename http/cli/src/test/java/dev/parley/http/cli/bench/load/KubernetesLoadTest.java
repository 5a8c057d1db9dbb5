package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.server.TestServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class KubernetesLoadTest {
    /** The clock advances when it is read, so a slow machine does as many operations as a fast one. */
    private static final long TICK_NANOS = 100_000;

    /** More than one page of a list. */
    private static final int PODS = 510;

    private final AtomicLong clock = new AtomicLong();

    private BenchReport run(TestServer server, Duration duration) {
        var target = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
        var plan = new BenchPlan(
                List.of(target), Protocol.GRPC, Workload.KUBERNETES, 4, duration, Duration.ZERO, PODS, 0, 0, 1, 1);
        return Bench.run(plan, 7, () -> clock.addAndGet(TICK_NANOS));
    }

    @Test
    void everyKindOfOperationSucceedsAndTheWatchesGetTheirEvents() throws Exception {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            BenchReport report = run(server, Duration.ofSeconds(1));

            assertEquals(Map.of(), report.failures());
            var kinds = SharedJson.read(report.json().getBytes(StandardCharsets.UTF_8))
                    .path("latency_ms_by_kind");
            for (String kind : List.of("update", "renew", "get", "keep-alive", "list", "compact", "event")) {
                assertTrue(kinds.path(kind).path("count").asLong() > 0, report.text());
            }

            BenchReport onExistingObjects = run(server, Duration.ofMillis(20));
            assertEquals(Map.of(), onExistingObjects.failures());

            String again = "bench --workload kubernetes --keys 10 --clients 2 --warmup 0s --duration 1s";
            var command = new CommandRun(server.port(), again, new byte[0]);
            assertTrue(command.output().contains("kubernetes"), "its own keys do not keep the workload from running");
        }
    }
}
