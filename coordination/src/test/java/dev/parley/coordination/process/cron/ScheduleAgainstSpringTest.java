package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

/** Schedules run as Spring's do, except for the differences that docs/reference/process-kinds.md lists. */
final class ScheduleAgainstSpringTest {
    private static final List<ZoneId> ZONES = Stream.of("Europe/Berlin", "America/New_York", "Australia/Sydney")
            .map(ZoneId::of)
            .toList();
    private static final List<String> MONTHS = List.of("JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC".split(" "));
    private static final List<String> WEEKDAYS = List.of("SUN MON TUE WED THU FRI SAT".split(" "));
    private static final int RUNS = 12;

    @Test
    void randomSchedulesHaveSpringsNextRuns() {
        int acrossChanges = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            var random = new SplittableRandom(seed);
            Sample sample = new Generator(random).sample();
            ZoneId zone = ZONES.get(random.nextInt(ZONES.size()));
            ZoneOffsetTransition change = zone.getRules()
                    .nextTransition(Instant.parse("2026-01-01T00:00:00Z").plus(Duration.ofDays(random.nextInt(3_650))));
            Instant start = change.getInstant().minusSeconds(1 + random.nextInt(1 << random.nextInt(4, 24)));

            Schedule schedule = Schedule.parse(sample.ours(), zone);
            CronExpression spring = CronExpression.parse(sample.springs());
            Instant last = start;
            for (int run = 0; run < RUNS; run++) {
                Optional<Instant> ours = schedule.after(last);
                Optional<Instant> springs = next(spring, last, zone);
                if (!ours.equals(springs)) {
                    Instant first = Stream.of(ours, springs)
                            .flatMap(Optional::stream)
                            .min(Instant::compareTo)
                            .orElseThrow();
                    assertTrue(
                            sample.hasFixedTimes()
                                    && (ours.equals(Optional.of(first))
                                            ? endsGap(first, zone)
                                            : isRepeated(first, zone)),
                            "seed " + seed + ": " + sample + " in " + zone + " after " + last + " gives " + ours
                                    + ", Spring " + springs);
                    last = first;
                } else {
                    last = ours.orElse(last);
                }
            }
            acrossChanges += last.isAfter(change.getInstant()) ? 1 : 0;
        }
        assertTrue(acrossChanges > 1_500, "schedules that were compared across a change: " + acrossChanges);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    0 30 2 * * *      | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z | 2026-03-30T00:30:00Z
                    0 30 2 * * *      | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z | 2026-10-25T01:30:00Z
                    0 0 12 ? * */2    | 2026-03-01T12:00:00Z | 2026-03-03T11:00:00Z | 2026-03-02T11:00:00Z
                    0 0 12 ? * SUN/2  | 2026-03-01T12:00:00Z | 2026-03-03T11:00:00Z | 2026-03-08T11:00:00Z
                    0 0 12 31W * ?    | 2026-05-01T12:00:00Z | 2026-05-29T10:00:00Z | 2026-07-31T10:00:00Z
                    """)
    void theManualListsTheseDifferences(String expression, Instant last, Instant ours, Instant springs) {
        ZoneId berlin = ZONES.getFirst();
        assertEquals(Optional.of(ours), Schedule.parse(expression, berlin).after(last));
        assertEquals(Optional.of(springs), next(CronExpression.parse(expression), last, berlin));
    }

    private static Optional<Instant> next(CronExpression spring, Instant last, ZoneId zone) {
        return Optional.ofNullable(spring.next(last.atZone(zone))).map(ZonedDateTime::toInstant);
    }

    private static boolean endsGap(Instant tick, ZoneId zone) {
        ZoneOffsetTransition change = zone.getRules().previousTransition(tick.plusSeconds(1));
        return change.isGap() && change.getInstant().equals(tick);
    }

    private static boolean isRepeated(Instant tick, ZoneId zone) {
        return !tick.atZone(zone).withEarlierOffsetAtOverlap().toInstant().equals(tick);
    }

    /** One schedule in two spellings, because Spring always needs the seconds. */
    private record Sample(String ours, String springs, boolean hasFixedTimes) {}

    private record Generator(SplittableRandom random) {
        Sample sample() {
            boolean withSeconds = random.nextBoolean();
            String seconds = withSeconds && random.nextBoolean() ? list(() -> term(0, 59, List.of())) : "0";
            List<String> times = List.of(
                    seconds,
                    list(() -> term(0, 59, List.of())),
                    random.nextBoolean() ? list(() -> term(0, 23, List.of())) : "" + random.nextInt(4));
            // Five fields join two kinds of days as cron does, so they get only one kind.
            int kind = random.nextInt(withSeconds ? 4 : 3);
            List<String> fields = new ArrayList<>(times);
            fields.add(kind == 1 || kind == 3 ? days(withSeconds && kind == 1) : any());
            fields.add(random.nextInt(3) == 0 ? list(() -> term(1, 12, MONTHS)) : "*");
            fields.add(kind >= 2 ? weekdays(withSeconds && kind == 2) : any());
            return new Sample(
                    String.join(" ", fields.subList(withSeconds ? 0 : 1, fields.size())),
                    String.join(" ", fields),
                    times.stream().noneMatch(field -> field.startsWith("*")));
        }

        private String any() {
            return random.nextBoolean() ? "*" : "?";
        }

        private String days(boolean withLetters) {
            return switch (withLetters ? random.nextInt(8) : -1) {
                case 0 -> "L";
                case 1 -> "L-" + random.nextInt(1, 28);
                case 2 -> "LW";
                case 3 -> random.nextInt(1, 28) + "W";
                default -> list(() -> term(1, 31, List.of()));
            };
        }

        private String weekdays(boolean withLetters) {
            return switch (withLetters ? random.nextInt(6) : -1) {
                case 0 -> value(random.nextInt(7), 0, WEEKDAYS) + "L";
                case 1 -> value(random.nextInt(7), 0, WEEKDAYS) + "#" + random.nextInt(1, 6);
                default ->
                    list(() -> Stream.generate(() -> term(0, 6, WEEKDAYS))
                            .filter(term -> !term.matches("(\\*|SUN)/.*|0-SUN.*"))
                            .findFirst()
                            .orElseThrow());
            };
        }

        private String list(Supplier<String> term) {
            return Stream.generate(term).limit(random.nextInt(4) == 0 ? 2 : 1).collect(Collectors.joining(","));
        }

        private String term(int min, int max, List<String> names) {
            int from = random.nextInt(min, max + 1);
            String start = value(from, min, names);
            String range = start + "-" + value(random.nextInt(from, max + 1), min, names);
            String step = "/" + (random.nextInt(3) == 0 ? 1 : random.nextInt(1, max + 1));
            return List.of("*", "*" + step, start, start + step, range, range + step)
                    .get(random.nextInt(6));
        }

        private String value(int number, int min, List<String> names) {
            return names.isEmpty() || random.nextBoolean() ? "" + number : names.get(number - min);
        }
    }
}
