package dev.parley.coordination.process.cron;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * When a cron expression's ticks are, in whole seconds. Where the clocks of the zone are changed it does as Vixie cron does: an
 * expression with {@code *} in hours or minutes follows the clock, so it has no tick in a skipped hour and twice as many in a
 * repeated one. Any other has each of its times once: a skipped one when the gap ends, a repeated one the first time. Pure.
 */
final class Schedule {
    private static final Duration HORIZON = ChronoUnit.YEARS.getDuration().multipliedBy(CronExpression.CALENDAR_YEARS);

    private final CronExpression expression;
    private final ZoneRules rules;
    private final Optional<Former> former;

    /** Another schedule, which applies up to and including a moment. */
    private record Former(Schedule schedule, Instant until) {}

    private Schedule(CronExpression expression, ZoneRules rules, Optional<Former> former) {
        this.expression = expression;
        this.rules = rules;
        this.former = former;
    }

    /**
     * @param expression five fields from the minute on, or six from the second on
     * @throws IllegalArgumentException when it is none; the message says why
     */
    static Schedule parse(String expression, ZoneId zone) {
        return new Schedule(CronExpression.parse(expression), zone.getRules(), Optional.empty());
    }

    /** Has the ticks of another schedule up to and including a moment, and its own ticks afterwards. */
    Schedule precededBy(Schedule other, Instant until) {
        return new Schedule(expression, rules, Optional.of(new Former(other, until)));
    }

    /** The first tick after a moment; empty when there is none at all. */
    Optional<Instant> after(Instant moment) {
        if (former.isPresent()
                && former.get() instanceof Former(Schedule other, Instant until)
                && moment.isBefore(until)) {
            return other.after(moment).filter(tick -> !tick.isAfter(until)).or(() -> after(until));
        }
        Instant from = moment.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        // The search needs an end, because all times of an expression can lie in the hours that the zone skips.
        Instant end = from.plus(HORIZON);
        while (from.isBefore(end)) {
            Instant offsetEnds = Optional.ofNullable(rules.nextTransition(from))
                    .map(ZoneOffsetTransition::getInstant)
                    .orElse(Instant.MAX);
            Optional<Instant> tick = firstFrom(from);
            if (tick.isEmpty() || tick.get().isBefore(offsetEnds)) {
                return tick;
            }
            from = offsetEnds;
        }
        return Optional.empty();
    }

    /** The first tick from a moment on, if the offset from UTC stayed what it is then. */
    private Optional<Instant> firstFrom(Instant from) {
        ZoneOffset offset = rules.getOffset(from);
        LocalDateTime now = LocalDateTime.ofEpochSecond(from.getEpochSecond(), 0, offset);
        LocalDateTime start = Optional.ofNullable(rules.previousTransition(from.plusSeconds(1)))
                .filter(change -> !expression.repeating())
                .filter(change -> isSkippedOrRepeated(change, from, now))
                .map(ZoneOffsetTransition::getDateTimeBefore)
                .orElse(now);
        return expression
                .from(start)
                .map(time -> time.toInstant(offset))
                .map(tick -> tick.isBefore(from) ? from : tick);
    }

    /** At the end of a gap its times are still to come; in a repeated hour they have been, up to the end of the first one. */
    private static boolean isSkippedOrRepeated(ZoneOffsetTransition change, Instant from, LocalDateTime now) {
        return change.isGap() ? change.getInstant().equals(from) : now.isBefore(change.getDateTimeBefore());
    }

    /** The last tick before {@code end}, found by bisection because an outage can span millions. @param known any tick before the end */
    Instant lastBefore(Instant end, Instant known) {
        Instant tick = known;
        long high = end.getEpochSecond();
        while (tick.getEpochSecond() < high) {
            long middle = (tick.getEpochSecond() + high) / 2;
            Optional<Instant> later = after(Instant.ofEpochSecond(middle)).filter(end::isAfter);
            if (later.isPresent()) {
                tick = later.get();
            } else {
                high = middle;
            }
        }
        return tick;
    }

    /** The ticks after {@code from}, up to and including {@code to}; at most {@code most}, the newest of them. */
    List<Instant> between(Instant from, Instant to, int most) {
        List<Instant> ticks = new ArrayList<>();
        for (Optional<Instant> next = after(from);
                next.isPresent() && !next.get().isAfter(to);
                next = after(next.get())) {
            ticks.add(next.get());
            if (ticks.size() > most) {
                ticks.removeFirst();
            }
        }
        return List.copyOf(ticks);
    }
}
