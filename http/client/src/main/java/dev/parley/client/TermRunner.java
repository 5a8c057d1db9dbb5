package dev.parley.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs all work under a term: singletons, periodic jobs and single runs. It interrupts the work when the term is lost or another thread
 * closes it, and resigns only after the work and the term's stop callbacks have ended. The thread that creates a runner does the work.
 */
final class TermRunner {
    interface Body<E extends Exception> {
        void run() throws E;
    }

    private final HeldLock term;
    private final Thread worker = Thread.currentThread();
    private final CompletableFuture<Boolean> resigned = new CompletableFuture<>();
    private boolean hasEnded;
    private boolean hasInterrupted;

    TermRunner(HeldLock term) {
        this.term = term;
    }

    <E extends Exception> void run(Body<E> work) throws E {
        term.adopt();
        term.lost().thenRun(this::onLoss);
        term.closedBy().thenAccept(closer -> {
            if (closer != worker) {
                interrupt();
            }
        });
        try {
            work.run();
        } finally {
            end();
            term.stops().finish();
            term.revoke();
            resigned.complete(true);
        }
    }

    private void onLoss() {
        interrupt();
        term.lease().renewOnceMore();
        BackgroundLoop.LOG.log(Level.WARNING, "this instance has lost its term of " + term.name());
    }

    /** Interrupts only once, so that the work can clean up. */
    private synchronized void interrupt() {
        if (!hasEnded && !hasInterrupted) {
            hasInterrupted = true;
            worker.interrupt();
        }
    }

    /** The thread may belong to the program, whose next task must not see the runner's interrupt. */
    private synchronized void end() {
        hasEnded = true;
        if (hasInterrupted) {
            Thread.interrupted();
        }
    }

    /** Interrupts the work. The result completes when the runner has resigned, or after the grace period. */
    CompletableFuture<Boolean> stop(Duration grace) {
        if (Thread.currentThread() == worker || term.stops().isCalling()) {
            return CompletableFuture.completedFuture(false);
        }
        interrupt();
        term.stops().begin();
        return resigned.completeOnTimeout(false, grace.toMillis(), TimeUnit.MILLISECONDS);
    }
}
