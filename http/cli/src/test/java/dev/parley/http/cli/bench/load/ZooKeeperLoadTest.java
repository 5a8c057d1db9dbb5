package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.TestServers;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.cli.bench.load.BenchPlan.Protocol;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ZooKeeperLoadTest {
    /** Time passes by looking at the clock, so a slow machine does no less. */
    private static final long LOOK_NANOS = 200_000;

    private final AtomicLong clock = new AtomicLong();

    @Test
    void aFillMakesWhatPutsAndGetsNeed(@TempDir Path directory) {
        try (EmbeddedZooKeeper server = TestServers.startSingle(directory)) {
            var plan = new BenchPlan(
                    List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.clientPort())),
                    Protocol.PARLEY,
                    Workload.FILL,
                    20,
                    Duration.ofSeconds(1),
                    Duration.ZERO,
                    30,
                    5,
                    0,
                    1,
                    1);
            for (Workload workload : List.of(Workload.FILL, Workload.PUT, Workload.GET)) {
                BenchReport report = ZooKeeperLoad.run(
                        plan.with(workload, 20, Duration.ofMillis(200)), "secret", () -> clock.addAndGet(LOOK_NANOS));
                assertEquals(Map.of(), report.failures());
                assertTrue(report.operations() >= 30, report.text());
            }
        }
    }
}
