package dev.parley.spring;

import dev.parley.client.HeldLock;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Serves the scheduler's calls of one {@link RunOnce} method, without letting an outage block the scheduler.
 *
 * <p>A thread of the job talks to the cluster, but the method always runs on the scheduler, because a service may rely on the scheduler's
 * single thread and on its error handler. Usually the claim is decided while the scheduler's call still waits, and the method runs within
 * that call. Otherwise the call returns, and the method becomes a task of its own once the claim has succeeded.
 */
final class ScheduledRuns {
    private static final Duration CLAIM_WAIT = Duration.ofSeconds(2);

    /** Without this delay, a broken instance whose timer fires slightly earlier than the others would get every run. */
    private static final Duration DELAY_AFTER_FAILURE = Duration.ofSeconds(1);

    /** Calls the job if this instance gets the run, and records the result. */
    interface Claimer {
        void runOnce(Consumer<HeldLock> job);
    }

    private final Executor scheduler;
    private final AtomicBoolean isClusterSlow;
    private final Executor claims;
    private volatile @Nullable Run latest;

    /** @param isClusterSlow is shared by all jobs, so that the scheduler waits only once in an outage */
    ScheduledRuns(String name, Executor scheduler, AtomicBoolean isClusterSlow) {
        this.scheduler = scheduler;
        this.isClusterSlow = isClusterSlow;
        var threads = new CustomizableThreadFactory("parley-job-" + name + "-");
        threads.setDaemon(true);
        // While one call waits for the cluster, only the newest of the later calls is kept.
        claims = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                threads,
                new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    void call(Claimer claimer, Consumer<HeldLock> method) {
        Run previous = latest;
        if (previous != null && !previous.hasEnded()) {
            return;
        }
        Duration wait = isClusterSlow.get() ? Duration.ZERO : CLAIM_WAIT;
        var withinCall = new CompletableFuture<Runnable>();
        claims.execute(() -> {
            claim(claimer, method, task -> {
                if (!withinCall.complete(task)) {
                    scheduler.execute(task);
                }
            });
            withinCall.complete(() -> {});
        });
        withinCall
                .completeOnTimeout(() -> isClusterSlow.set(true), wait.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .run();
    }

    private void claim(Claimer claimer, Consumer<HeldLock> method, Executor onScheduler) {
        Run previous = latest;
        latest = null;
        if (previous != null && !previous.awaitSuccess()) {
            try {
                Thread.sleep(DELAY_AFTER_FAILURE.toMillis());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        try {
            claimer.runOnce(term -> {
                isClusterSlow.set(false);
                var run = new Run(() -> method.accept(term));
                latest = run;
                if (!offer(onScheduler, run)) {
                    run.stop();
                }
                if (!run.awaitSuccess()) {
                    throw new RunFailure();
                }
            });
            isClusterSlow.set(false);
        } catch (RunFailure recorded) {
            // The scheduler has already seen the method's own exception.
        } catch (RuntimeException failure) {
            offer(onScheduler, () -> {
                throw failure;
            });
        }
    }

    /** Returns false if the scheduler has been shut down. */
    private static boolean offer(Executor onScheduler, Runnable task) {
        try {
            onScheduler.execute(task);
            return true;
        } catch (RejectedExecutionException shutDown) {
            return false;
        }
    }

    /** Makes the client record the run as failed. */
    private static final class RunFailure extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** A call of the method. Unlike a cancelled future, it ends only when the method has returned. */
    private static final class Run implements Runnable {
        private final Runnable method;
        private final CountDownLatch ended = new CountDownLatch(1);
        private @Nullable Thread thread;
        private boolean isStopped;
        private volatile boolean hasSucceeded;

        Run(Runnable method) {
            this.method = method;
        }

        @Override
        public void run() {
            if (begin()) {
                boolean hasReturned = false;
                try {
                    method.run();
                    hasReturned = true;
                } finally {
                    end(hasReturned);
                }
            }
        }

        private synchronized boolean begin() {
            thread = Thread.currentThread();
            return !isStopped;
        }

        private synchronized void end(boolean success) {
            hasSucceeded = success;
            if (isStopped) {
                Thread.interrupted();
            }
            ended.countDown();
        }

        synchronized void stop() {
            isStopped = true;
            if (thread == null) {
                ended.countDown();
            } else if (!hasEnded()) {
                thread.interrupt();
            }
        }

        boolean hasEnded() {
            return ended.getCount() == 0;
        }

        /** The client interrupts the waiting thread when the term is lost. That interrupt is forwarded to the scheduled method. */
        boolean awaitSuccess() {
            while (!hasEnded()) {
                try {
                    ended.await();
                } catch (InterruptedException toldToStop) {
                    stop();
                }
            }
            return hasSucceeded;
        }
    }
}
