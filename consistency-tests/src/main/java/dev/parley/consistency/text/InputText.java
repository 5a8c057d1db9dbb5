package dev.parley.consistency.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes UTF-8, or UTF-16 with a byte order mark, and refuses NULs. The product has the same rules, but the suite must not depend on it. */
public final class InputText {
    /** The message has the cause and the remedy. */
    public static final class Undecodable extends IOException {
        private static final long serialVersionUID = 1;

        private Undecodable(String cause) {
            super(cause + "; save it as UTF-8");
        }
    }

    private InputText() {}

    /** @throws Undecodable if the content is not text */
    public static String decode(byte[] content) throws IOException {
        var text = new StringWriter();
        open(new ByteArrayInputStream(content)).transferTo(text);
        return text.toString();
    }

    /** The reader throws {@link Undecodable}. */
    public static Reader open(InputStream input) {
        return new UnicodeReader(input) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                int count;
                try {
                    count = super.read(buffer, offset, length);
                } catch (CharacterCodingException malformed) {
                    throw new Undecodable("the file is neither UTF-8 nor UTF-16 with a byte order mark");
                }
                for (int i = offset; i < offset + count; i++) {
                    if (buffer[i] == '\0') {
                        throw new Undecodable(
                                "the file contains a NUL character, so it may be binary, UTF-32, or UTF-16 without a byte order mark");
                    }
                }
                return count;
            }
        };
    }
}
