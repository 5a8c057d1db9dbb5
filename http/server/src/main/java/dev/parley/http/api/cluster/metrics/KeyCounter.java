package dev.parley.http.api.cluster.metrics;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Members;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the keys for the metrics. That can read every key, so it runs in the background and for at most a hundredth of the time, and the
 * count of a large store lags behind. Thread-safe.
 */
final class KeyCounter {
    private static final Logger LOG = LoggerFactory.getLogger(KeyCounter.class);
    private static final int PAUSE_FACTOR = 100;
    private static final long WAIT_MILLIS = 100;

    private final Replica replica;
    private final LongSupplier nanos;
    private final AtomicBoolean isCounting = new AtomicBoolean();
    private volatile double keys = Double.NaN;
    private volatile long countedRevision = -1;
    private volatile long dueNanos;

    KeyCounter(Replica replica, LongSupplier nanos) {
        this.replica = replica;
        this.nanos = nanos;
        this.dueNanos = nanos.getAsLong();
    }

    /** Starts a count if one is due, and waits briefly for it. Returns NaN until the first count has finished. */
    double keys() {
        if (replica.status().revision() != countedRevision
                && nanos.getAsLong() - dueNanos >= 0
                && isCounting.compareAndSet(false, true)) {
            try {
                Thread.ofPlatform()
                        .daemon()
                        .name("parley-key-count")
                        .start(this::count)
                        .join(WAIT_MILLIS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
        return keys;
    }

    private void count() {
        long began = nanos.getAsLong();
        try {
            replica.view().ifPresent(view -> {
                try (view) {
                    if (Members.all(view).size() < 2) {
                        view.keepTablesOnDamage();
                    }
                    keys = (double) view.count(
                            Keyspace.KV, KeyRange.ALL, view.position().revision());
                    countedRevision = view.position().revision();
                }
            });
        } catch (RuntimeException unreadable) {
            LOG.atWarn().setCause(unreadable).log("could not count the keys for the metrics");
        } finally {
            dueNanos = began + PAUSE_FACTOR * (nanos.getAsLong() - began);
            isCounting.set(false);
        }
    }
}
