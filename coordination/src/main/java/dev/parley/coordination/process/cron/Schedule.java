package dev.parley.coordination.process.cron;

import java.time.Instant;
import java.time.LocalDate;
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
    private static final LocalDateTime ANY_TIME = LocalDate.EPOCH.atStartOfDay();

    private final CronExpression expression;
    private final ZoneRules rules;
    private final boolean empty;

    private Schedule(CronExpression expression, ZoneRules rules) {
        this.expression = expression;
        this.rules = rules;
        this.empty = expression.from(ANY_TIME).isEmpty();
    }

    /**
     * @param expression five fields from the minute on, or six from the second on
     * @throws IllegalArgumentException when it is none; the message says why
     */
    static Schedule parse(String expression, ZoneId zone) {
        return new Schedule(CronExpression.parse(expression), zone.getRules());
    }

    /** Whether there is no tick at all, as on 30 February. */
    boolean isEmpty() {
        return empty;
    }

    /** The first tick after a moment; empty when there is none at all. */
    Optional<Instant> after(Instant moment) {
        Optional<Instant> tick = Optional.empty();
        Instant from = moment.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        while (!empty && tick.isEmpty()) {
            Instant offsetEnds = Optional.ofNullable(rules.nextTransition(from))
                    .map(ZoneOffsetTransition::getInstant)
                    .orElse(Instant.MAX);
            tick = firstFrom(from).filter(found -> found.isBefore(offsetEnds));
            from = offsetEnds;
        }
        return tick;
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
