package dev.parley.http.cli.moving.consul;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

final class ConsulExportReaderTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final List<String> KEY_PARTS =
            List.of("a", "b", "/", ",", " ", "é", "😀", "\"", "\\", "<", "\n", "{", "]", "//", "#", "\"lineNum\":");
    private static final List<String> CHARSETS = List.of("UTF-8", "UTF-16LE", "UTF-16BE");
    private static final List<String> FLAGS = List.of("0", "0", "42", "18446744073709551615");

    /** @param expected for each key, its value in hexadecimal and whether it has flags */
    private record Sample(byte[] file, Map<String, String> expected) {}

    private static Map<String, String> read(byte[] file, String prefix, long bytesMax) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        new ConsulExportReader("f", prefix, bytesMax)
                .read(new ByteArrayInputStream(file))
                .forEach(entry -> entries.put(entry.key(), described(entry.value(), entry.hasFlags())));
        return entries;
    }

    private static Map<String, String> read(byte[] file) throws IOException {
        return read(file, "", ConsulExportReader.BYTES_MAX);
    }

    private static String described(byte[] value, boolean hasFlags) {
        return HexFormat.of().formatHex(value) + " " + hasFlags;
    }

    private static String refusal(byte[] file) {
        return String.valueOf(
                assertThrows(ConfigException.class, () -> read(file)).getMessage());
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** An export as Consul's command or API prints it, and as a shell or an editor may have saved it. */
    private static Sample sample(Random random) {
        String space = pick(List.of("", "\n\t", "\r\n    "), random);
        boolean isFromApi = random.nextBoolean();
        Map<String, String> expected = new TreeMap<>();
        List<String> entries = new ArrayList<>();
        for (int left = random.nextInt(12); left > 0; left--) {
            String key = pick(KEY_PARTS, random) + pick(KEY_PARTS, random) + left + pick(KEY_PARTS, random);
            byte[] value = new byte[random.nextInt(3) * random.nextInt(random.nextBoolean() ? 8 : 2_000)];
            random.nextBytes(value);
            String flags = pick(FLAGS, random);
            expected.put(key, described(value, !flags.equals("0")));
            String base64 =
                    (random.nextInt(8) == 0 ? Base64.getMimeEncoder() : Base64.getEncoder()).encodeToString(value);
            List<String> fields = new ArrayList<>(List.of(
                    (isFromApi ? "\"Key\": " : "\"key\": ") + StringNode.valueOf(key),
                    (isFromApi ? "\"LockIndex\": 0, \"Flags\": " : "\"flags\": ") + flags,
                    (isFromApi ? "\"Value\": " : "\"value\": ")
                            + (isFromApi && value.length == 0 ? "null" : StringNode.valueOf(base64))));
            Collections.shuffle(fields, random);
            entries.add("{" + space + String.join("," + space, fields) + space + "}");
        }
        String charset = pick(CHARSETS, random);
        String mark = charset.equals("UTF-8") && random.nextBoolean() ? "" : "\ufeff";
        String text = mark + space + "[" + String.join("," + space, entries) + "]";
        return new Sample(text.getBytes(Charset.forName(charset)), expected);
    }

    @Test
    void everyFormOfAnExportGivesItsEntries() throws IOException {
        var random = new Random(SEED);
        for (int i = 0; i < 1_000; i++) {
            Sample sample = sample(random);
            assertEquals(sample.expected(), read(sample.file()), "seed " + SEED + ", case " + i);
        }
    }

    @Test
    void anExportThatIsCutOffIsRefused() {
        var random = new Random(SEED);
        for (int i = 0; i < 1_000; i++) {
            byte[] file = sample(random).file();
            byte[] cut = Arrays.copyOf(file, random.nextInt(file.length));
            assertThrows(ConfigException.class, () -> read(cut), "seed " + SEED + ", case " + i);
        }
    }

    @Test
    @Tag("slow")
    void aDamagedExportIsReadOrRefusedWithTheNameOfTheFile() throws IOException {
        var random = new Random(SEED);
        String replacements = "[]{}\",:0-e=\\/*\0\u00ff";
        for (int i = 0; i < 3_000; i++) {
            byte[] file = sample(random).file();
            for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
                file[random.nextInt(Math.min(file.length, 200))] =
                        (byte) replacements.charAt(random.nextInt(replacements.length()));
            }
            try {
                read(file);
            } catch (ConfigException refused) {
                assertTrue(String.valueOf(refused.getMessage()).matches("(?s)f[:,]? .*"), refused::getMessage);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [{"key":"a"},{"key":"b","value":"hunter2!"}]                | f, line 1: entry 2 ("b"): the value is not base64
        [{"key":"a","value":"hunter2"}]                             | entry 1 ("a"): the value is not base64
        [{"key":"a","value":1234}]                                  | entry 1 ("a"): the value must be a string
        [{"key":"a","value":{"b":"hunter2"}}]                       | entry 1 has a list or an object in the field value
        [{"key":"a","value":hunter2}]                               | malformed or cut off in or after entry 1
        [{"key":"a","flags":"hunter2"}]                             | entry 1 ("a"): the flags must be a number
        [{"key":"","value":""}]                                     | entry 1 needs a key
        [{"key":"a\\u0000"}]                                        | the key contains U+0000
        [{"key":"a","Key":"b"}]                                     | entry 1 has the field key twice
        [{"key":"a","vaule":"hunter2="}]                            | entry 1 has the field "vaule"
        ["hunter2"]                                                 | entry 1 must be an object
        {"key":"a"}                                                 | expected a list of entries
        [{"key":"a","value":"MQ=="}][{"key":"a","value":"Mg=="}]    | entries 1 and 2 have different values
        [{"key":"a","namespace":"x"},{"key":"b","namespace":"y"}]   | entry 2 ("b"): the namespace or partition differs
        [{"key":"a","value":"true","lineNum":1}]                    | export of Apollo; load it with parley config apply
        ''                                                          | the input is empty
        """)
    void aBadFileIsRefusedByEntryAndCause(String file, String expected) {
        String message = refusal(file.getBytes(UTF_8));
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hunter2"), message);
    }

    @Test
    void aLegacyEncodingIsNotGuessed() {
        assertEquals("f is not UTF-8; save the file as UTF-8", refusal("[{\"key\":\"é\"}]".getBytes(ISO_8859_1)));
    }

    @Test
    void whatNoNodeAcceptsIsRefused() {
        assertTrue(refusal(("[{\"key\":\"" + "é".repeat(513) + "\"}]").getBytes(UTF_8))
                .endsWith("1024 bytes"));
        assertTrue(refusal(("[{\"key\":\"a\",\"value\":\"" + "AAAA".repeat(333_334) + "\"}]").getBytes(UTF_8))
                .endsWith("larger than 1000000 bytes"));
    }

    @Test
    void onlyTheSelectedEntriesCountTowardsTheMemory() throws IOException {
        byte[] file = "[{\"key\":\"a\"},{\"key\":\"b\"}]\n[{\"key\":\"b\"}]".getBytes(UTF_8);
        assertThrows(ConfigException.class, () -> read(file, "", 250));
        assertEquals(Map.of("b", " false"), read(file, "b", 250));
    }
}
