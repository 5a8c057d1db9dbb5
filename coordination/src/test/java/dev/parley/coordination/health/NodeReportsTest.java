package dev.parley.coordination.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.health.NodeReports.Report;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import dev.parley.store.disk.RecentSyncs;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class NodeReportsTest {
    private static final PeerIdentity N2 = new PeerIdentity("n2", new UUID(2, 1));
    private static final DiskStatus STALLED = new DiskStatus(
            DiskStatus.State.STEPPED_ASIDE,
            List.of("zookeeper", "log"),
            Duration.ofSeconds(3),
            new RecentSyncs.Summary(Duration.ofMillis(2), Duration.ofMillis(9)),
            OptionalLong.of(4));

    private final AtomicLong nanos = new AtomicLong();
    private final NodeReports reports = new NodeReports(nanos::get);

    private void pass(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void aReportExpiresButTheNodeKeepsLeaving() {
        var report = new Report(true, true, 7);
        reports.received(N2, report.encode());
        pass(5);
        assertEquals(Optional.of(report), reports.of(N2));
        assertEquals(Set.of(), reports.unavailable(Set.of()));
        pass(1);
        assertEquals(Optional.empty(), reports.of(N2));
        assertEquals(Set.of("n2"), reports.unavailable(Set.of()));
        assertTrue(reports.isLeaving(N2));

        reports.connected(new PeerIdentity("n2", new UUID(2, 2)), LinkType.CONTROL);
        assertEquals(Set.of(), reports.expired());
    }

    @Test
    void aNodeCountsAsReadyThroughAnElectionButNoLonger() {
        reports.received(N2, new Report(true, false, 7).encode());
        pass(3);
        reports.received(N2, new Report(false, false, 7).encode());
        assertEquals(Set.of("n2"), reports.recentlyReady());
        pass(3);
        reports.received(N2, new Report(false, false, 7).encode());
        assertEquals(Set.of(), reports.recentlyReady());
    }

    @Test
    void aStalledDiskMakesItsNodeUnavailableUntilTheReportExpires() {
        reports.disks().received(N2, STALLED.encode());
        assertEquals(Map.of("n2", STALLED), reports.disks().current());
        assertEquals(Set.of("n2", "n3"), reports.unavailable(Set.of("n3")));
        pass(6);
        assertEquals(Map.of(), reports.disks().current());
    }

    @Test
    void aDiskStatusMayGrowButMustNotBeTruncated() {
        byte[] whole = STALLED.encode().toArray();
        assertEquals(STALLED, DiskStatus.decode(Bytes.wrap(Arrays.copyOf(whole, whole.length + 8))));
        for (int length = 0; length < whole.length; length++) {
            Bytes truncated = Bytes.wrap(Arrays.copyOf(whole, length));
            assertThrows(Malformed.class, () -> DiskStatus.decode(truncated));
        }
    }
}
