package dev.parley.http.cli.run;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets the main thread of {@code run} wait for conditions that other threads bring about: a read, an exit, a signal. */
public final class Wakeups {
    public static final Duration FOREVER = Duration.ofDays(36_500);

    private final Semaphore events = new Semaphore(0);

    /** Any thread calls this after it has changed something that a condition may depend on. */
    public void wake() {
        events.release();
    }

    /** @return whether the condition holds; false after the timeout */
    public boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (!events.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return condition.getAsBoolean();
            }
            events.drainPermits();
        }
        return true;
    }
}
