package dev.parley.http.api.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Remembers the refusals that depend on the request, such as its size, so that no state of the node reveals them. Thread-safe. */
public final class RecentRefusals {
    /** Longer than the usual scrape intervals, and so short that a single refusal raises no alert. */
    private static final Duration WINDOW = Duration.ofMinutes(2);

    private final Map<RefusalReason, Long> lastNanos = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    public RecentRefusals(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public void add(RefusalReason reason) {
        lastNanos.put(reason, nanos.getAsLong());
    }

    boolean contains(RefusalReason reason) {
        Long last = lastNanos.get(reason);
        return last != null && nanos.getAsLong() - last < WINDOW.toNanos();
    }
}
