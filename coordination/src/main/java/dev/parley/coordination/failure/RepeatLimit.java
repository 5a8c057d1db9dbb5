package dev.parley.coordination.failure;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Admits each kind of log line once per interval. Thread-safe. */
public final class RepeatLimit {
    /** Evicting a kind is harmless: its next line is admitted early. */
    private static final int KINDS_MAX = 1_024;

    private record Admitted(long atNanos, long refusedSince) {}

    private final LinkedHashMap<String, Admitted> kinds = new LinkedHashMap<>();
    private final Duration interval;
    private final LongSupplier nanos;

    public RepeatLimit(Duration interval, LongSupplier nanos) {
        this.interval = interval;
        this.nanos = nanos;
    }

    /** Returns how many lines of this kind were refused since the last admitted one, or empty if this line is refused too. */
    public synchronized OptionalLong admit(String kind) {
        long now = nanos.getAsLong();
        Admitted last = kinds.get(kind);
        if (last != null && now - last.atNanos() < interval.toNanos()) {
            kinds.putLast(kind, new Admitted(last.atNanos(), last.refusedSince() + 1));
            return OptionalLong.empty();
        }
        kinds.putLast(kind, new Admitted(now, 0));
        if (kinds.size() > KINDS_MAX) {
            kinds.pollFirstEntry();
        }
        return OptionalLong.of(last == null ? 0 : last.refusedSince());
    }
}
