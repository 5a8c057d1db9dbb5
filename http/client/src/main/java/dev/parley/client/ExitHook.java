package dev.parley.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A binding's shutdown hook, which is registered only while a roll-out needs to know how the JVM ends. */
final class ExitHook {
    /** A {@code finally} block closes a binding before the ending is known. A much later ending has nothing to do with its value. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    private final Thread hook;
    private boolean isRegistered;
    private boolean isClosed;

    ExitHook(Runnable report) {
        hook = new Thread(report, "parley-exit");
    }

    /** @return false if the JVM is already shutting down */
    synchronized boolean register() {
        if (!isRegistered && !isClosed) {
            ExitObserver.install();
            try {
                Runtime.getRuntime().addShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                return false;
            }
            isRegistered = true;
        }
        return true;
    }

    synchronized void unregister() {
        try {
            if (isRegistered) {
                Runtime.getRuntime().removeShutdownHook(hook);
                isRegistered = false;
            }
        } catch (IllegalStateException shuttingDown) {
            // The hook is already running.
        }
    }

    void close() {
        boolean lingers;
        synchronized (this) {
            lingers = isRegistered && !isClosed;
            isClosed = true;
        }
        if (lingers) {
            CompletableFuture.delayedExecutor(LINGER.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(this::unregister);
        }
    }
}
