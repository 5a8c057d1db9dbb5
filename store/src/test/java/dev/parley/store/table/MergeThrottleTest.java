package dev.parley.store.table;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class MergeThrottleTest {
    private static final long SECOND = 1_000_000_000;
    private static final int TABLES_MAX = 24;

    private final MergeThrottle throttle = new MergeThrottle(TABLES_MAX);

    private boolean slowsAt(int second, long revision, int tables) {
        throttle.observe(second * SECOND, revision, tables);
        return throttle.slows();
    }

    @Test
    void mergesAreSlowedOnlyWhileMuchIsWritten() {
        assertFalse(slowsAt(1, 50_000, 5), "what was written before the start does not count");
        assertFalse(slowsAt(2, 50_999, 5));
        assertTrue(slowsAt(3, 51_999, 5));
        assertFalse(slowsAt(4, 51_999, 5));
    }

    @Test
    void mergesThatFallBehindRunAtFullSpeed() {
        slowsAt(1, 0, 5);
        assertTrue(slowsAt(2, 10_000, TABLES_MAX));
        assertFalse(slowsAt(3, 20_000, TABLES_MAX + 1));
    }

    @Test
    void aMergeThatIsWaitedForRunsAtFullSpeed() {
        slowsAt(1, 0, 5);
        assertTrue(slowsAt(2, 10_000, 5));
        throttle.lift();
        assertFalse(throttle.slows());
    }
}
