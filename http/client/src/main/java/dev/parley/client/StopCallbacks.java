package dev.parley.client;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What stops the work under one lock or term. The callbacks run once, last first. They have a thread of their own, because the work may be
 * blocked until one of them has run, and because a callback that hangs must not keep the lock for longer than one TTL. Thread-safe.
 */
final class StopCallbacks {
    private final Nodes nodes;
    private final String name;
    private final List<AutoCloseable> callbacks = new ArrayList<>();
    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();

    /** Completes with false if the callbacks have not returned in time. */
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

    private volatile @Nullable Thread thread;

    StopCallbacks(Nodes nodes, String name) {
        this.nodes = nodes;
        this.name = name;
    }

    /** A callback that comes after the stop has begun runs at once. */
    void add(AutoCloseable callback) {
        synchronized (this) {
            if (!begun.isDone()) {
                callbacks.add(callback);
                nodes.resources().add(this);
                return;
            }
        }
        call(callback);
    }

    /** Starts the callbacks without waiting for them. Returns false if an earlier call has started them. */
    synchronized boolean begin() {
        if (!begun.complete(true)) {
            return false;
        }
        if (callbacks.isEmpty()) {
            finished.complete(true);
            return true;
        }
        finished.completeOnTimeout(false, nodes.settings().lockTtl().toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(this::forget);
        Thread runner = Thread.ofPlatform().daemon().name("parley-stop-" + name).unstarted(this::callAll);
        thread = runner;
        runner.start();
        return true;
    }

    private void callAll() {
        callbacks.reversed().forEach(this::call);
        finished.complete(true);
    }

    private void call(AutoCloseable callback) {
        try {
            callback.close();
        } catch (Exception | Error failure) {
            BackgroundLoop.LOG.log(Level.WARNING, "a stop callback of " + name + " has failed", failure);
        }
    }

    private void forget(boolean isInTime) {
        nodes.resources().remove(this);
        if (!isInTime) {
            BackgroundLoop.LOG.log(
                    Level.WARNING, "a stop callback of " + name + " has not ended in time, and is abandoned");
        }
    }

    /** Starts the callbacks if necessary, and waits for them, whatever interrupts the thread. A callback does not wait for itself. */
    void finish() {
        begin();
        if (!isCalling()) {
            finished.join();
        }
    }

    /** Waits for callbacks that have begun, even for those that {@link #finish} has abandoned. */
    void awaitEnd() throws InterruptedException {
        Thread runner = thread;
        if (runner != null) {
            runner.join();
        }
    }

    boolean hasBegun() {
        return begun.isDone();
    }

    /** Waits until somebody calls {@link #begin}, whatever interrupts the thread. */
    void awaitBeginning() {
        begun.join();
    }

    /** Whether the current thread is the one that runs the callbacks. */
    boolean isCalling() {
        return Thread.currentThread() == thread;
    }
}
