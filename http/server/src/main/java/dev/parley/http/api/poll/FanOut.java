package dev.parley.http.api.poll;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Lets a change reach a large fleet before the node takes in that fleet's next polls. Those polls cost as much as the responses, and would
 * otherwise double the time until the last client has the change. Thread-safe.
 */
final class FanOut {
    /** Fewer responses than this are sent within milliseconds anyway. */
    private static final int RESPONSES_MIN = 500;

    private static final Duration HOLD_MAX = Duration.ofSeconds(2);

    private int pending;
    private volatile @Nullable CountDownLatch end;

    /** A change has woken a poll. */
    synchronized void begin() {
        if (++pending == RESPONSES_MIN && end == null) {
            end = new CountDownLatch(1);
        }
    }

    /** That poll has been answered, or waits again. */
    void end() {
        CountDownLatch ended;
        synchronized (this) {
            ended = --pending == 0 ? end : null;
            end = pending == 0 ? null : end;
        }
        if (ended != null) {
            ended.countDown();
        }
    }

    /** @return false if the responses took too long to wait for */
    boolean awaitEnd() {
        CountDownLatch current = end;
        return current == null || Uninterruptibles.awaitUninterruptibly(current, HOLD_MAX);
    }
}
