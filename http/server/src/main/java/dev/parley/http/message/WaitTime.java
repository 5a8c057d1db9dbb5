package dev.parley.http.message;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How long a request waited because its client wants it to: for a lock that another one holds, a change, or the start of a process. It says
 * nothing of how quick the node is, so it is no part of the request's latency. Any thread.
 */
public final class WaitTime {
    private final LongSupplier clock;
    private final LongAdder sum = new LongAdder();

    /** @param clock nanoseconds, monotonic */
    public WaitTime(LongSupplier clock) {
        this.clock = clock;
    }

    /** Runs what waits. */
    public <T> T during(Supplier<T> wait) {
        long began = clock.getAsLong();
        try {
            return wait.get();
        } finally {
            add(clock.getAsLong() - began);
        }
    }

    /** Counts a wait that did not block a thread. */
    public void add(long waitedNanos) {
        sum.add(waitedNanos);
    }

    /** All waits that are over, together. */
    public long nanos() {
        return sum.sum();
    }
}
