package dev.parley.http.node.config;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the invisible character that keeps a text from being parsed, such as a no-break space that was copied from a web page.
 *
 * <p>Parsers often fail some lines after such a character, and the same character is harmless in a string or a comment. So the parser
 * itself is asked: a character is the cause if the error goes away once it and those before it are replaced by what they look like. A binary
 * search finds it, which takes at most 25 further runs of the parser for the largest file.
 */
public final class InvisibleCharacters {
    /** Separators, controls and format characters, and the letters and marks that have no glyph. */
    private static final Pattern INVISIBLE = Pattern.compile(
            "[\\p{Z}\\p{Cc}\\p{Cf}\\x{34F}\\x{115F}\\x{1160}\\x{2800}\\x{3164}\\x{FE00}-\\x{FE0F}\\x{FFA0}&&[^ \\t\\r\\n]]");

    /** Removing a harmless character shifts the columns of an unrelated error. */
    private static final Pattern COLUMN = Pattern.compile("column:? \\d+");

    private static final Pattern LINE = Pattern.compile("\\bline (\\d{1,9})");

    private InvisibleCharacters() {}

    /**
     * @param error what the parser has thrown for the text
     * @param parser throws a {@link ConfigException} for a malformed text, and has no other effect
     * @return the error, with the character and its place if one is the cause
     */
    public static ConfigException explain(ConfigException error, String text, Consumer<String> parser) {
        int tooFew = 0;
        int enough = (int) INVISIBLE.matcher(text).results().count();
        if (enough == 0 || failsAlike(error, withFirstReplaced(text, enough), parser)) {
            return error;
        }
        while (enough - tooFew > 1) {
            int middle = (tooFew + enough) >>> 1;
            if (failsAlike(error, withFirstReplaced(text, middle), parser)) {
                tooFew = middle;
            } else {
                enough = middle;
            }
        }
        int index = INVISIBLE
                .matcher(text)
                .results()
                .skip(tooFew)
                .findFirst()
                .orElseThrow()
                .start();
        return new ConfigException(error.getMessage() + "; " + describe(text, index));
    }

    private static boolean failsAlike(ConfigException error, String text, Consumer<String> parser) {
        try {
            parser.accept(text);
            return false;
        } catch (ConfigException other) {
            // A replacement that breaks an earlier line only hides the error.
            return essence(other).equals(essence(error)) || lineOf(other, Integer.MAX_VALUE) < lineOf(error, 0);
        }
    }

    private static int lineOf(ConfigException error, int unknown) {
        Matcher line = LINE.matcher(String.valueOf(error.getMessage()));
        return line.find() ? Integer.parseInt(line.group(1)) : unknown;
    }

    /** A message may quote a key, with the invisible characters in it. */
    private static String essence(ConfigException error) {
        return COLUMN.matcher(withFirstReplaced(String.valueOf(error.getMessage()), Integer.MAX_VALUE))
                .replaceAll("");
    }

    private static String withFirstReplaced(String text, int count) {
        var result = new StringBuilder(text.length());
        Matcher matcher = INVISIBLE.matcher(text);
        for (int i = 0; i < count && matcher.find(); i++) {
            boolean isSpace = Character.getType(text.codePointAt(matcher.start())) == Character.SPACE_SEPARATOR;
            matcher.appendReplacement(result, isSpace ? " " : "");
        }
        return matcher.appendTail(result).toString();
    }

    private static String describe(String text, int index) {
        int character = text.codePointAt(index);
        int lineStart = Math.max(text.lastIndexOf('\n', index), text.lastIndexOf('\r', index)) + 1;
        String name = character == 0xFEFF
                ? "byte order mark"
                : Character.getName(character).toLowerCase(Locale.ROOT);
        return String.format(
                Locale.ROOT,
                "line %d has an invisible %s (U+%04X) in column %d",
                text.substring(0, index + 1).lines().count(),
                name,
                character,
                text.codePointCount(lineStart, index) + 1);
    }
}
