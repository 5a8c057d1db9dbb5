package dev.parley.http.api.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.health.DiskStatus;
import dev.parley.coordination.health.DiskStatus.State;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.disk.FileKind;
import dev.parley.store.disk.RecentSyncs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StalledDiskApiTest {
    private final AtomicLong nanos = new AtomicLong();
    private final DiskMonitor monitor = new DiskMonitor(Map.of(), nanos::get);
    private volatile State state = State.WORKING;

    private final TestServer server = TestServer.start(new TestFacts() {
        @Override
        public Optional<DiskStatus> ownDisk() {
            var syncs = new RecentSyncs.Summary(Duration.ofMillis(2), Duration.ofMillis(9));
            return Optional.of(
                    new DiskStatus(state, List.of("tables"), Duration.ofSeconds(3), syncs, OptionalLong.empty()));
        }

        @Override
        public Optional<DiskMonitor> diskMonitor() {
            return Optional.of(monitor);
        }
    });

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aNodeThatHasSteppedAsideIsAliveButNotReady() {
        state = State.STEPPED_ASIDE;

        HttpReply ready = server.get("/readyz");
        assertEquals(503, ready.status());
        assertEquals("persistence", ready.json().at("/missing/0").asString());
        assertEquals(200, server.get("/livez").status());
        assertEquals("critical", server.get("/v1/health").json().get("status").asString());
        assertEquals(
                "{'state':'stepped_aside','stalled_files':['tables'],'oldest_call_micros':3000000,"
                        + "'fsync_mean_micros':2000,'fsync_max_micros':9000}",
                server.get("/v1/status").json().get("disk_io").toString().replace('"', '\''));
    }

    @Test
    void aRefusalNamesTheDisk() {
        state = State.STEPPED_ASIDE;
        server.node().disconnect();

        await().until(() -> server.put("/v1/kv/a?timeout=100ms", "1").body().contains("disk has stalled"));
        assertEquals(
                "not-applied", server.put("/v1/kv/a", "1").json().get("outcome").asString());
    }

    @Test
    void aNodeThatKeepsTryingStaysReadyButIsCritical() {
        state = State.STALLED;

        assertEquals(200, server.get("/readyz").status());
        assertEquals("critical", server.get("/v1/health").json().get("status").asString());
        assertTrue(metrics().contains("parley_disk_stalled 1.0"));
    }

    @Test
    void theMetricsShowAnFsyncWhileItHangsAndAfterItHasEnded() throws IOException {
        monitor.callsOf(FileKind.ZOOKEEPER).sync(() -> {
            nanos.addAndGet(Duration.ofSeconds(3).toNanos());
            assertTrue(metrics().contains("parley_disk_oldest_call_seconds{files=\"zookeeper\"} 3.0"));
        });

        List<String> lines = metrics();
        assertTrue(lines.contains("parley_disk_oldest_call_seconds{files=\"zookeeper\"} 0.0"));
        assertTrue(lines.contains("parley_disk_fsync_seconds_bucket{files=\"zookeeper\",le=\"2.048\"} 0"));
        assertTrue(lines.contains("parley_disk_fsync_seconds_bucket{files=\"zookeeper\",le=\"4.096\"} 1"));
    }

    private List<String> metrics() {
        return server.get("/metrics").body().lines().toList();
    }
}
