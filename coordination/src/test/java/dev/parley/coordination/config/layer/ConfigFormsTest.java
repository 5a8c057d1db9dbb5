package dev.parley.coordination.config.layer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What each form says is what its usual reader reads. SnakeYAML reads YAML 1.1, as PyYAML does. */
class ConfigFormsTest {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final List<String> PIECES = List.of(
            "a",
            "B",
            "9",
            " ",
            "  ",
            "\n",
            "\r",
            "\r\n",
            "\t",
            "\f",
            "\u0085",
            "\u007f",
            "\u009f",
            "\u00a0",
            "\u2028",
            "\u2029",
            "\ufeff",
            "\ufffe",
            "\uffff",
            "\u0001",
            "\ue000",
            "gr\u00fc\u00dfe",
            "\u4e2d",
            "\ud83d\ude00",
            "\\",
            "\\u0041",
            "\"",
            "'",
            "#",
            "!",
            ":",
            ": ",
            "=",
            "-",
            "- ",
            "&",
            "*",
            "%",
            "@",
            "`",
            "{",
            "}",
            "[",
            "]",
            ",",
            "|",
            ">",
            "?",
            "~",
            "$(x)",
            "null",
            "yes",
            "1e3",
            "0x1",
            "1:30",
            "<<",
            "---",
            "...");

    private static final List<String> NUMBERS = List.of(
            "0",
            "-1",
            "1.50",
            "1E+3",
            "-2E-7",
            "1.5E+300",
            "0.1",
            "0E+3",
            "9007199254740993",
            "123456789012345678901234567890",
            "1E+2");

    private static String text(SplittableRandom random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }

    private static JsonNode value(SplittableRandom random, int depth) {
        return switch (random.nextInt(depth > 2 ? 5 : 7)) {
            case 0, 1 -> JSON.stringNode(text(random));
            case 2, 3 -> number(NUMBERS.get(random.nextInt(NUMBERS.size())));
            case 4 -> random.nextBoolean() ? JSON.nullNode() : JSON.booleanNode(random.nextBoolean());
            case 5 -> {
                ArrayNode array = JSON.arrayNode();
                for (int i = random.nextInt(4); i > 0; i--) {
                    array.add(value(random, depth + 1));
                }
                yield array;
            }
            default -> {
                ObjectNode object = JSON.objectNode();
                for (int i = random.nextInt(4); i > 0; i--) {
                    object.set(random.nextInt(9) == 0 ? "k".repeat(2_000) : text(random), value(random, depth + 1));
                }
                yield object;
            }
        };
    }

    private static JsonNode number(String number) {
        return number.matches("-?\\d+")
                ? JSON.numberNode(new BigInteger(number))
                : JSON.numberNode(new BigDecimal(number));
    }

    /** Of branches that are letters, so that no entry is below another one. */
    private static Map<String, JsonNode> entries(SplittableRandom random) {
        Map<String, JsonNode> entries = new TreeMap<>();
        for (int i = random.nextInt(1, 6); i > 0; i--) {
            String name =
                    random.nextInt(9) == 0 ? "n".repeat(1_100) : text(random).replaceAll("[/.\0]", "");
            entries.put((random.nextBoolean() ? "x/y/" : "z/") + i + name, value(random, 0));
        }
        return entries;
    }

    private static Map<String, Bytes> stored(Map<String, JsonNode> entries) {
        Map<String, Bytes> stored = new TreeMap<>();
        entries.forEach((path, value) -> stored.put(path, Bytes.utf8(value.toString())));
        return stored;
    }

    private static void assertSame(JsonNode expected, Object read, String what) {
        switch (expected.getNodeType()) {
            case STRING -> assertEquals(expected.stringValue(null), read, what);
            case BOOLEAN -> assertEquals(expected.booleanValue(), read, what);
            case NULL -> assertEquals(null, read, what);
            case NUMBER -> {
                assertTrue(read instanceof Number, () -> what + " is a " + read);
                assertEquals(expected.doubleValue(), ((Number) read).doubleValue(), what);
                assertEquals(expected.isIntegralNumber(), !(read instanceof Double), what);
            }
            case ARRAY -> {
                List<?> list = (List<?>) read;
                assertEquals(expected.size(), list.size(), what);
                for (int i = 0; i < list.size(); i++) {
                    assertSame(expected.get(i), list.get(i), what);
                }
            }
            default -> {
                Map<?, ?> map = (Map<?, ?>) read;
                assertEquals(expected.size(), map.size(), what);
                for (Iterator<String> names = expected.propertyNames().iterator(); names.hasNext(); ) {
                    String name = names.next();
                    assertTrue(map.containsKey(name), () -> what + " lacks " + name);
                    assertSame(expected.get(name), map.get(name), what);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void everyFormIsReadAsItWasMeant(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 300; round++) {
            Map<String, JsonNode> entries = entries(random);
            String yaml = render(ProgramForm.YAML, stored(entries));
            Map<String, Map<String, Object>> read = new Yaml().load(yaml);
            Properties properties = new Properties();
            String written = render(ProgramForm.PROPERTIES, stored(entries));
            properties.load(new ByteArrayInputStream(written.getBytes(StandardCharsets.UTF_8)));
            assertEquals(entries.size(), properties.size(), written);
            entries.forEach((path, value) -> {
                Map<?, ?> branch = path.startsWith("z/")
                        ? read.get("z")
                        : (Map<?, ?>) read.get("x").get("y");
                String name = path.substring(path.startsWith("z/") ? 2 : 4);
                assertTrue(branch.containsKey(name), () -> yaml);
                assertSame(value, branch.get(name), yaml);
                String text = value.isString() ? value.stringValue(null) : value.toString();
                assertEquals(text, properties.getProperty(path.replace('/', '.')), written);
            });
        }
    }

    /** PyYAML takes a number with an exponent for a text unless it has a point and its exponent a sign; SnakeYAML takes it as it is. */
    @ParameterizedTest
    @ValueSource(strings = {"1e3", "-2E-7", "15e299", "0e3"})
    void aNumberWithAnExponentIsOneForPyYamlToo(String json) {
        String yaml = render(ProgramForm.YAML, Map.of("n", Bytes.utf8(json)));
        assertTrue(yaml.matches("\"n\": -?\\d+\\.\\d*E[-+]\\d+\n"), yaml);
    }

    @ParameterizedTest
    @CsvSource({
        "env, db/a-b, db/a_b, DB_A_B",
        "env, 1a, _1a, _1A",
        "env, gr\u00f6\u00dfe, gr\u00e4sse, GR_SSE",
        "properties, a/b, a.b, a.b"
    })
    void twoPathsOfOneNameAreRefusedByName(String form, String first, String second, String name) {
        Map<String, Bytes> entries = new TreeMap<>(Map.of(first, Bytes.utf8("1"), second, Bytes.utf8("2")));
        UnrepresentableConfig refused = assertThrows(UnrepresentableConfig.class, () -> {
            if (form.equals("env")) {
                render(ProgramForm.ENV, entries);
            } else {
                render(ProgramForm.PROPERTIES, entries);
            }
        });
        assertTrue(
                refused.sentence().contains(first)
                        && refused.sentence().contains(second)
                        && refused.sentence().contains(name),
                refused::sentence);
    }

    @Test
    void aValueThatNoEnvironmentVariableCanHoldIsRefused() {
        Map<String, Bytes> entries = Map.of("a/b", Bytes.utf8("\"x\\u0000y\""));
        assertTrue(assertThrows(UnrepresentableConfig.class, () -> render(ProgramForm.ENV, entries))
                .sentence()
                .startsWith("a/b contains a NUL"));
    }

    private static String render(ProgramForm form, Map<String, Bytes> entries) {
        return Bytes.wrap(ConfigForms.absolute(form, entries)).utf8();
    }
}
