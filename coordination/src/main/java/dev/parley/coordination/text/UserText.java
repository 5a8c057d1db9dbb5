package dev.parley.coordination.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and drops the mark. Everything else is refused, because a guess could silently change a
 * value. That includes text with NULs: UTF-32, and UTF-16 without a mark, would otherwise pass for one of the two encodings.
 *
 * <p>Each method takes the name of the input for its messages, which never quote the content.
 */
public final class UserText {
    /** The message names the input, the cause and the remedy. */
    public static final class Undecodable extends IOException {
        private static final long serialVersionUID = 1;

        private Undecodable(String message) {
            super(message);
        }
    }

    private UserText() {}

    /** @param refusal makes the caller's exception from the message */
    public static <X extends Exception> String read(Path file, Function<String, X> refusal) throws IOException, X {
        return decode(file.toString(), Files.readAllBytes(file), refusal);
    }

    /** @param refusal makes the caller's exception from the message */
    public static <X extends Exception> String decode(String name, byte[] content, Function<String, X> refusal)
            throws X {
        var reader = new UnicodeReader(new ByteArrayInputStream(content));
        var decoded = new StringWriter(content.length);
        try {
            reader.transferTo(decoded);
        } catch (IOException malformed) {
            Charset charset = Charset.forName(reader.getEncoding());
            throw refusal.apply(malformed(lastLine(wellFormedStart(content, charset), name), charset));
        }
        String text = decoded.toString();
        int nul = text.indexOf('\0');
        if (nul >= 0) {
            throw refusal.apply(containsNul(lastLine(CharBuffer.wrap(text, 0, nul), name)));
        }
        return text;
    }

    /** For input that may not fit in memory. The reader throws {@link Undecodable}. */
    public static Reader open(String name, InputStream input) {
        return new UnicodeReader(input) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count;
                try {
                    count = super.read(buffer, offset, length);
                } catch (CharacterCodingException malformed) {
                    throw new Undecodable(malformed(name, Charset.forName(getEncoding())));
                }
                for (int i = offset; i < offset + count; i++) {
                    if (buffer[i] == '\0') {
                        throw new Undecodable(containsNul(name));
                    }
                }
                return count;
            }
        };
    }

    /** Returns up to so many characters from the start of the content, or the empty string if that start is not text. */
    public static String head(byte[] content, int chars) {
        var head = CharBuffer.allocate(chars);
        try {
            open("the content", new ByteArrayInputStream(content)).read(head);
            return head.flip().toString();
        } catch (IOException undecodable) {
            return "";
        }
    }

    /** A reader does not say where it failed, but a decoder stops there. */
    private static CharSequence wellFormedStart(byte[] content, Charset charset) {
        var start = CharBuffer.allocate(content.length);
        charset.newDecoder().decode(ByteBuffer.wrap(content), start, true);
        return start.flip();
    }

    private static String lastLine(CharSequence start, String name) {
        return "line " + (1 + start.chars().filter(unit -> unit == '\n').count()) + " of " + name;
    }

    private static String malformed(String place, Charset charset) {
        return place + " is not " + charset + "; save the file as UTF-8";
    }

    private static String containsNul(String place) {
        return place + " contains a NUL character, so it may be binary, UTF-32, or UTF-16 without a byte order mark;"
                + " save the file as UTF-8";
    }
}
