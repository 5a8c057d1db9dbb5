package dev.parley.coordination.gossip.chat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.gossip.PeerIdentity;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MajorityTimeTest {
    private Set<String> peers = Set.of("n2", "n3");
    private long nanos;
    private final MajorityTime time = new MajorityTime(() -> peers, () -> nanos, () -> 500);

    private void report(String node, long millis) {
        time.received(
                new PeerIdentity(node, new UUID(0, 0)), new MajorityTime(Set::of, () -> 0, () -> millis).report());
    }

    @Test
    void twoOfThreeClocksMustHaveReachedTheTime() {
        assertEquals(0, time.millis());
        report("n2", 100);
        assertEquals(100, time.millis());
        report("n3", 900);
        assertEquals(500, time.millis());
        report("n3", 101);
        assertEquals(101, time.millis());
        nanos += MajorityTime.REPORT_LIFETIME.toNanos() + 1;
        assertEquals(0, time.millis());
    }

    @Test
    void aClockIsBehindOnlyIfAPeerReportsALaterTime() {
        report("n2", 500);
        report("n3", 500 - 60_000);
        assertEquals(Duration.ZERO, time.behind(), "the report of n3 may merely be late");
        report("n3", 500 + 60_000);
        assertEquals(Duration.ofMinutes(1), time.behind());
        nanos += MajorityTime.REPORT_LIFETIME.toNanos() + 1;
        assertEquals(Duration.ZERO, time.behind(), "a stopped peer has no clock");
    }

    @Test
    void aNodeDecidesAloneOnlyWhileItKnowsOfNoOther() {
        peers = Set.of();
        assertEquals(500, time.millis());
        report("n2", 100);
        assertEquals(100, time.millis());
    }
}
