package dev.parley.http.api.poll;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets the polls of a large fleet run in slices, in the order of their arrival. Virtual threads are never preempted, so thousands of runnable
 * polls would delay every other request, and the links between the nodes, for seconds. Thread-safe.
 *
 * <p>A slice ends when all of its polls have begun to run, so a poll that blocks holds up no other poll.
 */
final class FanOut {
    /** The work of a few dozen milliseconds. */
    static final int SLICE = 128;

    /** A poll that waits for its slice. */
    private interface Waiter {
        /** Must not block. The poll's thread runs {@code begun} as soon as it has a processor. */
        void release(Runnable begun);
    }

    private final Executor threads;
    private final Executor afterOthers;
    private final Queue<Waiter> waiters = new ArrayDeque<>();
    private boolean isBusy;
    private volatile boolean hasBacklog;

    FanOut() {
        this(
                task -> Thread.ofVirtual().name("parley-long-poll").start(task),
                CompletableFuture.delayedExecutor(0, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** @param afterOthers begins the next slice on a platform thread, because a virtual thread's children would overtake other requests */
    FanOut(Executor threads, Executor afterOthers) {
        this.threads = threads;
        this.afterOthers = afterOthers;
    }

    /** Continues a poll whose wait has ended, on a new thread. Does not block. */
    void resume(Runnable poll) {
        add(begun -> threads.execute(() -> {
            begun.run();
            poll.run();
        }));
    }

    /**
     * Waits behind the polls of a large fleet, if there are any. The fleet's next polls cost as much as its responses, and would otherwise
     * double the time until the last client has a change.
     */
    void awaitBacklog() {
        if (hasBacklog) {
            var released = new CompletableFuture<Runnable>();
            add(released::complete);
            released.join().run();
        }
    }

    private void add(Waiter waiter) {
        synchronized (this) {
            waiters.add(waiter);
            if (isBusy) {
                hasBacklog |= waiters.size() > SLICE;
                return;
            }
            isBusy = true;
        }
        releaseSlice();
    }

    private void releaseSlice() {
        List<Waiter> slice = new ArrayList<>();
        synchronized (this) {
            while (slice.size() < SLICE && !waiters.isEmpty()) {
                slice.add(waiters.remove());
            }
            isBusy = !slice.isEmpty();
            hasBacklog &= !waiters.isEmpty();
        }
        var left = new AtomicInteger(slice.size());
        Runnable begun = () -> {
            if (left.decrementAndGet() == 0) {
                afterOthers.execute(this::releaseSlice);
            }
        };
        slice.forEach(waiter -> waiter.release(begun));
    }
}
