package dev.parley.client.config;

import dev.parley.client.instance.RestartNeed;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows what a program that uses some values only when it starts has started with, and what it still needs a restart for. Not thread-safe. */
public final class StartTracker {
    private final BindingCache cache;
    private final Supplier<Map<String, ?>> pending;
    private Map<String, ?> pendingWhenStable = Map.of();

    /** The values of a roll-out with which the program has started. The cache may learn of that start once they are stable. */
    private @Nullable BoundState startedOnTrial;

    public StartTracker(BindingCache cache, Supplier<Map<String, ?>> pending) {
        this.cache = cache;
        this.pending = pending;
    }

    public void started(BoundState state, boolean isStable) {
        if (isStable) {
            cache.started(state);
        } else {
            startedOnTrial = state;
        }
    }

    /** A restart that an earlier change has left pending must not hold up the roll-out of another value. */
    public RestartNeed accepted(BoundState state, boolean isStable) {
        Map<String, ?> current = Map.copyOf(pending.get());
        if (isStable) {
            pendingWhenStable = current;
            if (startedOnTrial != null && startedOnTrial.hasValuesOf(state)) {
                cache.started(state);
            }
            startedOnTrial = null;
        }
        return new RestartNeed(
                current.keySet().stream().sorted().toList(),
                !pendingWhenStable.entrySet().containsAll(current.entrySet()));
    }
}
