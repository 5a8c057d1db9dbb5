package dev.parley.coordination.zookeeper.connection;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why a login has failed, and repeats it. ZooKeeper's client gives no reason, and never connects again after a server has rejected
 * it. Thread-safe.
 */
public final class LoginRetry {
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final Supplier<String> diagnosis;
    private final Runnable replaceRejectedClient;

    /** Keeps a client from being created after the connection has been closed. ZooKeeper's threads never wait for this lock. */
    private final Object replacing = new Object();

    private volatile boolean closed;
    private Consumer<Optional<String>> listener = reason -> {};
    private Optional<String> reason = Optional.empty();
    private boolean failing;
    private @Nullable Thread attempt;

    /** @param diagnosis may block */
    LoginRetry(Supplier<String> diagnosis, Runnable replaceRejectedClient) {
        this.diagnosis = diagnosis;
        this.replaceRejectedClient = replaceRejectedClient;
    }

    /** Why the last login failed; empty if it succeeded. */
    public synchronized Optional<String> reason() {
        return reason;
    }

    /** @param listener receives the {@link #reason} now and after each attempt, and must not block */
    public synchronized void reportTo(Consumer<Optional<String>> listener) {
        this.listener = listener;
        listener.accept(reason);
    }

    /** Like {@link #reason}, but waits for the diagnosis of a login that has only just failed. */
    public Optional<String> diagnose() {
        return reason().or(() -> isFailing() ? Optional.of(diagnosis.get()) : Optional.empty());
    }

    private synchronized boolean isFailing() {
        return failing;
    }

    synchronized void succeeded() {
        failing = false;
        reason = Optional.empty();
        listener.accept(reason);
    }

    synchronized void failed() {
        failing = true;
        if (attempt == null && !closed) {
            attempt = Thread.ofPlatform().daemon().name("zookeeper-login").start(this::retry);
        }
    }

    private void retry() {
        report(diagnosis.get());
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException stopped) {
            return;
        }
        synchronized (this) {
            attempt = null;
        }
        synchronized (replacing) {
            if (!closed) {
                replaceRejectedClient.run();
            }
        }
    }

    private synchronized void report(String found) {
        if (failing) {
            reason = Optional.of(found);
            listener.accept(reason);
        }
    }

    void close() {
        synchronized (replacing) {
            closed = true;
        }
        synchronized (this) {
            if (attempt != null) {
                attempt.interrupt();
            }
        }
    }
}
