package dev.parley.store.data;

/** Keeps texts whole: a character beyond U+FFFF, such as an emoji, takes two Java chars, and one alone is no text. */
public final class Texts {
    private static final int REPLACEMENT = 0xFFFD;

    private Texts() {}

    /** The text, or its beginning with {@code …} behind it when it has more than {@code charsMax} Java chars. */
    public static String shortened(String text, int charsMax) {
        return text.length() <= charsMax ? text : beginning(text, charsMax) + "…";
    }

    /** At most the first {@code charsMax} Java chars, one less where that would cut a character. */
    public static String beginning(String text, int charsMax) {
        if (text.length() <= charsMax) {
            return text;
        }
        boolean cuts = charsMax > 0
                && Character.isHighSurrogate(text.charAt(charsMax - 1))
                && Character.isLowSurrogate(text.charAt(charsMax));
        return text.substring(0, cuts ? charsMax - 1 : charsMax);
    }

    /** As much of the beginning as has at most {@code bytesMax} bytes in UTF-8. */
    public static String beginningInUtf8(String text, int bytesMax) {
        int end = 0;
        for (int bytes = 0; end < text.length(); ) {
            int character = text.codePointAt(end);
            bytes += character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x1_0000 ? 3 : 4;
            if (bytes > bytesMax) {
                break;
            }
            end += Character.charCount(character);
        }
        return text.substring(0, end);
    }

    /** The text with U+FFFD for each half of a character, so that it can be written as UTF-8. */
    public static String wellFormed(String text) {
        if (text.codePoints().noneMatch(Texts::isHalf)) {
            return text;
        }
        return text.codePoints()
                .map(character -> isHalf(character) ? REPLACEMENT : character)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Whether it has 1 to {@code charsMax} characters, all from the blank to the tilde, and so can be the value of a header. */
    public static boolean isPrintableAscii(String text, int charsMax) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= charsMax;
    }

    private static boolean isHalf(int character) {
        return character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
    }
}
