package dev.parley.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Tells {@link ParleyClient#runOnce} which run is due, and when the cluster should expect the next one. */
public final class RunSchedule {
    private final UnaryOperator<Instant> startAt;
    private final Function<Instant, Optional<Instant>> nextAt;

    private RunSchedule(UnaryOperator<Instant> startAt, Function<Instant, Optional<Instant>> nextAt) {
        this.startAt = startAt;
        this.nextAt = nextAt;
    }

    /**
     * One run of a calendar, such as a cron expression.
     *
     * @param due the scheduled time, to the second, which must be the same on all instances
     * @param nextAfter returns the first scheduled time after a given time
     */
    public static RunSchedule at(Instant due, UnaryOperator<Instant> nextAfter) {
        return new RunSchedule(now -> due, now -> Optional.of(nextAfter.apply(now.isAfter(due) ? now : due)));
    }

    /**
     * The current period, as {@link ParleyClient#oncePer} counts it. A timer can fire at any moment of a period, so the next run is
     * expected by the end of the next period.
     */
    public static RunSchedule every(Duration period) {
        var periods = new JobPeriod(period);
        return new RunSchedule(
                periods::startAt, now -> Optional.of(periods.startAt(now).plus(period.multipliedBy(2))));
    }

    /** A run whose caller promises no further one, so that the job is never overdue. */
    static RunSchedule single(UnaryOperator<Instant> startAt) {
        return new RunSchedule(startAt, now -> Optional.empty());
    }

    Instant startAt(Instant now) {
        return startAt.apply(now);
    }

    Optional<Instant> nextAt(Instant now) {
        return nextAt.apply(now);
    }
}
