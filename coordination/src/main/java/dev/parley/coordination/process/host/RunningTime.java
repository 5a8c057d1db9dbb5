package dev.parley.coordination.process.host;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Timeouts that count only the time in which this node was running. They are for deadlines that end the node: a paused or starved node
 * must not conclude that a process hangs when the process had no chance to exit.
 *
 * <p>The waiting thread sleeps in short steps. If a step takes much longer than requested, the node was not scheduled, and the excess is
 * not counted. On a node with enough processor time, running time equals elapsed time.
 */
final class RunningTime {
    private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();
    private static final long COUNTED_NANOS_MAX = 2 * STEP_NANOS;

    private RunningTime() {}

    /** Waits until the condition holds or the timeout has passed, and returns whether the condition holds. */
    static boolean await(BooleanSupplier condition, Duration timeout, LongSupplier nanos) {
        long left = timeout.toNanos();
        long before = nanos.getAsLong();
        while (left > 0 && !condition.getAsBoolean()) {
            LockSupport.parkNanos(Math.min(left, STEP_NANOS));
            long now = nanos.getAsLong();
            left -= Math.min(now - before, COUNTED_NANOS_MAX);
            before = now;
        }
        return condition.getAsBoolean();
    }
}
