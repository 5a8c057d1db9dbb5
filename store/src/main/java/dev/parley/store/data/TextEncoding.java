package dev.parley.store.data;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.List;
import java.util.stream.Stream;

/** Checks that text is well-formed, and reads the stored values that are not plain UTF-8. It does not decode new input. */
public final class TextEncoding {
    private static final int WINDOW_CHARS = 4 << 10;
    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");
    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");

    /** The mark of UTF-16LE is the beginning of that of UTF-32LE, so the order matters. */
    private static final List<Mark> MARKS = Stream.of(UTF_8, UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE)
            .map(charset -> new Mark(charset, Bytes.wrap("\uFEFF".getBytes(charset))))
            .toList();

    private record Mark(Charset charset, Bytes bytes) {}

    private TextEncoding() {}

    /**
     * Converts stored JSON to UTF-8 without a byte order mark, because early releases stored a value in the encoding in which it was sent.
     * Malformed bytes become U+FFFD, so that the lists that contain the value can be read. These rules are part of the stored format.
     */
    public static Bytes repaired(Bytes stored) {
        byte[] json = stored.unsafeArray();
        for (Mark mark : MARKS) {
            if (stored.startsWith(mark.bytes())) {
                int skipped = mark.bytes().size();
                return Bytes.utf8(new String(json, skipped, json.length - skipped, mark.charset()));
            }
        }
        return Bytes.utf8(new String(json, charsetWithoutMark(json)));
    }

    /** JSON begins with an ASCII character other than NUL, so the zeros around that character show the encoding. */
    private static Charset charsetWithoutMark(byte[] json) {
        boolean isSecondZero = json.length > 1 && json[1] == 0;
        if (json.length > 0 && json[0] == 0) {
            return isSecondZero ? UTF_32BE : UTF_16BE;
        }
        if (isSecondZero) {
            return json.length > 3 && json[2] == 0 && json[3] == 0 ? UTF_32LE : UTF_16LE;
        }
        return UTF_8;
    }

    public static boolean isUtf8(byte[] bytes) {
        return isUtf8(bytes, 0, bytes.length);
    }

    /** Whether the bytes are well-formed UTF-8. */
    public static boolean isUtf8(byte[] bytes, int start, int length) {
        int union = 0;
        for (int i = start; i < start + length; i++) {
            union |= bytes[i];
        }
        return union >= 0 || decodesAsUtf8(ByteBuffer.wrap(bytes, start, length));
    }

    private static boolean decodesAsUtf8(ByteBuffer bytes) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        CharBuffer window = CharBuffer.allocate(Math.min(WINDOW_CHARS, bytes.remaining()));
        CoderResult result;
        do {
            result = decoder.decode(bytes, window.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }

    /** Whether the surrogates come in pairs, so that the text can be written as UTF-8. */
    public static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            if (Character.isHighSurrogate(unit)) {
                i++;
                if (i == text.length() || !Character.isLowSurrogate(text.charAt(i))) {
                    return false;
                }
            } else if (Character.isLowSurrogate(unit)) {
                return false;
            }
        }
        return true;
    }
}
