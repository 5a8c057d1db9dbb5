package dev.parley.consistency.checker;

import java.time.Duration;

/**
 * What one check may use.
 *
 * @param time wall time for the whole check
 * @param memoryBytes most memory that all searches together may remember states in, at least 1 MiB
 * @param threads number of searches at the same time, at least 1
 */
public record SearchLimits(Duration time, long memoryBytes, int threads) {
    private static final long MEMORY_BYTES_MIN = 1 << 20;
    private static final long MEMORY_BYTES_MAX = 1 << 30;

    public SearchLimits {
        if (!time.isPositive() || memoryBytes < MEMORY_BYTES_MIN || threads < 1) {
            throw new IllegalArgumentException(
                    "a check needs a positive time limit, at least 1 MiB of memory and at least one thread");
        }
    }

    /** Two minutes, a third of the heap but at most 1 GiB, and all processors. */
    public static SearchLimits standard() {
        Runtime runtime = Runtime.getRuntime();
        return new SearchLimits(
                Duration.ofMinutes(2),
                Math.clamp(runtime.maxMemory() / 3, MEMORY_BYTES_MIN, MEMORY_BYTES_MAX),
                runtime.availableProcessors());
    }

    public SearchLimits withTime(Duration time) {
        return new SearchLimits(time, memoryBytes, threads);
    }

    public SearchLimits withMemoryBytes(long memoryBytes) {
        return new SearchLimits(time, memoryBytes, threads);
    }
}
