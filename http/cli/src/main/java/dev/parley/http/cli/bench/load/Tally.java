package dev.parley.http.cli.bench.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** What one thread of a load has measured so far. Confined to this thread until the load has ended. */
final class Tally {
    private static final Duration FIRST_RESULT_TIMEOUT = Duration.ofSeconds(30);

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
        operations = Math.max(1, operations + Math.round(done * share));
        latencyMicros.recordValue((now - sentAtNanos) / 1000);
    }

    /** A load without any result goes on for a while after its end, so that one slow response does not leave a short run empty. */
    boolean isMeasuring(long now, long endNanos) {
        boolean isEmpty = operations == 0 && failures.isEmpty();
        return now < endNanos + (isEmpty ? FIRST_RESULT_TIMEOUT.toNanos() : 0);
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
