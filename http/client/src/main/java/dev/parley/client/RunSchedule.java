package dev.parley.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Tells {@link ParleyClient#runOnce} which run is due, and when the cluster should expect the next one. */
public sealed interface RunSchedule permits RunTimes {
    /**
     * One run of a calendar, such as a cron expression.
     *
     * @param due the scheduled time, to the second, which must be the same on all instances
     * @param nextAfter returns the first scheduled time after a given time
     */
    static RunSchedule at(Instant due, UnaryOperator<Instant> nextAfter) {
        return new RunTimes(now -> due, now -> Optional.of(nextAfter.apply(now.isAfter(due) ? now : due)));
    }

    /**
     * The current period, as {@link ParleyClient#oncePer} counts it. A timer can fire at any moment of a period, so the next run is
     * expected by the end of the next period.
     */
    static RunSchedule every(Duration period) {
        var periods = new JobPeriod(period);
        return new RunTimes(
                periods::startAt, now -> Optional.of(periods.startAt(now).plus(period.multipliedBy(2))));
    }
}
