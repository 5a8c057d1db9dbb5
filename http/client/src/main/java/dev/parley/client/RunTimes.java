package dev.parley.client;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The only implementation of {@link RunSchedule}. Both functions take the node's time. */
record RunTimes(UnaryOperator<Instant> start, Function<Instant, Optional<Instant>> next) implements RunSchedule {
    /** A run whose caller promises no further one, so that the job is never overdue. */
    static RunTimes single(UnaryOperator<Instant> start) {
        return new RunTimes(start, now -> Optional.empty());
    }

    Instant startAt(Instant now) {
        return start.apply(now);
    }

    Optional<Instant> nextAt(Instant now) {
        return next.apply(now);
    }
}
