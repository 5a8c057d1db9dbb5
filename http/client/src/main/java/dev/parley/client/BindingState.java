package dev.parley.client;

import dev.parley.client.config.BoundState;
import dev.parley.client.instance.ConfigVersion;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the threads of a {@link ConfigBinding} share. The binding replaces it as a whole, so no thread sees half of a change.
 *
 * @param applied null until the program has accepted its first value
 * @param inUse the version that the callback is being given, or else the applied one
 * @param failedLate a version that was rejected after the program had accepted it
 * @param isChecking whether the thread for health checks runs, which it does only during roll-outs
 */
record BindingState<T>(
        @Nullable Applied<T> applied,
        @Nullable ConfigVersion inUse,
        @Nullable ConfigVersion failedLate,
        boolean isChecking,
        boolean isClosed) {
    /** @param version null if the state comes from the cache */
    record Applied<T>(T value, BoundState state, @Nullable ConfigVersion version) {}

    BindingState<T> withInUse(@Nullable ConfigVersion version) {
        return new BindingState<>(applied, version, failedLate, isChecking, isClosed);
    }

    BindingState<T> withApplied(T value, BoundState state, @Nullable ConfigVersion version) {
        return new BindingState<>(new Applied<>(value, state, version), version, failedLate, isChecking, isClosed);
    }

    BindingState<T> withFailedLate(@Nullable ConfigVersion version) {
        return new BindingState<>(applied, inUse, version, isChecking, isClosed);
    }

    BindingState<T> withChecking(boolean checking) {
        return new BindingState<>(applied, inUse, failedLate, checking, isClosed);
    }

    BindingState<T> closed() {
        return new BindingState<>(applied, inUse, failedLate, isChecking, true);
    }

    boolean mustRevert() {
        return !isClosed && failedLate != null && applied != null && failedLate == applied.version();
    }
}
