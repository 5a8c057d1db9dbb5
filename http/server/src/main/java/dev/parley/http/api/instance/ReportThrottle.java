package dev.parley.http.api.instance;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CountDownLatch;

/**
 * Limits how many instances write their reports at the same time. A large fleet reports faster than the replica applies the reports, so
 * all other reads and writes would queue behind them, and could time out. Thread-safe.
 *
 * <p>A semaphore would not do, because each waiter that times out searches the semaphore's whole queue.
 */
final class ReportThrottle {
    /** Enough reports to share the round trips of a batch, and few enough to be applied within a fraction of a second. */
    static final int RUNNING_MAX = 128;

    private final Duration patience;
    private final SequencedSet<CountDownLatch> waiters = new LinkedHashSet<>();
    private int running;
    private volatile long admissions;

    ReportThrottle() {
        this(Duration.ofSeconds(5));
    }

    /**
     * @param patience ends a wait even above the limit, because a cluster that takes no writes must still serve its configuration. A queue that
     *     advances gets twice as long, which is still less than a client waits for its response.
     */
    ReportThrottle(Duration patience) {
        this.patience = patience;
    }

    /** Runs the report on this thread, after the reports that have arrived earlier have begun. */
    void run(Runnable report) {
        enter();
        try {
            report.run();
        } finally {
            leave();
        }
    }

    private void enter() {
        var admitted = new CountDownLatch(1);
        synchronized (this) {
            if (running < RUNNING_MAX) {
                running++;
                return;
            }
            waiters.add(admitted);
        }
        long earlier = admissions;
        if (!Uninterruptibles.awaitUninterruptibly(admitted, patience) && admissions - earlier > RUNNING_MAX) {
            var unused = Uninterruptibles.awaitUninterruptibly(admitted, patience);
        }
        synchronized (this) {
            if (waiters.remove(admitted)) {
                running++;
            }
        }
    }

    private synchronized void leave() {
        if (running <= RUNNING_MAX && !waiters.isEmpty()) {
            admissions++;
            waiters.removeFirst().countDown();
        } else {
            running--;
        }
    }
}
