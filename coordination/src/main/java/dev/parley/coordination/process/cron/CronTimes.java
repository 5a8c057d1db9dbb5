package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.kind.ArgumentReader;
import dev.parley.store.command.ProcessSpecification;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** The arguments {@code schedule} and {@code zone} of a job, and the times that they name. Pure. */
public final class CronTimes {
    public static final ZoneId ZONE_DEFAULT = ZoneOffset.UTC;

    private static final int TEXT_CHARS_MAX = 256;

    private final String expression;
    private final ZoneId zone;
    private final Schedule schedule;

    private CronTimes(String expression, ZoneId zone) {
        this.expression = expression;
        this.zone = zone;
        this.schedule = Schedule.parse(expression, zone);
    }

    /** @throws IllegalArgumentException if the expression is malformed; the message says why */
    public static CronTimes parse(String expression, ZoneId zone) {
        if (expression.length() > TEXT_CHARS_MAX) {
            throw new IllegalArgumentException("it is longer than " + TEXT_CHARS_MAX + " characters");
        }
        return new CronTimes(expression, zone);
    }

    /** Empty unless the specification is a job with a valid schedule. */
    public static Optional<CronTimes> of(ProcessSpecification specification) {
        return specification.kind().equals(Cron.KIND)
                ? read(new ArgumentReader(specification.argumentsJson()))
                : Optional.empty();
    }

    /** Adds the faults that it finds to the arguments. */
    static Optional<CronTimes> read(ArgumentReader arguments) {
        Optional<String> expression = arguments.text("schedule", TEXT_CHARS_MAX);
        ZoneId zone = zone(arguments);
        try {
            return expression.map(text -> new CronTimes(text, zone));
        } catch (IllegalArgumentException malformed) {
            arguments.fault("/schedule", "must be a cron expression: " + malformed.getMessage());
            return Optional.empty();
        }
    }

    private static ZoneId zone(ArgumentReader arguments) {
        Optional<String> zone = arguments.optionalText("zone", TEXT_CHARS_MAX);
        try {
            return zone.map(ZoneId::of).orElse(ZONE_DEFAULT);
        } catch (DateTimeException unknown) {
            arguments.fault("/zone", "must be a time zone such as Europe/Berlin");
            return ZONE_DEFAULT;
        }
    }

    /** When the next run is due; empty if none ever is. */
    public Optional<Instant> after(Instant moment) {
        return schedule.after(moment);
    }

    /** The latest due time between two moments, both included. The work is logarithmic in their distance. */
    public Optional<Instant> latest(Instant from, Instant to) {
        return schedule.after(from.minusNanos(1))
                .filter(first -> !first.isAfter(to))
                .map(first -> schedule.lastBefore(Instant.ofEpochSecond(to.getEpochSecond() + 1), first));
    }

    /** Whether the expression names times, but none of them will ever come, as on 30 February. */
    public boolean isImpossible(Instant now) {
        return !expression.strip().equals(CronExpression.MANUAL) && after(now).isEmpty();
    }

    public boolean isSameInVersion15() {
        return CronExpression.isSameInVersion15(expression);
    }

    public boolean isSameAs(CronTimes other) {
        return expression.equals(other.expression) && zone.equals(other.zone);
    }

    /**
     * The schedule for which the job is accountable. Version 1.5 read {@code N/1} as {@code N}, and the ticks that it left out are neither
     * run late nor reported as missed.
     *
     * @param upgradedAt since when no such node can have run the job
     */
    Schedule schedule(Instant upgradedAt) {
        String former = CronExpression.withoutStepsOfOne(expression);
        return former.equals(expression) ? schedule : schedule.precededBy(Schedule.parse(former, zone), upgradedAt);
    }
}
