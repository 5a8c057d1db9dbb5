package dev.parley.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Repeats an activity on a thread of its own until it is closed. Every failure is retried, because even a refused token can be replaced. */
final class BackgroundLoop implements Registration {
    static final System.Logger LOG = System.getLogger(ParleyClient.class.getName());
    static final Duration DELAY_MIN = Duration.ofSeconds(1);
    private static final Duration DELAY_MAX = Duration.ofSeconds(30);

    interface Activity {
        /** Sends the first request on the caller's thread, so that the caller sees a refusal. */
        void begin();

        /** Does one round, including the wait before it. Closing the loop interrupts the round. */
        void step(BackgroundLoop loop) throws Exception;

        /** Tells the parts of the activity to stop that the interrupt does not reach. It must not block. */
        default void stop() {}

        /** Whether the loop's thread waits for the current one, which therefore must not wait for the loop. */
        default boolean dependsOnCurrentThread() {
            return false;
        }

        /** Withdraws from the cluster. Any thread may call this, also repeatedly. */
        void end();

        /** Whether the activity only reads, so that a program which is shutting down can keep it. */
        default boolean isObserver() {
            return false;
        }
    }

    private final Nodes nodes;
    private final String subject;
    private final Activity activity;
    private final Thread thread;
    private boolean isStopped;
    private long stoppedNanos;

    // These two belong to the thread that begins the activity, and then to the loop's thread.
    private Duration delay = DELAY_MIN;
    private boolean isInOutage;

    /** @param subject names the activity in the log, as in {@code singleton indexer} */
    BackgroundLoop(Nodes nodes, String subject, Activity activity) {
        this.nodes = nodes;
        this.subject = subject;
        this.activity = activity;
        thread = new Thread(this::run, "parley-" + subject.replace(' ', '-'));
        thread.setDaemon(true);
    }

    /** Begins the activity and starts the loop, even if no node responds: a service must be able to start during an outage. */
    Registration startDespiteOutage() {
        try {
            activity.begin();
        } catch (ParleyException failure) {
            if (!failure.isUnavailable()) {
                throw failure;
            }
            reportOutage(failure);
        }
        return startThread();
    }

    Registration start() {
        activity.begin();
        return startThread();
    }

    private Registration startThread() {
        nodes.resources().add(this);
        thread.start();
        return this;
    }

    private void run() {
        Duration backoff = Duration.ZERO;
        while (isRunning()) {
            try {
                pause(backoff);
                backoff = step();
            } catch (InterruptedException interrupted) {
                // The program's own code may have left an interrupt behind, so only the flag ends the loop.
            }
        }
        Thread.interrupted();
        activity.end();
        nodes.resources().remove(this);
    }

    /** Returns the time to wait before the next round. */
    private Duration step() {
        long began = System.nanoTime();
        try {
            activity.step(this);
            delay = DELAY_MIN;
            isInOutage = false;
            return Duration.ZERO;
        } catch (Exception | Error failure) {
            return isRunning() ? backoffAfter(failure, Duration.ofNanos(System.nanoTime() - began)) : Duration.ZERO;
        }
    }

    private Duration backoffAfter(Throwable failure, Duration ranFor) {
        if (failure instanceof ParleyException known && known.isUnavailable()) {
            reportOutage(known);
            return DELAY_MIN;
        }
        Duration backoff = ranFor.compareTo(DELAY_MAX) > 0 ? DELAY_MIN : delay;
        delay = Collections.min(List.of(backoff.multipliedBy(2), DELAY_MAX));
        LOG.log(
                Level.WARNING,
                "the " + subject + " has failed, and is retried in " + backoff.toSeconds() + " s",
                failure);
        return backoff;
    }

    private void reportOutage(ParleyException failure) {
        if (!isInOutage) {
            LOG.log(Level.WARNING, "the " + subject + " is waiting for the cluster: " + failure.getMessage());
        }
        isInOutage = true;
    }

    /** Sleeps, unless the loop has been stopped. The program's code may have swallowed that interrupt. */
    void pause(Duration duration) throws InterruptedException {
        if (!isRunning()) {
            throw new InterruptedException();
        }
        Thread.sleep(Math.max(duration.toMillis(), 0));
    }

    boolean isObserver() {
        return activity.isObserver();
    }

    synchronized boolean isRunning() {
        return !isStopped;
    }

    /** Interrupts only once, and under the lock, so that no interrupt can reach the activity while it withdraws. */
    synchronized void stop() {
        if (!isStopped) {
            isStopped = true;
            stoppedNanos = System.nanoTime();
            thread.interrupt();
            activity.stop();
        }
    }

    private synchronized long graceNanosLeft() {
        return stoppedNanos + nodes.settings().lockTtl().toNanos() - System.nanoTime();
    }

    @Override
    public void close() {
        boolean wasRunning = isRunning();
        stop();
        if (Thread.currentThread() == thread || activity.dependsOnCurrentThread()) {
            if (wasRunning) {
                // Work that closes its own task and then goes on must not keep its term either.
                var closer = new Thread(this::close, thread.getName() + "-closer");
                closer.setDaemon(true);
                closer.start();
            }
            return;
        }
        // A program that is stopping often interrupts its threads, which must not let a successor start early.
        boolean isInterrupted = false;
        while (thread.isAlive() && graceNanosLeft() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, graceNanosLeft());
            } catch (InterruptedException interrupted) {
                isInterrupted = true;
            }
        }
        if (thread.isAlive()) {
            LOG.log(Level.WARNING, "the " + subject + " has not stopped in time, and is abandoned");
            activity.end();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
