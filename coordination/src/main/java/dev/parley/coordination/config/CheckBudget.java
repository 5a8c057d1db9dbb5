package dev.parley.coordination.config;

import dev.parley.store.turns.Turns;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the work and the memory that one schema may use for one value. Both are estimated from counts, so that all nodes reach the same
 * verdict. A step takes roughly ten nanoseconds. Not thread-safe.
 */
final class CheckBudget {
    static final long STEPS_MAX = 500_000_000;
    static final long BYTES_MAX = 32 << 20;

    /** Limits an operation that cannot pause, such as compiling a pattern, because it keeps other requests from their turns. */
    static final long STEPS_WITHOUT_PAUSE_MAX = 50_000_000;

    /** A smaller check never pauses, so an ordinary change does not wait behind the long checks of others. */
    private static final long STEPS_PER_PAUSE = 50_000;

    private static final long STEPS_PER_VALUE = 200;

    /** Of a parsed schema or value. */
    private static final long BYTES_PER_STEP = 10;

    private final CheckPacer pacer;
    private final long schemaBytes;
    private long valueBytes;
    private long steps;
    private long pausedAt;
    private long bytes;
    private boolean isUsed;

    /** Kept because the library wraps or ignores some exceptions. */
    private @Nullable RuntimeException ending;

    /** @param schemaBytes the memory of the parsed schema, which other limits bound */
    CheckBudget(CheckPacer pacer, long schemaBytes) {
        this.pacer = pacer;
        this.schemaBytes = schemaBytes;
    }

    /**
     * Runs one check with a new allowance of steps. Whatever the pacer throws is passed on.
     *
     * @param valueBytes the memory of the parsed value, which other limits bound
     * @throws UnusableSchema if the check reaches a limit or fails
     */
    <T> T run(long valueBytes, Supplier<T> check) {
        this.valueBytes = valueBytes;
        pausedAt -= steps; // the work on earlier values counts toward the next pause
        steps = 0;
        ending = null;
        try {
            spend(STEPS_PER_VALUE + (valueBytes + (isUsed ? 0 : schemaBytes)) / BYTES_PER_STEP);
            isUsed = true;
            pauseIfDue();
            T result = check.get();
            requireRunning();
            return result;
        } catch (RuntimeException failure) {
            throw ending == null ? UnusableSchema.of(failure) : ending;
        } catch (StackOverflowError overflow) {
            throw UnusableSchema.tooDeep();
        } finally {
            Turns.count((int) Math.min(steps, STEPS_PER_PAUSE)); // so that many small schemas need a turn together
        }
    }

    /** Charges work before it is done. Never pauses, so the caller may be inside one of the library's monitors. */
    void spend(long count) {
        requireRunning();
        steps += count;
        if (steps > STEPS_MAX || steps - pausedAt > STEPS_WITHOUT_PAUSE_MAX) {
            throw end(new UnusableSchema("the validation takes too many steps"));
        }
    }

    void hold(long count) {
        bytes += count;
        if (bytes > BYTES_MAX) {
            throw end(UnusableSchema.tooLarge());
        }
    }

    void release(long count) {
        bytes -= count;
    }

    void pauseIfDue() {
        if (steps - pausedAt < STEPS_PER_PAUSE) {
            return;
        }
        pausedAt = steps;
        try {
            pacer.pause(schemaBytes + valueBytes + bytes);
        } catch (RuntimeException interruption) {
            throw end(interruption);
        }
    }

    /** Makes {@link #run} throw the reason, whatever the library does with it. */
    RuntimeException end(RuntimeException reason) {
        ending = reason;
        return reason;
    }

    private void requireRunning() {
        if (ending != null) {
            throw ending;
        }
    }
}
