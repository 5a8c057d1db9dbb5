package dev.parley.consistency.workload;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the timeout that ends just when the last vote on a change arrives. That time differs by orders of magnitude between machines, so
 * the timeout shrinks after each change that was in time and grows after each that was not. Any thread may call the methods.
 */
@NullMarked
final class VoteTimeout {
    static final Duration MIN = Duration.ofMillis(2);

    /** Every change times out during an outage, and the search must return quickly afterwards. */
    static final Duration MAX = Duration.ofMillis(400);

    private static final double STEP = 1.15;

    private final AtomicLong nanos = new AtomicLong(Duration.ofMillis(30).toNanos());

    /** Returns a timeout within a quarter of the current estimate. */
    long nextMillis(Random random) {
        return Math.round(nanos.get() * (0.75 + random.nextDouble() / 2) / 1e6);
    }

    void record(boolean wasInTime) {
        nanos.updateAndGet(
                old -> Math.clamp((long) (wasInTime ? old / STEP : old * STEP), MIN.toNanos(), MAX.toNanos()));
    }
}
