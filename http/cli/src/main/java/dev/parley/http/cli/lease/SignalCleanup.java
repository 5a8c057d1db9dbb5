package dev.parley.http.cli.lease;

import java.util.concurrent.Semaphore;

/** Runs an action if a signal stops the process before this object is closed. */
public final class SignalCleanup implements AutoCloseable {
    private final Thread hook;

    public SignalCleanup(Runnable action) {
        hook = new Thread(action, "cleanup");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Once a signal has arrived, this blocks until the process exits, so that the command does not go on with what was cleaned up. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            new Semaphore(0).acquireUninterruptibly();
        }
    }
}
