package dev.parley.http.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class JsonReaderTest {
    private static final List<String> CHARSETS = List.of("UTF-8", "UTF-16LE", "UTF-16BE");

    private static final List<String> PIECES = List.of(
            "a",
            "\u00e4",
            "\u4e2d",
            "\u0a0a",
            "\ud83d\ude00",
            "\\n",
            "\\\"",
            "\\u00e4",
            "\\ud83d\\ude00",
            "\u2028",
            " ",
            "\\u0000");

    private static String text(SplittableRandom random) {
        StringBuilder text = new StringBuilder("\"");
        for (int i = random.nextInt(6); i > 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.append('"').toString();
    }

    private static String json(SplittableRandom random) {
        return switch (random.nextInt(5)) {
            case 0 -> "7";
            case 1 -> text(random);
            case 2 -> "[" + text(random) + ",\r\n1e400 , null]";
            case 3 -> "{" + text(random) + ":" + text(random) + "}";
            default -> " \t{\"a\":[{\"b\":" + text(random) + "}]}\r\n";
        };
    }

    private static byte[] saved(String json, SplittableRandom random) {
        String charset = CHARSETS.get(random.nextInt(CHARSETS.size()));
        String mark = charset.equals("UTF-8") && random.nextBoolean() ? "" : "\ufeff";
        return (mark + json).getBytes(Charset.forName(charset));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyEncodingIsReadAlike(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 1_000; round++) {
            String json = json(random);
            JsonNode expected = JsonReader.read(Bytes.utf8(json));
            Bytes body = Bytes.wrap(saved(json, random));
            assertEquals(expected, JsonReader.read(body), json);
            assertEquals(json, JsonReader.written(body, 1_000).utf8());
        }
    }

    /** Whatever the bytes are, they are refused as a problem, or what is stored of them is JSON that everybody reads. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void damagedBytesAreRefusedOrReadByAll(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int read = 0;
        for (int round = 0; round < 1_500; round++) {
            byte[] body = saved(json(random), random);
            for (int i = random.nextInt(1, 3); i > 0; i--) {
                body[random.nextInt(body.length)] = (byte) random.nextInt();
            }
            try {
                Bytes stored = JsonReader.written(Bytes.wrap(body), 1_000);
                assertEquals(stored, Bytes.wrap(stored.utf8().getBytes(StandardCharsets.UTF_8)));
                assertEquals(JsonReader.read(Bytes.wrap(body)), JsonReader.read(stored));
                read++;
            } catch (Problem refused) {
                assertEquals(400, refused.type().status(), refused::detail);
            }
        }
        assertTrue(read > 70, "only " + read + " were read");
    }

    @Test
    void aTextCutInsideACharacterIsRefusedWithItsPlace() {
        Problem cut = assertThrows(
                Problem.class, () -> JsonReader.read(Bytes.utf8("{\"a/b\":[1,{\"c\":\"\\ude00\\ud83d\"}]}")));
        assertEquals(ProblemType.MALFORMED_FIELD, cut.type());
        JsonWriter json = new JsonWriter(64);
        cut.writeTo(json, "r", "n", true);
        assertTrue(new String(json.toBytes(), StandardCharsets.UTF_8).contains("\"field\":\"/a~1b/1/c\""));
        assertThrows(Problem.class, () -> JsonReader.read(Bytes.utf8("{\"\\ud83d\":1}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [NaN]      | Non-standard token 'NaN' (line 1, column 5).
        [/*a*/ 1]  | Unexpected character ('/' (code 47)): maybe a (non-standard) comment? (line 1, column 2).
        {"gr\u00f6\u00dfe":1} | The JSON cannot be read: line 1 of the body is not UTF-8; save the file as UTF-8.
        ["gr\u00fcn"] | The JSON cannot be read: line 1 of the body is not UTF-8; save the file as UTF-8.
        """)
    void theReasonIsForWhoWroteTheText(String json, String reason) {
        Bytes body = Bytes.wrap(json.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals(
                reason, assertThrows(Problem.class, () -> JsonReader.read(body)).detail());
    }

    @ParameterizedTest
    @ValueSource(strings = {"blue", "'blue'", "15s", "1 2", "007", "10.0.0.1", "/var/log", "http://a\n", "\u00fcber"})
    void aValueWithoutQuotesIsRefusedWithTheRemedy(String value) {
        Problem refused = assertThrows(Problem.class, () -> JsonReader.written(Bytes.utf8(value), 1_000));

        assertEquals(ProblemType.MALFORMED_JSON, refused.type());
        assertEquals(
                "The value must be JSON, so a string needs double quotes. In a shell, write '\"text\"'.",
                refused.detail());
    }

    @Test
    void aWordWithoutQuotesInsideAValueIsNamed() {
        Problem refused = assertThrows(Problem.class, () -> JsonReader.written(Bytes.utf8("{\"a\":blue}"), 1_000));

        assertEquals("'blue' is not a JSON value (line 1, column 6); a string needs double quotes.", refused.detail());
    }

    @Test
    void aMarkAloneIsNoValue() {
        for (String charset : CHARSETS) {
            Bytes mark = Bytes.wrap("\ufeff".getBytes(Charset.forName(charset)));
            Problem refused = assertThrows(Problem.class, () -> JsonReader.read(mark));
            assertEquals("The body must be JSON.", refused.detail(), charset);
        }
    }

    @Test
    void aValueThatIsTooLargeAsUtf8IsRefused() {
        Bytes body = Bytes.wrap(("\"" + "\u4e2d".repeat(400) + "\"").getBytes(StandardCharsets.UTF_16));
        assertEquals(
                ProblemType.BODY_TOO_LARGE,
                assertThrows(Problem.class, () -> JsonReader.written(body, 1_000))
                        .type());
    }
}
