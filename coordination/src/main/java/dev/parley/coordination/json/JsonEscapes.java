package dev.parley.coordination.json;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** How Parley escapes the bytes of a JSON string. Jackson's escapes differ, and an {@code ETag} must always stand for the same bytes. */
public final class JsonEscapes {
    private static final byte[][] ESCAPES = IntStream.range(0, 128)
            .mapToObj(unit -> switch (unit) {
                case '"', '\\' -> "\\" + (char) unit;
                case '\n' -> "\\n";
                case '\r' -> "\\r";
                case '\t' -> "\\t";
                default -> "\\u00" + Character.forDigit(unit >> 4, 16) + Character.forDigit(unit & 15, 16);
            })
            .map(text -> text.getBytes(StandardCharsets.US_ASCII))
            .toArray(byte[][]::new);

    private JsonEscapes() {}

    public static boolean isNeeded(byte unit) {
        return unit == '"' || unit == '\\' || (unit >= 0 && unit < 0x20) || unit == 0x7F;
    }

    /** The escape of a byte that {@linkplain #isNeeded needs one}. The caller must not change the result. */
    public static byte[] of(byte unit) {
        return ESCAPES[unit];
    }
}
