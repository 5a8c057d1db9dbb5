package dev.parley.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/** What a {@code @Scheduled} annotation says, with its placeholders resolved. */
sealed interface JobSchedule {
    /** A fixed rate or a fixed delay. */
    record Periodic(Duration period) implements JobSchedule {
        @Override
        public void requireShareable() {
            Assert.isTrue(
                    period.getNano() == 0 && period.compareTo(Duration.ofDays(366)) <= 0,
                    "the rate or delay must be a whole number of seconds, and at most 366 days");
        }
    }

    /** One run after an initial delay. */
    record OneTime() implements JobSchedule {
        @Override
        public void requireShareable() {
            throw new IllegalArgumentException("the schedule needs a cron expression, a fixed rate or a fixed delay");
        }
    }

    record Disabled() implements JobSchedule {}

    record Cron(CronExpression expression, ZoneId zone) implements JobSchedule {
        /** A timer fires early if the clock was set back while it waited. */
        private static final Duration EARLINESS_MAX = Duration.ofSeconds(5);

        /** Returns the scheduled time that a run at this moment belongs to, on which all instances agree although their timers differ. */
        Instant due(Instant now) {
            // An expression can only be evaluated forwards, so this bisects for the last second that has a match ahead.
            long low = 0;
            long high = now.getEpochSecond();
            while (high - low > 1) {
                long middle = (low + high) / 2;
                if (next(Instant.ofEpochSecond(middle)).isAfter(now)) {
                    high = middle;
                } else {
                    low = middle;
                }
            }
            Instant previous = Instant.ofEpochSecond(high);
            Instant next = next(now);
            Duration earliness = Duration.between(now, next);
            boolean isEarly =
                    earliness.compareTo(EARLINESS_MAX) <= 0 && earliness.compareTo(Duration.between(previous, now)) < 0;
            return isEarly ? next : previous;
        }

        Instant next(Instant after) {
            ZonedDateTime next = expression.next(after.atZone(zone));
            return next == null ? Instant.MAX : next.toInstant();
        }
    }

    /** @throws IllegalArgumentException if {@link RunOnce} cannot divide the runs of this schedule among instances */
    default void requireShareable() {}

    static Set<Scheduled> annotations(Method method) {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
    }

    /** @throws IllegalArgumentException if Spring would refuse the values */
    static JobSchedule of(Scheduled annotation, UnaryOperator<String> resolver) {
        TimeUnit unit = annotation.timeUnit();
        Optional<Duration> initialDelay =
                duration(annotation.initialDelay(), resolver.apply(annotation.initialDelayString()), unit);
        String cron = resolver.apply(annotation.cron());
        if (cron.equals(Scheduled.CRON_DISABLED)) {
            return new Disabled();
        }
        if (!cron.isEmpty()) {
            String zone = resolver.apply(annotation.zone());
            return new Cron(
                    CronExpression.parse(cron),
                    zone.isBlank()
                            ? ZoneId.systemDefault()
                            : StringUtils.parseTimeZoneString(zone).toZoneId());
        }
        Optional<Duration> period = duration(annotation.fixedRate(), resolver.apply(annotation.fixedRateString()), unit)
                .or(() -> duration(annotation.fixedDelay(), resolver.apply(annotation.fixedDelayString()), unit));
        if (period.isEmpty()) {
            Assert.isTrue(initialDelay.isPresent(), "the schedule is empty");
            return new OneTime();
        }
        Assert.isTrue(period.get().compareTo(Duration.ZERO) > 0, "the rate or delay must be positive");
        return new Periodic(period.get());
    }

    private static Optional<Duration> duration(long amount, String text, TimeUnit unit) {
        if (text.isEmpty()) {
            return amount < 0 ? Optional.empty() : Optional.of(Duration.of(amount, unit.toChronoUnit()));
        }
        return Optional.of(
                DurationFormatterUtils.detectAndParse(text, DurationFormat.Unit.fromChronoUnit(unit.toChronoUnit())));
    }
}
