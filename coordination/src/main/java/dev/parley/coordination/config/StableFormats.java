package dev.parley.coordination.config;

import static java.time.temporal.ChronoField.HOUR_OF_DAY;
import static java.time.temporal.ChronoField.MINUTE_OF_HOUR;
import static java.time.temporal.ChronoField.OFFSET_SECONDS;
import static java.time.temporal.ChronoField.SECOND_OF_MINUTE;

import com.ethlo.time.ITU;
import com.ethlo.time.LeapSecondException;
import com.networknt.schema.format.Format;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.TemporalAccessor;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The formats that the library now checks differently than stored schemas expect. See {@link StableKeywords}. */
final class StableFormats {
    private static final int MINUTES_PER_DAY = 24 * 60;
    private static final Pattern WHOLE_SECONDS_IN_UTC = Pattern.compile(".{19}[Zz]");
    private static final Pattern NON_ASCII_SPACE = Pattern.compile("[\\p{Zs}&&[^ ]]");
    private static final String LABEL_SEPARATOR = "[.\\u3002\\uff0e\\uff61]";
    private static final Pattern EMPTY_LABEL = Pattern.compile("(?:^|(?<=" + LABEL_SEPARATOR + "))" + LABEL_SEPARATOR);

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_TIME)
            .appendOffset("+HH:MM", "Z")
            .toFormatter();

    private StableFormats() {}

    static Format of(Format format) {
        return new RecheckedFormat(format, StableFormats::matches);
    }

    private static boolean matches(String format, String text, Predicate<String> library) {
        return switch (format) {
            case "date-time" -> isDateTime(text);
            case "time" -> isTime(text);
            case "email", "idn-email" -> library.test(withoutSpacesInLocalPart(text));
            case "idn-hostname" -> {
                String labels = EMPTY_LABEL.matcher(text).replaceAll("");
                yield labels.isEmpty() ? text.length() > 1 : library.test(labels);
            }
            case "uri-template" -> text.indexOf('\'') < 0 && library.test(text);
            default -> library.test(text);
        };
    }

    /** A space other than ASCII's counts as a letter there. */
    private static String withoutSpacesInLocalPart(String address) {
        int end = address.lastIndexOf('@') + 1;
        return NON_ASCII_SPACE.matcher(address.substring(0, end)).replaceAll("é") + address.substring(end);
    }

    /** Allows a space between the date and the time, and ignores what follows whole seconds and a {@code Z}, such as the name of a zone. */
    private static boolean isDateTime(String text) {
        Matcher zulu = WHOLE_SECONDS_IN_UTC.matcher(text);
        try {
            ITU.parseDateTime(zulu.lookingAt() ? text.substring(0, zulu.end()) : withColonInOffset(text));
            return true;
        } catch (LeapSecondException leap) {
            // The local date must be the 30th or 31st too.
            return leap.isVerifiedValidLeapYearMonth() && text.charAt("yyyy-mm-".length()) == '3';
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    /** Any character may separate the hours and minutes of an offset. */
    private static String withColonInOffset(String dateTime) {
        int sign = dateTime.length() - "+hh:mm".length();
        boolean hasOffset = sign >= "yyyy-mm-ddThh:mm:ss".length() && "+-".indexOf(dateTime.charAt(sign)) >= 0;
        return hasOffset ? dateTime.substring(0, sign + 3) + ':' + dateTime.substring(sign + 4) : dateTime;
    }

    /** Ignores what follows a numeric offset. */
    private static boolean isTime(String text) {
        int zulu = text.indexOf('Z');
        try {
            TemporalAccessor time = TIME.parseUnresolved(text, new ParsePosition(0));
            if (time == null || (zulu >= 0 && zulu != text.length() - 1)) {
                return false;
            }
            long offset = time.getLong(OFFSET_SECONDS) / 60;
            long hour = time.getLong(HOUR_OF_DAY);
            long minute = time.getLong(MINUTE_OF_HOUR);
            long second = time.getLong(SECOND_OF_MINUTE);
            long minuteInUtc = 60 * hour + minute - offset;
            boolean isLeapSecond = second == 60 && (minuteInUtc == -1 || minuteInUtc == MINUTES_PER_DAY - 1);
            return Math.abs(offset) < MINUTES_PER_DAY && (isLeapSecond || (hour < 24 && minute < 60 && second < 60));
        } catch (DateTimeException malformed) {
            return false;
        }
    }
}
