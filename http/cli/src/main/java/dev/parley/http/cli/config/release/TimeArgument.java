package dev.parley.http.cli.config.release;

import dev.parley.http.message.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/** Parses a time as people type it. */
final class TimeArgument {
    static final String FORMS =
            "an age such as 2h or 7d, a local time such as 2026-03-01 or 2026-03-01T14:30, or a time with a zone such as 2026-03-01T14:30Z";

    private TimeArgument() {}

    /** @param now what an age is counted back from */
    static Optional<Instant> parse(String argument, Instant now, ZoneId localZone) {
        Optional<Duration> age = age(argument.strip());
        String text = argument.strip().toUpperCase(Locale.ROOT).replace(' ', 'T');
        try {
            if (age.isPresent()) {
                return age.map(now::minus);
            }
            if (text.matches("[0-9]{2}:[0-9:]+")) {
                return Optional.of(
                        now.atZone(localZone).with(LocalTime.parse(text)).toInstant());
            }
            return Optional.of(
                    text.contains("T")
                            ? Instant.from(DateTimeFormatter.ISO_DATE_TIME
                                    .withZone(localZone)
                                    .parse(text))
                            : LocalDate.parse(text).atStartOfDay(localZone).toInstant());
        } catch (DateTimeException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> age(String text) {
        return text.endsWith("w")
                ? Durations.parse(text.replace('w', 'd')).map(days -> days.multipliedBy(7))
                : Durations.parse(text);
    }
}
