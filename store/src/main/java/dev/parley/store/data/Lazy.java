package dev.parley.store.data;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes a value on first use, for one thread. Guava's memoizing supplier holds a lock meanwhile, and code that reads
 * the tables must not wait for its turn under a lock.
 */
public final class Lazy<T> implements Supplier<T> {
    private final Supplier<T> compute;
    private @Nullable T value;

    public Lazy(Supplier<T> compute) {
        this.compute = compute;
    }

    @Override
    public T get() {
        if (value == null) {
            value = compute.get();
        }
        return value;
    }
}
