package dev.parley.http.api.kv;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Where one thread waits for a condition that other threads make true, and say so after they did. */
final class Condition {
    /** A signal cannot be missed; this only bounds what a condition that depends on a clock would cost. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private volatile Thread waiting = NOBODY;

    private static final Thread NOBODY = Thread.ofVirtual().unstarted(() -> {});

    void await(BooleanSupplier open) {
        await(open, LOOK_AGAIN);
    }

    /** @param lookAgain for a condition that becomes true more often than it is worth a signal */
    void await(BooleanSupplier open, Duration lookAgain) {
        waiting = Thread.currentThread();
        try {
            while (!open.getAsBoolean()) {
                LockSupport.parkNanos(this, lookAgain.toNanos());
            }
        } finally {
            waiting = NOBODY;
        }
    }

    /** Costs next to nothing while nobody waits. */
    void signal() {
        Thread thread = waiting;
        if (thread != NOBODY) {
            LockSupport.unpark(thread);
        }
    }
}
