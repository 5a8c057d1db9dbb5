package dev.parley.http.api.poll;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Lets a change reach a large fleet before the node takes in that fleet's next polls. Those polls cost as much as the responses, and would
 * otherwise double the time until the last client has the change. Thread-safe.
 */
final class FanOut {
    /** Fewer responses than this are sent within milliseconds anyway. */
    private static final int RESPONSES_MIN = 500;

    private static final long HOLD_SECONDS_MAX = 2;

    private final Executor holdTimer;
    private int pending;
    private volatile boolean isLarge;
    private CountDownLatch hold = new CountDownLatch(0);

    FanOut() {
        this(CompletableFuture.delayedExecutor(HOLD_SECONDS_MAX, TimeUnit.SECONDS, Runnable::run));
    }

    /** @param holdTimer runs a task when the longest hold is over */
    FanOut(Executor holdTimer) {
        this.holdTimer = holdTimer;
    }

    /** A change has woken a poll. */
    synchronized void begin() {
        if (++pending == RESPONSES_MIN) {
            isLarge = true;
        }
    }

    /** That poll has been answered, or waits again. */
    synchronized void end() {
        if (--pending == 0) {
            isLarge = false;
            hold.countDown();
        }
    }

    /** Waits while a large fleet gets its responses, but for two seconds at most. */
    void awaitEnd() {
        if (isLarge) {
            Uninterruptibles.awaitUninterruptibly(currentHold());
        }
    }

    /**
     * The held polls share one timer. A waiter whose own timeout expired would search the latch's whole queue, so the timeouts of a fleet
     * would take quadratic time, just when the node is already late.
     */
    private CountDownLatch currentHold() {
        CountDownLatch begun = new CountDownLatch(1);
        synchronized (this) {
            if (!isLarge || hold.getCount() > 0) {
                return hold;
            }
            hold = begun;
        }
        holdTimer.execute(begun::countDown);
        return begun;
    }
}
