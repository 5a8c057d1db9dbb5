package dev.parley.http.server;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.util.NanoTime;

/** Measures the time since a transfer last made progress. A trickle of single bytes does not count as progress. Thread-safe. */
final class TransferClock {
    private static final int PROGRESS_BYTES = 32 << 10;

    private final AtomicLong bytes = new AtomicLong();
    private volatile long progressNanos = NanoTime.now();

    void transferred(long more) {
        if (more > 0 && bytes.addAndGet(more) >= PROGRESS_BYTES) {
            restart();
        }
    }

    void restart() {
        bytes.set(0);
        progressNanos = NanoTime.now();
    }

    Duration sinceProgress() {
        return Duration.ofNanos(NanoTime.since(progressNanos));
    }
}
