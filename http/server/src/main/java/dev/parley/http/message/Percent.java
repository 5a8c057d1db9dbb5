package dev.parley.http.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/** Percent-encoding. Decodes to bytes, because a key need not be text. */
public final class Percent {
    private static final int NO_DIGIT = -1;
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final Pattern DOT_SEGMENT = Pattern.compile("(^|/)\\.\\.?(/|$)");

    private Percent() {}

    /** The bytes of a piece of a path, where a plus is a plus; empty when an escape is broken. */
    public static Optional<byte[]> ofPath(String raw) {
        return decode(raw, false);
    }

    /** The bytes of a name or value of a query, where a plus is a space; empty when an escape is broken. */
    public static Optional<byte[]> ofQuery(String raw) {
        return decode(raw, true);
    }

    private static Optional<byte[]> decode(String raw, boolean form) {
        // Jetty replaces malformed UTF-8 in the request line by this character, so the original bytes are lost.
        if (raw.indexOf('\uFFFD') >= 0) {
            return Optional.empty();
        }
        byte[] bytes = raw.getBytes(StandardCharsets.UTF_8);
        int size = 0;
        for (int i = 0; i < bytes.length; i++) {
            byte unit = bytes[i];
            if (unit == '%') {
                int value = i + 2 < bytes.length ? digit(bytes[i + 1]) << 4 | digit(bytes[i + 2]) : NO_DIGIT;
                if (value < 0) {
                    return Optional.empty();
                }
                bytes[size++] = (byte) value;
                i += 2;
            } else {
                bytes[size++] = form && unit == '+' ? (byte) ' ' : unit;
            }
        }
        return Optional.of(size == bytes.length ? bytes : Arrays.copyOf(bytes, size));
    }

    private static int digit(byte unit) {
        return unit < 0 ? NO_DIGIT : Character.digit((char) unit, 16);
    }

    /**
     * Encodes what may not stand in a path. Slashes stay, unless the path has a segment {@code .} or {@code ..}, which clients would
     * resolve before they send it.
     */
    public static String encodePath(byte[] bytes) {
        String path = encode(bytes, "-._~!$&'()*+,;=:@/");
        return DOT_SEGMENT.matcher(path).find() ? path.replace("/", "%2F") : path;
    }

    /** Escapes every byte that could mean something else in a path or a query, but keeps the slashes of a key. */
    public static String encode(String text) {
        return encode(text.getBytes(StandardCharsets.UTF_8), "-_~/");
    }

    /** Escapes slashes too, so that a node reports a malformed name instead of an unknown path. */
    public static String encodeName(String name) {
        return encode(name.getBytes(StandardCharsets.UTF_8), "-_~");
    }

    /** Escapes everything except ASCII's letters and digits, and the characters in {@code kept}. */
    public static String encode(byte[] bytes, String kept) {
        StringBuilder text = new StringBuilder(bytes.length + 16);
        for (byte unit : bytes) {
            if (unit > 0 && (Character.isLetterOrDigit(unit) || kept.indexOf(unit) >= 0)) {
                text.append((char) unit);
            } else {
                HEX.toHexDigits(text.append('%'), unit);
            }
        }
        return text.toString();
    }
}
