package dev.parley.http.cli.bench;

import java.util.HashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** What one thread of a load has measured so far. Confined to this thread until the load has ended. */
final class Tally {
    private final Histogram latencyMicros = new Histogram(3);
    private final Map<String, Long> failures = new HashMap<>();
    private final long measureFrom;
    private long operations;

    /** @param measureFrom the time at which the warm-up ends */
    Tally(long measureFrom) {
        this.measureFrom = measureFrom;
    }

    /** A request that began in the warm-up counts with the part of it that lies behind the warm-up. */
    void succeeded(long sentAtNanos, long now, int done) {
        if (now < measureFrom || done == 0) {
            return;
        }
        double share = sentAtNanos >= measureFrom ? 1 : (double) (now - measureFrom) / (now - sentAtNanos);
        operations += Math.round(done * share);
        latencyMicros.recordValue((now - sentAtNanos) / 1000);
    }

    void failed(String what, long times) {
        failures.merge(what, times, Long::sum);
    }

    long operations() {
        return operations;
    }

    Histogram latencyMicros() {
        return latencyMicros;
    }

    Map<String, Long> failures() {
        return failures;
    }
}
