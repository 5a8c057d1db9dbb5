package dev.parley.consistency.json;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets parsed documents share equal immutable values. The events of a history repeat the same field names, keys and numbers, and would
 * otherwise each keep a copy. A value displaces another with the same slot, so the cache never grows. Any thread may use it.
 */
@NullMarked
final class RecentValues<T> {
    private static final int SLOTS = 1 << 14;

    private final AtomicReferenceArray<@Nullable T> slots = new AtomicReferenceArray<>(SLOTS);

    /** Returns an equal value that was seen recently, or else the argument. */
    T share(T value) {
        int slot = value.hashCode() & (SLOTS - 1);
        T recent = slots.get(slot);
        if (recent != null && recent.equals(value)) {
            return recent;
        }
        slots.set(slot, value);
        return value;
    }
}
