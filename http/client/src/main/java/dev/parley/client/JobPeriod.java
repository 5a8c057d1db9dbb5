package dev.parley.client;

import java.time.Duration;
import java.time.Instant;

/** Divides time into periods of equal length, which are aligned to the Unix epoch. */
record JobPeriod(Duration length) {
    private static final Duration LENGTH_MAX = Duration.ofDays(366);

    JobPeriod {
        if (length.getNano() != 0 || length.getSeconds() < 1 || length.compareTo(LENGTH_MAX) > 0) {
            throw new IllegalArgumentException("a period must be whole seconds, from 1 s to 366 days, was " + length);
        }
    }

    Instant startAt(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond() - Math.floorMod(time.getEpochSecond(), length.getSeconds()));
    }

    Duration leftAt(Instant time) {
        return Duration.between(time, startAt(time).plus(length));
    }
}
