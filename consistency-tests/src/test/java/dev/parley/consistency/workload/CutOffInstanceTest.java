package dev.parley.consistency.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CutOffInstanceTest {
    private static final long SESSION_MILLIS = 4_000;

    /** Watches an instance that writes a line at a fixed interval until it stops, and returns the result's {@code ran_ms}. */
    private static long watch(Random random, long lineEveryMillis, long stopsAtMillis) {
        var instance = new CutOffInstance(Duration.ofMillis(SESSION_MILLIS));
        long now = 0;
        while (!instance.isDecided()) {
            long elapsed = 200 + random.nextInt(100);
            long answeredAt = now + random.nextLong(elapsed - 199);
            instance.add(Math.min(answeredAt, stopsAtMillis) / lineEveryMillis, Duration.ofMillis(elapsed));
            now += elapsed;
        }
        return instance.result().get("ran_ms").asLong(-1);
    }

    @Test
    void anInstanceIsNeverSaidToHaveRunLongerThanItDid() {
        var random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            long stopsAt = random.nextInt(12_000);

            assertTrue(watch(random, 100 + random.nextInt(5_400), stopsAt) <= stopsAt);
        }
    }

    @Test
    void anInstanceThatNeverStopsIsFoundHoweverLongItsWritesHang() {
        var random = new Random(2);
        for (int i = 0; i < 1_000; i++) {
            assertTrue(watch(random, 100 + random.nextInt(5_400), Long.MAX_VALUE) >= SESSION_MILLIS);
        }
    }

    @Test
    void theTimeInWhichTheNodeStoodStillDoesNotCount() {
        var instance = new CutOffInstance(Duration.ofMillis(SESSION_MILLIS));
        instance.add(1, Duration.ofMillis(200));
        instance.add(1, Duration.ofSeconds(30));
        instance.add(2, Duration.ofMillis(200));
        instance.add(3, Duration.ofMillis(200));

        assertFalse(instance.isDecided());
        assertEquals(200, instance.result().get("ran_ms").asLong(-1));
    }
}
