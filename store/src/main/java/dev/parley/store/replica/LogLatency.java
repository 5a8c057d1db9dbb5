package dev.parley.store.replica;

/** How long the log took to answer this node's most recent appends. Until there are enough samples, the log is assumed to be near. */
final class LogLatency {
    private static final int SAMPLES = 8;
    private static final long DISTANT_NANOS = 8_000_000;

    /** Under a load of large values, these appends take more than a minute. */
    static final int APPENDS_REMEMBERED = 2_048;

    private final long[] nanos = new long[SAMPLES];
    private int next;
    private long shortestNanos;
    private long longestNanos;
    private long appendsSinceQuickOne = APPENDS_REMEMBERED;

    void record(long tookNanos) {
        appendsSinceQuickOne = tookNanos < DISTANT_NANOS ? 0 : appendsSinceQuickOne + 1;
        nanos[next] = tookNanos;
        next = (next + 1) % SAMPLES;
        shortestNanos = tookNanos;
        longestNanos = tookNanos;
        for (long sample : nanos) {
            shortestNanos = Math.min(shortestNanos, sample);
            longestNanos = Math.max(longestNanos, sample);
        }
    }

    /** Distance delays all appends alike. Overload delays them unevenly, and more appends would only make it worse. */
    boolean isDistant() {
        return shortestNanos >= DISTANT_NANOS && longestNanos < 2 * shortestNanos;
    }

    /** A steady load of large values also delays all appends alike, but an earlier quick append shows that the log is near. */
    boolean isCertainlyDistant() {
        return isDistant() && appendsSinceQuickOne >= APPENDS_REMEMBERED;
    }

    long longestNanos() {
        return longestNanos;
    }
}
