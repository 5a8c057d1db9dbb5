package dev.parley.client.bind;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Duration;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the text of a value without changing the value. JSON numbers and strings take the same way, so {@code "20"} from a
 * properties file binds as {@code 20} does. Each method throws a runtime exception if its type cannot hold the value.
 */
final class ExactScalars {
    /** Bounds the work that a value such as {@code 1e999999999} can cause. */
    static final int DIGITS_MAX = 1_000;

    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final Pattern INTEGER = Pattern.compile("-?[0-9]+");
    private static final Pattern WITH_UNIT = Pattern.compile("([0-9]+)(ns|us|ms|s|m|h|d)");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "ns", ChronoUnit.NANOS,
            "us", ChronoUnit.MICROS,
            "ms", ChronoUnit.MILLIS,
            "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS);

    private ExactScalars() {}

    static BigDecimal decimal(String text) {
        require(text.length() <= DIGITS_MAX);
        return new BigDecimal(text);
    }

    static BigInteger integer(String text) {
        BigDecimal number = decimal(text).stripTrailingZeros();
        require(number.scale() <= 0 && (long) number.precision() - number.scale() <= DIGITS_MAX);
        return number.toBigIntegerExact();
    }

    static double toDouble(String text) {
        double nearest = Double.parseDouble(text);
        require(NOT_FINITE.contains(text) || keepsDigits(decimal(text), nearest, Double.toString(nearest)));
        return nearest;
    }

    static float toFloat(String text) {
        float nearest = Float.parseFloat(text);
        require(NOT_FINITE.contains(text) || keepsDigits(decimal(text), nearest, Float.toString(nearest)));
        return nearest;
    }

    /** No binary fraction equals 0.1, so the test is whether printing the nearest one gives back every stored digit. */
    private static boolean keepsDigits(BigDecimal stored, double nearest, String printed) {
        if (!Double.isFinite(nearest)) {
            return false;
        }
        MathContext digits = new MathContext(stored.stripTrailingZeros().precision());
        return new BigDecimal(printed).compareTo(stored) == 0
                || new BigDecimal(nearest).round(digits).compareTo(stored) == 0;
    }

    /** For {@code Number} and {@code Object}: the type that Jackson would choose, or {@code BigDecimal} if that loses a digit. */
    static Number number(String text) {
        if (INTEGER.matcher(text).matches()) {
            BigInteger whole = integer(text);
            if (whole.bitLength() < Integer.SIZE) {
                return whole.intValue();
            }
            return whole.bitLength() < Long.SIZE ? Long.valueOf(whole.longValue()) : whole;
        }
        try {
            return toDouble(text);
        } catch (IllegalArgumentException inexact) {
            return decimal(text);
        }
    }

    static boolean toBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default -> throw new IllegalArgumentException();
        };
    }

    static char toChar(String text) {
        require(text.length() == 1);
        return text.charAt(0);
    }

    static Duration duration(String text) {
        Matcher amount = WITH_UNIT.matcher(text);
        return amount.matches()
                ? Duration.of(Long.parseLong(amount.group(1)), UNITS.get(amount.group(2)))
                : Duration.parse(text);
    }

    static Period period(String text) {
        return Period.parse(text.matches("[0-9]+d") ? "P" + text : text);
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
    }
}
