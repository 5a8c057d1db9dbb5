package dev.parley.coordination.process.cron;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Ends the sleep of one job. A ring is never lost: if the job is awake, its next sleep ends at once. A thread's own permit for parking would
 * not do, because any lock that the job takes in between can consume it.
 */
final class Alarm {
    private final Semaphore rings = new Semaphore(0);

    /** Any thread may call this method, which does not block. */
    void ring() {
        rings.release();
    }

    /** Waits for a ring, an interrupt or the timeout. All rings so far count as one, so the caller must then check every reason for one. */
    void await(Duration timeout) {
        try {
            if (rings.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                rings.drainPermits();
            }
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
        }
    }
}
