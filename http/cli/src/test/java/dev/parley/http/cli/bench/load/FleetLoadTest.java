package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import dev.parley.http.server.TestServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FleetLoadTest {
    private static final int CLIENTS = 20;

    /** Without a duration, the load makes exactly one change. */
    private static BenchReport run(TestServer server, Protocol protocol) {
        var target = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
        var plan = new BenchPlan(
                List.of(target), protocol, Workload.FLEET, CLIENTS, Duration.ZERO, Duration.ZERO, 1, 0, 0, 1, 1);
        return Bench.run(plan, 1, System::nanoTime);
    }

    private static List<String> kinds(BenchReport report) {
        return report.latencyByKind().keySet().stream().map(BenchReport::name).toList();
    }

    @Test
    void pollingClientsGetAChangeAndThenTheValueBeforeARejectedRollout() throws Exception {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            BenchReport report = run(server, Protocol.PARLEY);

            assertEquals(CLIENTS, report.operations());
            assertEquals(List.of("change", "stop", "revert"), kinds(report));
            assertEquals(
                    "{}", server.get("/v1/config?prefix=bench-fleet/").body().strip());
        }
    }

    @Test
    void watchingClientsGetAChange() throws Exception {
        try (TestServer server = TestServer.start()) {
            server.node().useNewestFormat();
            BenchReport report = run(server, Protocol.GRPC);

            assertEquals(CLIENTS, report.operations());
            assertEquals(List.of("change"), kinds(report));
        }
    }

    @Test
    void aClientCountsOnceAndOnlyWithTheExpectedVersion() {
        var progress = new FleetProgress(() -> 0);
        progress.expect("version-2.");
        progress.received(0, "version-1.");
        progress.received(1, "version-2.");
        progress.received(1, "version-2.");

        assertEquals(1, progress.count());
    }
}
