package dev.parley.coordination.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UserTextTest {
    private static String decoded(byte[] content) {
        return UserText.decode("f", content, IllegalArgumentException::new);
    }

    private static String streamed(byte[] content) throws IOException {
        var text = new StringWriter();
        try (Reader reader = UserText.open("f", new ByteArrayInputStream(content))) {
            reader.transferTo(text);
        }
        return text.toString();
    }

    private static byte[] saved(String text, String charset, boolean hasMark) {
        return (hasMark ? "\uFEFF" + text : text).getBytes(Charset.forName(charset));
    }

    private static void assertRefused(int line, String cause, byte[] content) {
        String whole = assertThrows(IllegalArgumentException.class, () -> decoded(content))
                .getMessage();
        String streamed = assertThrows(UserText.Undecodable.class, () -> streamed(content))
                .getMessage();
        assertTrue(streamed.startsWith("f " + cause) && streamed.endsWith("; save the file as UTF-8"), streamed);
        assertEquals("line " + line + " of " + streamed, whole);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void onlyTheLeadingMarkIsDropped(String charset, boolean hasMark) throws IOException {
        for (String text : List.of("", "a", "ÿþ", "größe\r\n\uFEFF\uFFFD\u0100", "a😀".repeat(10_000))) {
            byte[] content = saved(text, charset, hasMark);
            assertEquals(text, decoded(content));
            assertEquals(text, streamed(content));
            assertEquals(text.substring(0, Math.min(text.length(), 9_000)), UserText.head(content, 9_000));
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, false", "UTF-16BE, false", "UTF-32LE, true", "UTF-32LE, false", "UTF-32BE, false"})
    void otherUnicodeEncodingsAreRefused(String charset, boolean hasMark) {
        byte[] content = saved("a=1\n", charset, hasMark);
        assertRefused(1, "contains a NUL character", content);
        assertEquals("", UserText.head(content, 100));
    }

    @Test
    void aRefusalNamesTheLineEvenFarIntoTheFile() {
        String lines = "a=1\n".repeat(5_000);
        assertRefused(5_001, "is not UTF-8", (lines + "ä=2").getBytes(ISO_8859_1));
        assertRefused(5_001, "contains a NUL character", (lines + "\0").getBytes(UTF_8));
        byte[] wide = (lines + "b").getBytes(UTF_16);
        assertRefused(5_001, "is not UTF-16BE", Arrays.copyOf(wide, wide.length - 1));
    }
}
