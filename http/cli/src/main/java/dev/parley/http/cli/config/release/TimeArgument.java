package dev.parley.http.cli.config.release;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a time as people type it. Forms that people read differently, such as 03/04/2026 or the zone IST, are refused. */
final class TimeArgument {

    static final String FORMS =
            "an age such as 2h or 7d, a local time such as 9:30, 2026-03-01 or 2026-03-01T14:30, or a time with a zone such as 2026-03-01T14:30Z";

    private static final int CHARS_MAX = 100;

    /** Only lower case, because 1M could be a month. */
    private static final Pattern AGE_PART = Pattern.compile(
            "([0-9]{1,12}) *(ms|s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:eeks?)?) *");

    private static final Pattern AGE = Pattern.compile("(?:" + AGE_PART + ")+(?:ago)?");

    private static final Pattern DATE_TIME = Pattern.compile("""
            (?: (?<year>[0-9]{4}) [-/] (?<month>[0-9]{1,2}) [-/] (?<day>[0-9]{1,2}) (?: T(?=[0-9]) | \\s+ | $ ) )?
            (?: (?<hour>[0-9]{1,2}) (?= : | \\s* [AP]M (?! [A-Z]* / ) )
                (?: : (?<minute>[0-9]{2}) (?: : (?<second>[0-9]{2}) (?: [.,] (?<fraction>[0-9]{0,9}) )? )? )?
                \\s* (?<half> [AP]M (?! [A-Z]* / ) )?
                (?: \\s* (?:UTC|GMT)? (?<offset> [-+] [0-9]{1,2} (?: :? [0-9]{2} ){0,2} ) )? )?
            \\s* (?: (?<utc> Z | UTC | GMT ) | (?<region> [A-Z_]+ / [-+/\\w]+ ) )? (?: \\[ (?<bracketed>[^]]+) ] )?
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    private TimeArgument() {}

    /** @param now what an age is counted back from, and the day of a time without a date */
    static Optional<Instant> parse(String argument, Instant now, ZoneId localZone) {
        String text = argument.strip();
        if (text.length() > CHARS_MAX) {
            return Optional.empty();
        }
        try {
            if (AGE.matcher(text).matches()) {
                return Optional.of(now.minus(age(text)));
            }
            Matcher parts = DATE_TIME.matcher(text);
            return parts.matches() && (parts.group("year") != null || parts.group("hour") != null)
                    ? Optional.of(instant(parts, now.atZone(zone(parts).orElse(localZone))))
                    : Optional.empty();
        } catch (DateTimeException | ArithmeticException outOfRange) {
            return Optional.empty();
        }
    }

    private static Duration age(String text) {
        return AGE_PART.matcher(text)
                .results()
                .map(part -> unit(part.group(2)).multipliedBy(Long.parseLong(part.group(1))))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration unit(String name) {
        return switch (name.charAt(0)) {
            case 's' -> Duration.ofSeconds(1);
            case 'm' -> name.equals("ms") ? Duration.ofMillis(1) : Duration.ofMinutes(1);
            case 'h' -> Duration.ofHours(1);
            case 'd' -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
        };
    }

    private static Instant instant(Matcher parts, ZonedDateTime now) {
        if (parts.group("year") == null) {
            return now.with(time(parts)).toInstant();
        }
        LocalDate date = LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"));
        return date.atTime(time(parts)).atZone(now.getZone()).toInstant();
    }

    private static LocalTime time(Matcher parts) {
        int hour = number(parts, "hour");
        String half = parts.group("half");
        if (half != null) {
            if (hour < 1 || hour > 12) {
                throw new DateTimeException("there is no hour " + hour + " " + half);
            }
            hour = hour % 12 + (half.toUpperCase(Locale.ROOT).equals("PM") ? 12 : 0);
        }
        String nanos = (Objects.toString(parts.group("fraction"), "") + "0".repeat(9)).substring(0, 9);
        return LocalTime.of(hour, number(parts, "minute"), number(parts, "second"), Integer.parseInt(nanos));
    }

    /** An offset wins over a name, because programs print both, and only the offset is exact when the clocks go back. */
    private static Optional<ZoneId> zone(Matcher parts) {
        String offset = parts.group("offset");
        if (offset != null) {
            return Optional.of(ZoneOffset.of(offset.replaceFirst("(?<=[-+])(?=[0-9](:?[0-9]{2})?$)", "0")));
        }
        if (parts.group("utc") != null) {
            return Optional.of(ZoneOffset.UTC);
        }
        return Optional.ofNullable(parts.group("region"))
                .or(() -> Optional.ofNullable(parts.group("bracketed")))
                .map(ZoneId::of);
    }

    private static int number(Matcher parts, String group) {
        return Integer.parseInt(Objects.toString(parts.group(group), "0"));
    }
}
