package dev.parley.http.node.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A text as editors save it: UTF-8, or UTF-16 and UTF-32 as some systems write them. A byte order mark is no part of it. */
public final class TextFile {
    private record Mark(Charset charset, byte[] bytes) {
        boolean begins(byte[] content) {
            return content.length >= bytes.length
                    && ByteBuffer.wrap(content, 0, bytes.length).equals(ByteBuffer.wrap(bytes));
        }
    }

    /** Those of UTF-32 first, because one of them begins with one of UTF-16. */
    private static final List<Mark> MARKS = List.of(
            new Mark(Charset.forName("UTF-32LE"), new byte[] {(byte) 0xff, (byte) 0xfe, 0, 0}),
            new Mark(Charset.forName("UTF-32BE"), new byte[] {0, 0, (byte) 0xfe, (byte) 0xff}),
            new Mark(StandardCharsets.UTF_16LE, new byte[] {(byte) 0xff, (byte) 0xfe}),
            new Mark(StandardCharsets.UTF_16BE, new byte[] {(byte) 0xfe, (byte) 0xff}),
            new Mark(StandardCharsets.UTF_8, new byte[] {(byte) 0xef, (byte) 0xbb, (byte) 0xbf}));

    private TextFile() {}

    /** @throws ConfigException when it is in another encoding; names the line */
    static String read(Path file) throws IOException {
        return decode(file.toString(), Files.readAllBytes(file));
    }

    /** Decodes content that was already read. @throws ConfigException as {@link #read} */
    public static String decode(String file, byte[] content) {
        for (Mark mark : MARKS) {
            if (mark.begins(content)) {
                int length = mark.bytes().length;
                return decode(file, ByteBuffer.wrap(content, length, content.length - length), mark.charset());
            }
        }
        return decode(file, ByteBuffer.wrap(content), withoutMark(content));
    }

    /** Of the two bytes of a letter in UTF-16 one is zero, which no other text has. */
    private static Charset withoutMark(byte[] content) {
        if (content.length < 2 || content[0] != 0 && content[1] != 0) {
            return StandardCharsets.UTF_8;
        }
        return content[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    private static String decode(String file, ByteBuffer bytes, Charset charset) {
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer text = CharBuffer.allocate(bytes.remaining() + 1);
        CoderResult result = decoder.decode(bytes, text, true);
        text.flip();
        if (result.isError()) {
            long line = 1 + text.chars().filter(c -> c == '\n').count();
            throw new ConfigException(
                    "line " + line + " of " + file + " is not " + charset + "; save the file as UTF-8");
        }
        return text.toString();
    }
}
