package dev.parley.http.cli.config.release;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimeArgumentTest {
    @ParameterizedTest
    @CsvSource({
        "7d,2026-03-03T12:00:00Z",
        "2026-03-01,2026-02-28T23:00:00Z",
        "2026-03-01 14:30,2026-03-01T13:30:00Z",
        "2026-03-01t14:30z,2026-03-01T14:30:00Z",
        "2026-03-01T14:30:05-05:00,2026-03-01T19:30:05Z",
        "2026-02-30,refused",
        "-1h,refused",
        "1w,2026-03-03T12:00:00Z",
        "09:30,2026-03-10T08:30:00Z",
        "9:30,2026-03-10T08:30:00Z",
        "9:30+0000,2026-03-10T09:30:00Z",
        "9am,2026-03-10T08:00:00Z",
        "12:15 AM,2026-03-09T23:15:00Z",
        "9:30 UTC+2,2026-03-10T07:30:00Z",
        "9:30 +530,2026-03-10T04:00:00Z",
        "23:00 Pacific/Auckland,2026-03-11T10:00:00Z",
        "2026-03-01 UTC,2026-03-01T00:00:00Z",
        "2026-03-01 14:30:00 +0000 UTC,2026-03-01T14:30:00Z",
        "2026-03-01T14:30+01:00[Europe/Berlin],2026-03-01T13:30:00Z",
        "1h30m,2026-03-10T10:30:00Z",
        "15 minutes ago,2026-03-10T11:45:00Z",
        "1500ms,2026-03-10T11:59:58.500Z",
        "15,refused",
        "1M,refused",
        "1 month,refused",
        "9:3,refused",
        "13pm,refused",
        "9:30 IST,refused",
        "9:30+2500,refused",
        "03/04/2026,refused",
        "UTC,refused",
        "999999999999w,refused",
        "25:00,refused",
        "w,refused",
        "yesterday,refused",
        "'',refused"
    })
    void readsAgesLocalTimesAndOffsets(String text, String expected) {
        assertEquals(
                expected,
                TimeArgument.parse(text, Instant.parse("2026-03-10T12:00:00Z"), ZoneId.of("Europe/Berlin"))
                        .map(Instant::toString)
                        .orElse("refused"));
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void everyWayToWriteAnInstantReadsAsThatInstantAndNoTypoThrows() {
        var random = new SplittableRandom(62);
        for (int i = 0; i < 5_000; i++) {
            ZoneOffset local = ZoneOffset.ofHours(random.nextInt(-12, 13));
            String zone = pick(random, "", "XXX", "xx", " xx", " xxx", "X", " O", " VV");
            ZoneId writtenIn = zone.equals(" VV")
                    ? ZoneId.of(pick(random, "UTC", "Asia/Kolkata", "America/Argentina/Buenos_Aires"))
                    : zone.isEmpty() ? local : ZoneOffset.ofTotalSeconds(random.nextInt(-48, 57) * 900);
            String seconds = pick(random, "", ":ss", ":ss.SSS", ":ss,SSSSSS");
            Instant instant = Instant.ofEpochSecond(random.nextLong(1_700_000_000, 1_900_000_000))
                    .truncatedTo(seconds.isEmpty() ? ChronoUnit.MINUTES : ChronoUnit.SECONDS)
                    .plusMillis(seconds.contains("S") ? random.nextInt(1_000) : 0);
            String date = pick(random, "", "uuuu-MM-dd'T'", "uuuu-MM-dd ", "uuuu-M-d ", "uuuu/MM/dd ");
            String time = pick(random, "HH:mm" + seconds, "H:mm" + seconds, "h:mm" + seconds + pick(random, "a", " a"));
            String text =
                    DateTimeFormatter.ofPattern(date + time + zone, Locale.US).format(instant.atZone(writtenIn));
            Instant now = date.isEmpty() ? instant : Instant.EPOCH;
            assertEquals(Optional.of(instant), TimeArgument.parse(text, now, local), text);

            var typo = new StringBuilder(text);
            typo.setCharAt(random.nextInt(text.length()), (char) random.nextInt(' ', 127));
            assertDoesNotThrow(() -> TimeArgument.parse(typo.toString(), now, local), typo::toString);
        }
    }
}
