package dev.parley.store.data;

import java.util.HexFormat;
import java.util.function.IntPredicate;

/**
 * Escapes the characters with which the author of a text could control a terminal, or forge, hide or reorder a line.
 *
 * <p>The escapes are those of JSON, and a backslash stays as it is. So JSON on one line keeps its meaning, and escaping a text twice changes
 * nothing.
 */
public final class ControlCharacters {
    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;
    private static final int ASCII_MAX = 0x7F;

    private ControlCharacters() {}

    /** Escapes the controls of C0 and C1, the separators of lines, and invisible format characters such as the bidirectional overrides. */
    public static String escape(String text) {
        return escape(text, at -> isControl(text.codePointAt(at)) && !isPartOfWord(text, at));
    }

    /** Escapes only the controls of C0 and C1, for the released formats in which scripts get all other characters unchanged. */
    public static String escapeIsoControls(String text) {
        return escape(text, at -> Character.isISOControl(text.charAt(at)));
    }

    private static String escape(String text, IntPredicate needsEscapeAt) {
        var escaped = new StringBuilder();
        int copied = 0;
        for (int at = 0; at < text.length(); ) {
            int end = at + Character.charCount(text.codePointAt(at));
            if (needsEscapeAt.test(at)) {
                escaped.append(text, copied, at);
                for (int unit = at; unit < end; unit++) {
                    escaped.append(escapeOf(text.charAt(unit)));
                }
                copied = end;
            }
            at = end;
        }
        return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
    }

    private static String escapeOf(char unit) {
        return switch (unit) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(unit);
        };
    }

    private static boolean isControl(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> true;
            default -> false;
        };
    }

    /** Persian, the scripts of India and emoji need joiners. Next to ASCII, a joiner would only make two names look alike. */
    private static boolean isPartOfWord(String text, int at) {
        char unit = text.charAt(at);
        return (unit == ZERO_WIDTH_JOINER || unit == ZERO_WIDTH_NON_JOINER)
                && at > 0
                && at + 1 < text.length()
                && isJoinable(text.codePointBefore(at))
                && isJoinable(text.codePointAt(at + 1));
    }

    private static boolean isJoinable(int character) {
        return character > ASCII_MAX && !isControl(character);
    }
}
