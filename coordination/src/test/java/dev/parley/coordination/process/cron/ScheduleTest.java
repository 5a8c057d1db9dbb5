package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    /** The days of the following months on which a schedule has ticks, as month-day. */
    private static String days(String expression, int count) {
        List<String> days = new ArrayList<>();
        Instant last = Instant.parse("2026-02-28T23:59:59Z");
        while (days.size() < count) {
            last = Schedule.parse(expression, ZoneOffset.UTC).after(last).orElseThrow();
            days.add(last.toString().substring(5, 10));
        }
        return String.join(" ", days);
    }

    @Test
    void fiveFieldsBeginWithTheMinuteAndSixWithTheSecond() {
        assertEquals(
                Optional.of(Instant.parse("2026-03-01T12:05:00Z")),
                Schedule.parse("*/5 * * * *", ZoneOffset.UTC).after(NOON));
        assertEquals(
                Optional.of(Instant.parse("2026-03-01T12:00:01Z")),
                Schedule.parse("* * * * * *", ZoneOffset.UTC).after(NOON));
        assertEquals(
                Optional.of(Instant.parse("2026-03-02T05:30:00Z")),
                Schedule.parse("30 6 * * 1", BERLIN).after(NOON));
    }

    @Test
    void whatIsNoExpressionIsRefused() {
        for (String wrong : List.of(
                "",
                "* * * *",
                "61 * * * *",
                "hourly",
                "@reboot",
                "* * * * * * *",
                "*/0 * * * *",
                "*/90 * * * *",
                "1-5/ * * * *",
                "1|2 * * * *",
                "0 0 * * FRI-MON")) {
            assertThrows(IllegalArgumentException.class, () -> Schedule.parse(wrong, ZoneOffset.UTC), wrong);
        }
    }

    /** 1 March 2026 is a Sunday. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    0 0 */2 * 1          | 03-09 03-23 04-13 04-27
                    0 0 13 * */2         | 06-13 08-13 09-13 10-13
                    0 0 13 * 5           | 03-06 03-13 03-20 03-27
                    0 0 * * 1            | 03-02 03-09 03-16 03-23
                    0 0 0 13 * 5         | 03-13 11-13 08-13 10-13
                    0 0 * * 5-7          | 03-01 03-06 03-07 03-08
                    @weekly              | 03-01 03-08 03-15 03-22
                    @monthly             | 03-01 04-01 05-01 06-01
                    0 0 * * mon,WED      | 03-02 03-04 03-09 03-11
                    0 0 * * SUN-SUN      | 03-01 03-08 03-15 03-22
                    0 0 0 ? * */2        | 03-01 03-03 03-05 03-07
                    0 0 29 2 *           | 02-29 02-29 02-29 02-29
                    0 0 0 ? * FRI-MON    | 03-01 03-02 03-06 03-07
                    0 0 0 ? * FRI-MON/2  | 03-01 03-06 03-08 03-13
                    0 0 0 ? NOV-FEB *    | 11-01 11-02 11-03 11-04
                    0 0 0 L * ?          | 03-31 04-30 05-31 06-30
                    0 0 0 L-3 * ?        | 03-28 04-27 05-28 06-27
                    0 0 0 LW * ?         | 03-31 04-30 05-29 06-30
                    0 0 0 15W * ?        | 03-16 04-15 05-15 06-15
                    0 0 0 1W 8,11 ?      | 08-03 11-02 08-02 11-01
                    0 0 0 31W * ?        | 03-31 05-29 07-31 08-31
                    0 0 0 L,15 * ?       | 03-15 03-31 04-15 04-30
                    0 0 0 ? * 5L         | 03-27 04-24 05-29 06-26
                    0 0 0 ? * L          | 03-01 03-08 03-15 03-22
                    0 0 0 ? * MON#1      | 03-02 04-06 05-04 06-01
                    0 0 0 ? * 1#5        | 03-30 06-29 08-31 11-30
                    0 0 0 ? * ?          | 03-01 03-02 03-03 03-04
                    """)
    void daysAreThoseOfCron(String expression, String expected) {
        assertEquals(expected, days(expression, 4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    30 2 * * *       | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z 2026-03-30T00:30:00Z
                    0,30 2 * * *     | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z 2026-03-30T00:00:00Z
                    0 2,3 * * *      | 2026-03-28T12:00:00Z | 2026-03-29T01:00:00Z 2026-03-30T00:00:00Z
                    0 */2 * * *      | 2026-03-28T23:00:00Z | 2026-03-29T02:00:00Z 2026-03-29T04:00:00Z
                    */30 * * * *     | 2026-03-29T00:00:00Z | 2026-03-29T00:30:00Z 2026-03-29T01:00:00Z
                    30 2 * * *       | 2026-10-24T12:00:00Z | 2026-10-25T00:30:00Z 2026-10-26T01:30:00Z
                    0 30 2 * * *     | 2026-10-25T01:00:00Z | 2026-10-26T01:30:00Z 2026-10-27T01:30:00Z
                    0 2,3 * * *      | 2026-10-24T12:00:00Z | 2026-10-25T00:00:00Z 2026-10-25T02:00:00Z
                    30 * * * *       | 2026-10-25T00:00:00Z | 2026-10-25T00:30:00Z 2026-10-25T01:30:00Z
                    0 0 1 1 *        | 2026-03-01T12:00:00Z | 2026-12-31T23:00:00Z 2027-12-31T23:00:00Z
                    """)
    void whenTheClocksOfBerlinAreChangedItDoesAsCron(String expression, Instant from, String expected) {
        Schedule schedule = Schedule.parse(expression, BERLIN);
        Instant first = schedule.after(from).orElseThrow();
        assertEquals(expected, first + " " + schedule.after(first).orElseThrow());
    }

    @Test
    void ticksAreWholeSeconds() {
        Schedule schedule = Schedule.parse("* * * * * *", BERLIN);
        assertEquals(Optional.of(NOON.plusSeconds(1)), schedule.after(NOON.plusMillis(300)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 0 30 2 *",
                "* * 31 2,4,6,9,11 *",
                "* * * 30 2 ?",
                "0 0 0 L-30 2 ?",
                "0 * 2 25-31 3 SUN",
                "@manual"
            })
    void theSearchEndsIfNoTimeEverComes(String never) {
        assertEquals(Optional.empty(), Schedule.parse(never, BERLIN).after(NOON));
    }

    @Test
    void aRareDateIsFound() {
        assertEquals(
                Optional.of(Instant.parse("2044-02-28T23:00:00Z")),
                Schedule.parse("0 0 0 ? 2 1#5", BERLIN).after(NOON));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    0 0/1 * * * ?      | 0 0-59 * * * *
                    0 0 12 1/1 * ?     | 0 0 12 * * *
                    5,50/1 9/1 * * *   | 5,50-59 9-23 * * *
                    0 0 1 OCT/1 *      | 0 0 1 10-12 *
                    0 0 * * FRI/1      | 0 0 * * 5-7
                    0 0 * * SUN-THU    | 0 0 * * 0-4
                    0 0 * * sat,7-2/2  | 0 0 * * 6,0,2
                    0 0 * * 7/1        | 0 0 * * 0
                    0 0 ? * MON        | 0 0 * * 1
                    0 0 13 * ?         | 0 0 13 * *
                    */60 * * * *       | 0 * * * *
                    0/60 0 */24 * * *  | 0 0 0 * * *
                    @manual            | 0 0 30 2 *
                    """)
    void whatVersion15RefusedOrMisreadEqualsItsPlainSpelling(String expression, String plain) {
        Instant end = NOON.plus(Duration.ofDays(expression.endsWith("* * * ?") ? 1 : 400));
        assertEquals(
                Schedule.parse(plain, BERLIN).between(NOON, end, 1_000),
                Schedule.parse(expression, BERLIN).between(NOON, end, 1_000));
        assertFalse(CronExpression.isSameInVersion15(expression));
        assertTrue(CronExpression.isSameInVersion15(plain));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/1 1-5/1 * * *", "0/10 1/12 * * *", "0 0 0 ? * SUN-THU", "0 0 * * SUN-SUN", "@daily"})
    void similarSpellingsNeedNoUpgrade(String expression) {
        assertTrue(CronExpression.isSameInVersion15(expression));
        assertEquals(expression, CronExpression.withoutStepsOfOne(expression));
    }

    @Test
    void ofTooManyTicksTheNewestCount() {
        List<Instant> ticks = Schedule.parse("* * * * *", ZoneOffset.UTC).between(NOON, NOON.plusSeconds(600), 3);
        assertEquals(List.of(NOON.plusSeconds(480), NOON.plusSeconds(540), NOON.plusSeconds(600)), ticks);
    }

    // -- compared with a search that looks at every minute ------------------------------------------------------------

    /** A field as text, and the numbers it means by the manual of cron. */
    private record Field(String text, TreeSet<Integer> numbers) {
        static Field random(Random random, int min, int max) {
            var texts = new ArrayList<String>();
            var numbers = new TreeSet<Integer>();
            int parts = random.nextInt(4) == 0 ? 2 : 1;
            for (int part = 0; part < parts; part++) {
                int from = min + random.nextInt(max - min + 1);
                int to = from + random.nextInt(max - from + 1);
                int step = 1 + random.nextInt(Math.min(max - 1, 9)); // the library refuses */7 for weekdays
                switch (random.nextInt(from < max ? 6 : 5)) {
                    case 0 -> add(texts, numbers, "*", min, max, 1);
                    case 1 -> add(texts, numbers, "*/" + step, min, max, step);
                    case 2 -> add(texts, numbers, from + "-" + to, from, to, 1);
                    case 3 -> add(texts, numbers, from + "-" + to + "/" + step, from, to, step);
                    case 5 -> add(texts, numbers, from + "/" + step, from, max, step);
                    default -> add(texts, numbers, Integer.toString(from), from, from, 1);
                }
            }
            return new Field(String.join(",", texts), numbers);
        }

        private static void add(List<String> texts, TreeSet<Integer> numbers, String text, int from, int to, int step) {
            texts.add(text);
            IntStream.iterate(from, number -> number <= to, number -> number + step)
                    .forEach(numbers::add);
        }

        boolean star() {
            return text.startsWith("*");
        }
    }

    private record Expected(Field minute, Field hour, Field day, Field month, Field weekday) {
        static Expected random(Random random) {
            return new Expected(
                    Field.random(random, 0, 59),
                    Field.random(random, 0, 23),
                    Field.random(random, 1, 31),
                    Field.random(random, 1, 12),
                    Field.random(random, 0, 7));
        }

        String text() {
            return String.join(" ", minute.text(), hour.text(), day.text(), month.text(), weekday.text());
        }

        boolean matches(LocalDateTime time) {
            boolean ofMonth = day.numbers().contains(time.getDayOfMonth());
            int number = time.getDayOfWeek().getValue();
            boolean ofWeek = weekday.numbers().contains(number)
                    || number == 7 && weekday.numbers().contains(0);
            return minute.numbers().contains(time.getMinute())
                    && hour.numbers().contains(time.getHour())
                    && month.numbers().contains(time.getMonthValue())
                    && (day.star() || weekday.star() ? ofMonth && ofWeek : ofMonth || ofWeek);
        }

        /** Cron's own way: look at the clock on the wall every minute, and make up for the minutes that it jumps over. */
        List<Instant> ticks(Instant from, Instant to, ZoneId zone) {
            boolean repeating = minute.star() || hour.star();
            List<Instant> ticks = new ArrayList<>();
            LocalDateTime newest = LocalDateTime.ofInstant(from, zone);
            for (Instant now = from.plusSeconds(60); !now.isAfter(to); now = now.plusSeconds(60)) {
                LocalDateTime wall = LocalDateTime.ofInstant(now, zone);
                LocalDateTime first = repeating ? wall : newest.plusMinutes(1);
                if (Stream.iterate(first, time -> !time.isAfter(wall), time -> time.plusMinutes(1))
                        .anyMatch(this::matches)) {
                    ticks.add(now);
                }
                newest = wall.isAfter(newest) ? wall : newest;
            }
            return ticks;
        }
    }

    @Test
    @Tag("slow")
    void theSearchFindsWhatOneFindsWhoLooksAtEveryMinute() {
        Random random = new Random(1);
        List<ZoneId> zones = Stream.of(
                        "Europe/Berlin", "Australia/Lord_Howe", "America/New_York", "Africa/Cairo", "UTC")
                .map(ZoneId::of)
                .toList();
        int found = 0;
        for (int round = 0; round < 200; round++) {
            Expected expected = Expected.random(random);
            ZoneId zone = zones.get(random.nextInt(zones.size()));
            // Half of the rounds look at a day on which the clocks are changed.
            Instant from = LocalDate.of(2026, 1, 1)
                    .plusDays(random.nextInt(365))
                    .atTime(LocalTime.NOON)
                    .atZone(zone)
                    .toInstant();
            if (round % 2 == 0 && !zone.getRules().isFixedOffset()) {
                from = zone.getRules().nextTransition(from).getInstant().minus(12, ChronoUnit.HOURS);
            }
            Instant to = from.plus(2, ChronoUnit.DAYS);
            List<Instant> ticks = expected.ticks(from, to, zone);
            assertEquals(
                    ticks,
                    Schedule.parse(expected.text(), zone).between(from, to, 10_000),
                    () -> expected.text() + " in " + zone);
            found += ticks.size();
        }
        assertTrue(found > 500, "ticks that were compared: " + found);
    }

    @Test
    void noTextMakesTheParserHangOrFailInAnotherWay() {
        Random random = new Random(1);
        String[] parts = {
            "*",
            "/",
            "-",
            ",",
            "?",
            "L",
            "W",
            "#",
            " ",
            " ",
            "0",
            "1",
            "2",
            "7",
            "31",
            "59",
            "99999999999",
            "MON",
            "FEB",
            "x",
            "ü"
        };
        assertTimeoutPreemptively(Duration.ofSeconds(30), () -> {
            for (int round = 0; round < 5_000; round++) {
                var text = new StringBuilder();
                if (random.nextBoolean()) {
                    random.ints(1 + random.nextInt(20), 0, parts.length).forEach(part -> text.append(parts[part]));
                } else {
                    int fields = 5 + random.nextInt(2);
                    int before = random.nextInt(fields);
                    text.append("* ".repeat(before));
                    random.ints(1 + random.nextInt(4), 0, parts.length).forEach(part -> text.append(parts[part]));
                    text.append(" *".repeat(fields - before - 1));
                }
                try {
                    Schedule schedule = Schedule.parse(text.toString(), BERLIN);
                    assertTrue(schedule.after(NOON).map(NOON::isBefore).orElse(true), text::toString);
                } catch (IllegalArgumentException refused) {
                    assertTrue(refused.getMessage() != null, text::toString);
                }
            }
        });
    }
}
