package dev.parley.http.message;

import java.util.Optional;

/** Whole numbers in requests. They are below 2^53, so that every JSON reader gets them exactly. */
public final class Numbers {
    public static final long MAX = (1L << 53) - 1;

    private static final int DIGITS_MAX = 16;

    private Numbers() {}

    /** Reads 0 to {@link #MAX} in decimal digits without leading zeros; empty when the text is something else. */
    public static Optional<Long> parse(String text) {
        int length = text.length();
        if (length == 0 || length > DIGITS_MAX || length > 1 && text.charAt(0) == '0') {
            return Optional.empty();
        }
        long value = 0;
        for (int i = 0; i < length; i++) {
            char digit = text.charAt(i);
            if (digit < '0' || digit > '9') {
                return Optional.empty();
            }
            value = value * 10 + (digit - '0');
        }
        return value <= MAX ? Optional.of(value) : Optional.empty();
    }
}
