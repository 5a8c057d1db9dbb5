package dev.parley.http.node.runtime;

import dev.parley.store.storage.DamagedTables;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waiting that ends when the node stops. */
public final class StopSignal {
    private static final Duration REPAIR_POLL_INTERVAL = Duration.ofMillis(500);

    private final CountDownLatch stopping = new CountDownLatch(1);

    /** @return false when the node stops; then nothing new should begin */
    public boolean of(Duration time) {
        try {
            return !stopping.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Wraps an unsupervised task that reads the tables, so that it starts again until damaged tables have been replaced. */
    public Runnable retryingOnDamage(Runnable task) {
        return () -> {
            do {
                try {
                    task.run();
                    return;
                } catch (DamagedTables reported) {
                    // The view has reported the damage to the replica, which fetches other tables.
                }
            } while (of(REPAIR_POLL_INTERVAL));
        };
    }

    public boolean isOver() {
        return stopping.getCount() == 0;
    }

    public void end() {
        stopping.countDown();
    }
}
