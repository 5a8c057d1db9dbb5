package dev.parley.consistency.cli;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Reads durations on the command line: a whole number and a unit, such as {@code 500ms}, {@code 30s}, {@code 5m} or {@code 1h}. */
final class DurationText implements CommandLine.ITypeConverter<Duration> {
    /** Longer than any run, and far below the 292 years that fit into nanoseconds. */
    private static final Duration MAX = Duration.ofDays(1000);

    private static final Pattern FORM = Pattern.compile("([0-9]{1,9})(ms|s|m|h)");

    @Override
    public Duration convert(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new CommandLine.TypeConversionException(
                    "a duration must be a whole number and a unit, such as 500ms, 30s or 5m, not " + text);
        }
        long number = Long.parseLong(matcher.group(1));
        Duration duration =
                switch (matcher.group(2)) {
                    case "ms" -> Duration.ofMillis(number);
                    case "s" -> Duration.ofSeconds(number);
                    case "m" -> Duration.ofMinutes(number);
                    default -> Duration.ofHours(number);
                };
        if (duration.isZero() || duration.compareTo(MAX) > 0) {
            throw new CommandLine.TypeConversionException(
                    "a duration must be greater than zero and at most " + MAX.toHours() + "h");
        }
        return duration;
    }
}
