package dev.parley.consistency.history;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Writes the times of a history for people, so that findings and drawings name a moment in the same way. */
@NullMarked
public final class RunTime {
    private RunTime() {}

    /** Returns a text such as {@code 12.034 s} for the nanoseconds since the run began. */
    public static String text(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }

    /** Returns the time of a moment within an operation. In a history without times, the operation begins at 0. */
    public static long within(Operation operation, long nanosSinceInvocation) {
        return Math.max(0, operation.invokedNanos()) + nanosSinceInvocation;
    }
}
