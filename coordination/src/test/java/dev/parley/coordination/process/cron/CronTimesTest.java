package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CronTimesTest {
    private static final List<String> EXPRESSIONS =
            List.of("30 2 * * *", "*/20 * * * *", "0 * * * *", "15,45 1-3 * * *", "@weekly", "7 0 2 * * *");
    private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "Australia/Lord_Howe");

    @Test
    void theLatestTimeIsTheOneThatAWalkFindsAroundChangesOfTheClock() {
        Random random = new Random(129);
        for (int round = 0; round < 2_000; round++) {
            String expression = EXPRESSIONS.get(random.nextInt(EXPRESSIONS.size()));
            ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
            Instant season = Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(random.nextInt(365)));
            Instant change = Optional.ofNullable(zone.getRules().nextTransition(season))
                    .map(transition -> transition.getInstant())
                    .orElse(season);
            // Most bounds fall on a due time or right beside one.
            Instant from = change.plusSeconds(900L * random.nextInt(-120, 8) + random.nextInt(-1, 2));
            Instant to = change.plusMillis(900_000L * random.nextInt(-8, 8) + 500L * random.nextInt(-2, 3));
            CronTimes times = CronTimes.parse(expression, zone);

            Optional<Instant> expected = Optional.empty();
            Instant tick = times.after(from.minusSeconds(1)).orElseThrow();
            for (; !tick.isAfter(to); tick = times.after(tick).orElseThrow()) {
                expected = Optional.of(tick);
            }
            assertEquals(expected, times.latest(from, to), expression + " in " + zone + ", " + from + " to " + to);
        }
    }
}
