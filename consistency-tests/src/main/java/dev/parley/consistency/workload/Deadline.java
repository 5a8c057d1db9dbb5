package dev.parley.consistency.workload;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The moment at which a client expects a TTL or a timeout to end, by the client's own clock. A deadline only aims requests. No rule
 * depends on a request being on time, so a stall of the suite costs evidence, but causes no false alarm.
 */
@NullMarked
record Deadline(long nanos) {
    /** A TTL starts at the node, shortly before the client gets the response. */
    private static final Duration BEFORE_EXPIRY = Duration.ofMillis(30);

    /** A node looks for expired leases every 100 ms, and for expired members more often. */
    private static final Duration AFTER_EXPIRY = Duration.ofMillis(120);

    static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** Returns ascending offsets from the end of a TTL, which cover the time in which the expiry can happen. */
    static List<Duration> offsetsAroundExpiry(int count, Random random) {
        return offsets(count, BEFORE_EXPIRY.negated(), AFTER_EXPIRY, random);
    }

    /** Divides a range into equal parts, and draws one offset from each, so that the offsets leave no wide gap. */
    static List<Duration> offsets(int count, Duration from, Duration to, Random random) {
        long part = to.minus(from).toNanos() / count;
        return IntStream.range(0, count)
                .mapToObj(index -> from.plusNanos((long) (part * (index + random.nextDouble()))))
                .toList();
    }

    boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }

    /** Sleeps until the given time after the deadline. The offset may be negative. */
    void await(Duration offset) {
        var aim = new Deadline(nanos + offset.toNanos());
        while (!aim.hasPassed() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(aim.nanos - System.nanoTime());
        }
    }
}
