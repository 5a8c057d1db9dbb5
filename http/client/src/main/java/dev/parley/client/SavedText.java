package dev.parley.client;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Text as editors and shells save it, with or without a byte order mark. */
final class SavedText {
    private SavedText() {}

    /** For content that is ASCII by definition: dropping all other bytes decodes UTF-16 and UTF-32, even in a mixed file. */
    static String ascii(byte[] content) {
        var text = new StringBuilder(content.length);
        for (byte unit : content) {
            if (unit > 0) {
                text.append((char) unit);
            }
        }
        return text.toString().strip();
    }

    /** The first line of a text in UTF-8 or UTF-16. */
    static String firstLine(byte[] content) {
        boolean isBig = content.length > 1 && (content[0] == (byte) 0xfe || content[0] == 0);
        boolean isLittle = content.length > 1 && (content[0] == (byte) 0xff || content[1] == 0);
        String text = new String(content, isBig ? UTF_16BE : isLittle ? UTF_16LE : UTF_8);
        return text.replaceFirst("^\uFEFF", "").lines().findFirst().orElse("");
    }
}
