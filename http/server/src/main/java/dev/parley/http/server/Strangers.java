package dev.parley.http.server;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Connections on which no user has shown up yet. While rights are enforced, such a connection ends after ten seconds. When there are too many,
 * the oldest one ends for a new one: so whoever opens thousands keeps out nobody who brings a token at once. Any thread.
 */
final class Strangers {
    static final int COUNT_MAX = 2_000;
    static final long STAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** One of them. */
    interface Stranger {
        /** Whether a request is being answered, which is not cut off for the time. */
        boolean isBusy();

        /** Whether the client has shown a certificate that TLS accepted. Such a connection may wait for its first request. */
        boolean hasCertificate();

        /** Asks the client to leave if the protocol allows that, and closes the connection otherwise or when called again. */
        void dismiss();

        void close();
    }

    private final LongSupplier nanos;
    private final BooleanSupplier enforced;

    /** When each came, oldest first. Guarded by itself. */
    private final SequencedMap<Stranger, Long> all = new LinkedHashMap<>();

    /** When it was last seen that nobody has to show anything. */
    private volatile long freeNanos;

    /** @param enforced whether rights are enforced now */
    Strangers(LongSupplier nanos, BooleanSupplier enforced) {
        this.nanos = nanos;
        this.enforced = enforced;
        this.freeNanos = nanos.getAsLong();
    }

    void add(Stranger stranger) {
        synchronized (all) {
            all.put(stranger, nanos.getAsLong());
        }
        // The mode is looked up outside the monitor, because the first lookup reads the tables.
        if (count() > COUNT_MAX && enforced.getAsBoolean()) {
            removeOldestIfTooMany().ifPresent(Stranger::close);
        }
    }

    private Optional<Stranger> removeOldestIfTooMany() {
        synchronized (all) {
            return all.size() > COUNT_MAX ? Optional.of(all.pollFirstEntry().getKey()) : Optional.empty();
        }
    }

    /** It has ended, or belongs to somebody. */
    void remove(Stranger stranger) {
        synchronized (all) {
            all.remove(stranger);
        }
    }

    /** Ends those whose time is over. Call it about once a second. */
    void look() {
        long now = nanos.getAsLong();
        if (!enforced.getAsBoolean()) {
            freeNanos = now;
            return;
        }
        List<Stranger> over = new ArrayList<>();
        synchronized (all) {
            for (Map.Entry<Stranger, Long> entry : all.entrySet()) {
                long since = Math.max(entry.getValue() - freeNanos, 0) + freeNanos;
                if (now - since < STAY_NANOS) {
                    break;
                }
                over.add(entry.getKey());
            }
        }
        over.stream()
                .filter(stranger -> !stranger.isBusy() && !stranger.hasCertificate())
                .forEach(Stranger::dismiss);
    }

    int count() {
        synchronized (all) {
            return all.size();
        }
    }
}
