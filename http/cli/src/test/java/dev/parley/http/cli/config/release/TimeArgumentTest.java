package dev.parley.http.cli.config.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneId;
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
}
