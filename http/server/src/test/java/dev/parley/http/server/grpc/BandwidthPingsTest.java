package dev.parley.http.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class BandwidthPingsTest {
    private record Timer(long dueNanos, Runnable task) {}

    private final List<Timer> timers = new ArrayList<>();
    private long nowNanos;
    private int pinged;
    private int acknowledged;
    private final BandwidthPings pings = new BandwidthPings(
            () -> nowNanos,
            (task, delay) -> timers.add(new Timer(nowNanos + delay.toNanos(), task)),
            () -> acknowledged++);

    private void advance(Duration time) {
        nowNanos += time.toNanos();
        while (!timers.isEmpty() && timers.getFirst().dueNanos() <= nowNanos) {
            timers.removeFirst().task().run();
        }
    }

    private void ping() {
        pinged++;
        pings.onPing();
    }

    /** The Go client answers data with a ping unless one is outstanding. */
    private void respond(int bytes) {
        pings.onSend(bytes);
        if (acknowledged == pinged) {
            ping();
        }
        advance(Duration.ofMillis(1));
    }

    @Test
    void aThousandSmallResponsesInASecondCauseFivePings() {
        for (int i = 0; i < 1_000; i++) {
            respond(30);
        }
        assertEquals(5, pinged);
    }

    @Test
    void aLargeTransferNeverWaitsForAnAcknowledgement() {
        respond(30);
        respond(30);
        assertEquals(pinged - 1, acknowledged);

        for (int i = 0; i < 10; i++) {
            respond(BandwidthPings.BULK_BYTES);
            assertEquals(pinged, acknowledged);
        }
    }

    @Test
    void everyPingIsAcknowledgedOnceWithinTheIntervalWhateverTheClientDoes() {
        var random = new Random(78);
        for (int step = 0; step < 20_000; step++) {
            switch (random.nextInt(10)) {
                case 0 -> {
                    advance(BandwidthPings.INTERVAL);
                    assertEquals(pinged, acknowledged, "step " + step);
                }
                case 1, 2, 3 -> ping();
                case 4, 5, 6 -> pings.onSend(random.nextInt(BandwidthPings.BULK_BYTES));
                default -> advance(Duration.ofMillis(random.nextInt(100)));
            }
            assertTrue(timers.size() <= 1, "step " + step);
        }
    }
}
