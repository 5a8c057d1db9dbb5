package dev.parley.http.message;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many expensive downloads, such as backups, run at once. A client that has stopped reading loses its slot to the next one
 * that asks. Thread-safe.
 */
public final class DownloadSlots {
    /** Longer than the timeout for memory, because a backup takes a lot of work to repeat. */
    static final Duration STALLED_AFTER = Duration.ofSeconds(10);

    /** How long the aborted download may take to clean up. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(5);

    private final Semaphore free;
    private final Set<Slot> taken = ConcurrentHashMap.newKeySet();

    public DownloadSlots(int count) {
        this.free = new Semaphore(count);
    }

    /** One download's slot. May be closed more than once. */
    public final class Slot implements AutoCloseable {
        private final ClientProgress client;

        private Slot(ClientProgress client) {
            this.client = client;
        }

        @Override
        public void close() {
            if (taken.remove(this)) {
                free.release();
            }
        }
    }

    /** Returns empty if all slots are held by clients that make progress. */
    public Optional<Slot> tryAcquire(ClientProgress client) {
        if (!free.tryAcquire() && !takeFromStalled()) {
            return Optional.empty();
        }
        client.restartClock();
        Slot slot = new Slot(client);
        taken.add(slot);
        return Optional.of(slot);
    }

    private boolean takeFromStalled() {
        for (Slot slot : taken) {
            if (slot.client.stalledFor().compareTo(STALLED_AFTER) >= 0) {
                slot.client.disconnect();
                try {
                    return free.tryAcquire(RELEASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                } catch (InterruptedException stopping) {
                    Thread.currentThread().interrupt();
                    return false;
                }
            }
        }
        return false;
    }
}
