package dev.parley.store.data;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Computes a value on first use, for one thread. Guava's memoizing supplier holds a monitor meanwhile, which pins a carrier on JDK 21. */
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
