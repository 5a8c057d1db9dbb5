package dev.parley.http.api.settings;

import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Clocks and ids for those who serve requests. They are handed in, so that tests can set them.
 *
 * @param nanos a monotonic clock
 * @param epochMillis the wall clock, for times that people read
 * @param requestIds makes the id of a request that brought none, at most 128 printable ASCII characters
 * @param secrets unpredictable, for what nobody else may guess
 */
public record Environment(
        LongSupplier nanos, LongSupplier epochMillis, Supplier<String> requestIds, RandomGenerator secrets) {}
