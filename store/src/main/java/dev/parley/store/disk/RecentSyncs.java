package dev.parley.store.disk;

import java.time.Duration;
import java.util.function.LongSupplier;

/** The mean and the longest duration of the fsyncs that ended in the last 30 to 60 seconds. Thread-safe. */
public final class RecentSyncs {
    private static final long WINDOW_NANOS = Duration.ofSeconds(30).toNanos();

    /** Both durations are zero if there was no fsync. */
    public record Summary(Duration mean, Duration max) {}

    private record Window(long count, long totalNanos, long maxNanos) {
        static final Window EMPTY = new Window(0, 0, 0);

        Window plus(Window other) {
            return new Window(count + other.count, totalNanos + other.totalNanos, Math.max(maxNanos, other.maxNanos));
        }
    }

    private final LongSupplier nanos;
    private Window previous = Window.EMPTY;
    private Window current = Window.EMPTY;
    private long currentStartNanos;

    RecentSyncs(LongSupplier nanos) {
        this.nanos = nanos;
        this.currentStartNanos = nanos.getAsLong();
    }

    synchronized void record(long durationNanos) {
        advance();
        current = current.plus(new Window(1, durationNanos, durationNanos));
    }

    synchronized Summary summary() {
        advance();
        Window both = previous.plus(current);
        return new Summary(
                Duration.ofNanos(both.totalNanos() / Math.max(1, both.count())), Duration.ofNanos(both.maxNanos()));
    }

    private void advance() {
        long windows = (nanos.getAsLong() - currentStartNanos) / WINDOW_NANOS;
        if (windows > 0) {
            previous = windows == 1 ? current : Window.EMPTY;
            current = Window.EMPTY;
            currentStartNanos += windows * WINDOW_NANOS;
        }
    }
}
