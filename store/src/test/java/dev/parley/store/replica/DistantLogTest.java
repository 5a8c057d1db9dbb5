package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.replica.HandDriven.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica whose log is in another region, in virtual time. */
final class DistantLogTest {
    private static final Duration ONE_WAY = Duration.ofMillis(40);

    private final HandDriven node = HandDriven.start();

    @BeforeEach
    void observeTheDistance() {
        node.weather.delay = ONE_WAY;
        node.weather.tellsReadIndex = true;
        for (int i = 0; i < 20; i++) {
            node.submitted(HandDriven.put("warm-up", "1"));
        }
    }

    /** Virtual time moves only from one event to the next, so the end of the interval needs an event. */
    private void advance(Duration time) {
        var over = new Promise<Boolean>();
        node.time.after(time.toNanos(), "test", () -> over.set(true));
        node.until(over::isKept);
    }

    @Test
    void writesOfIndependentClientsDoNotWaitForEarlierBatches() {
        List<Long> entries = new ArrayList<>();
        for (int interval = 0; interval < 40; interval++) {
            long before = node.log.lastIndex();
            for (int i = 0; i < 10; i++) {
                node.submit(HandDriven.put("k" + i, "1"), HandDriven.PATIENCE);
                advance(Duration.ofMillis(1));
            }
            entries.add(node.log.lastIndex() - before);
        }

        List<Long> steady = entries.subList(10, entries.size());
        assertEquals(Collections.nCopies(steady.size(), 2L), steady, "batches that reached the log in each 10 ms");
    }

    @Test
    void theOwnerThreadWakesWhenAWaitingWriteIsOverdue() {
        for (int i = 0; i < 6; i++) {
            advance(Duration.ofMillis(6));
            node.submit(HandDriven.put("k" + i, "1"), HandDriven.PATIENCE);
        }
        assertEquals(1, node.core.nextFlush().commands());

        advance(Duration.ofMillis(2));
        node.submit(HandDriven.put("waits", "1"), HandDriven.PATIENCE);

        assertEquals(Duration.ofMillis(3).toNanos(), node.core.nextFlush().dueNanos() - node.time.nowNanos());
    }

    @Test
    void unevenDelaysCountAsOverloadAndNotAsDistance() {
        var latency = new LogLatency();
        for (int i = 0; i < 8; i++) {
            latency.record(Duration.ofMillis(20 + i).toNanos());
        }
        assertTrue(latency.isDistant());

        latency.record(Duration.ofMillis(60).toNanos());

        assertFalse(latency.isDistant());
    }

    @Test
    void evenDelaysAfterAQuickAppendProveDistanceOnlyIfTheyLast() {
        var latency = new LogLatency();
        latency.record(Duration.ofMillis(3).toNanos());
        for (int i = 0; i < LogLatency.APPENDS_REMEMBERED; i++) {
            assertFalse(latency.isCertainlyDistant());
            latency.record(Duration.ofMillis(200).toNanos());
        }
        assertTrue(latency.isCertainlyDistant());
    }

    @Test
    void largeValuesAreNotPipelinedDeeperThanForANearLog() {
        // The node has to forget the quick appends of its start.
        for (int i = 0; i < LogLatency.APPENDS_REMEMBERED; i++) {
            node.submitted(HandDriven.put("warm-up", "1"));
        }
        node.weather.delay = Duration.ofSeconds(1);
        long before = node.log.lastIndex();

        for (int i = 0; i < 10; i++) {
            node.submit(HandDriven.put("k" + i, "x".repeat(200_000)), HandDriven.PATIENCE);
        }
        advance(Duration.ofMillis(1_900));

        assertEquals(ReplicaConfig.Pipelining.DEFAULT.batchesInFlightMax(), node.log.lastIndex() - before);
    }

    @Test
    void aLinearizableReadTakesOneRoundTrip() {
        advance(Duration.ofSeconds(15));

        Promise<HandDriven.ReadAnswer> read = node.read(false, 0, HandDriven.PATIENCE);
        advance(ONE_WAY.multipliedBy(2).plusMillis(1));

        assertTrue(read.get().position().isPresent());
    }
}
