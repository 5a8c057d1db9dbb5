package dev.parley.http.oidc;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Decides when this node fetches the keys of one issuer: on a schedule, and when a token names an unknown key. Anybody can send such tokens,
 * so those fetches draw on a token bucket. At most one fetch runs at a time. Thread-safe, and never blocks.
 */
public final class KeyFetches {
    static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(10);
    static final int LOOKUP_BURST = 3;

    /**
     * @param keyId the unknown key that caused the fetch; empty for a scheduled fetch
     * @param failure completes with the reason if the fetch fails, and with nothing once the fetched keys are in effect
     */
    public record Fetch(Optional<String> keyId, long startNanos, CompletableFuture<Optional<String>> failure) {
        private boolean hasSucceeded() {
            return failure.isDone() && failure.getNow(Optional.empty()).isEmpty();
        }

        /** Only a fetch that began after a key was first seen can show that the issuer does not have that key. */
        public boolean isConclusiveFor(String unknownKeyId) {
            return hasSucceeded() && keyId.equals(Optional.of(unknownKeyId));
        }
    }

    private final Supplier<CompletableFuture<Optional<String>>> start;
    private Fetch latest;

    /** The time at which the bucket is full again. Each lookup postpones it by one interval. */
    private long refilledNanos;

    /** Starts the first fetch. */
    public KeyFetches(Supplier<CompletableFuture<Optional<String>>> start, long nowNanos) {
        this.start = start;
        this.refilledNanos = nowNanos;
        this.latest = new Fetch(Optional.empty(), nowNanos, start.get());
    }

    public synchronized void refreshIfDue(long nowNanos) {
        Duration interval = latest.hasSucceeded() ? REFRESH_INTERVAL : RETRY_INTERVAL;
        if (latest.failure().isDone() && nowNanos - latest.startNanos() >= interval.toNanos()) {
            latest = new Fetch(Optional.empty(), nowNanos, start.get());
        }
    }

    /** Starts a fetch for an unknown key if the limits allow one, and returns the latest fetch. */
    public synchronized Fetch lookUp(String keyId, long nowNanos) {
        long interval = LOOKUP_INTERVAL.toNanos();
        boolean justLookedUp = latest.isConclusiveFor(keyId) && nowNanos - latest.startNanos() < interval;
        long debt = Math.max(0, refilledNanos - nowNanos);
        if (latest.failure().isDone() && !justLookedUp && debt <= (LOOKUP_BURST - 1) * interval) {
            refilledNanos = nowNanos + debt + interval;
            latest = new Fetch(Optional.of(keyId), nowNanos, start.get());
        }
        return latest;
    }

    public synchronized Fetch latest() {
        return latest;
    }
}
