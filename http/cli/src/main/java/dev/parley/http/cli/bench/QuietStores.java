package dev.parley.http.cli.bench;

import dev.parley.http.cli.bench.load.ServerMeter;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for the stores that this process has started. What one leaves to be done in the background would slow the other one. */
final class QuietStores {
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** A fifth of a processor, for all of them together. */
    private static final Duration USED_MAX = LOOK_EVERY.dividedBy(5);

    private QuietStores() {}

    /** Returns when they are nearly idle, or when the time is over. */
    static void await(Duration patience) {
        for (long look = 0; look < patience.dividedBy(LOOK_EVERY); look++) {
            Duration before = used();
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            if (used().minus(before).compareTo(USED_MAX) <= 0) {
                return;
            }
        }
    }

    private static Duration used() {
        return ServerMeter.processorTime(ProcessHandle.current().descendants().toList());
    }
}
