package dev.parley.store.replica;

import java.util.Arrays;

/** How long the log took to answer this node's most recent appends. Until there are enough samples, the log is assumed to be near. */
final class LogLatency {
    private static final int SAMPLES = 8;

    private final long[] nanos = new long[SAMPLES];
    private int next;
    private long shortestNanos;

    void record(long tookNanos) {
        nanos[next] = tookNanos;
        next = (next + 1) % SAMPLES;
        shortestNanos = tookNanos;
        for (long sample : nanos) {
            shortestNanos = Math.min(shortestNanos, sample);
        }
    }

    /** Estimates the part of the latency that is due to distance: load delays some appends, but distance delays all of them. */
    long shortestNanos() {
        return shortestNanos;
    }

    long longestNanos() {
        return Arrays.stream(nanos).max().orElseThrow();
    }
}
