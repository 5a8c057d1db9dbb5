package dev.parley.http.cli.config.files.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.layer.ConfigTree;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.http.cli.config.files.RandomValues;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Bytes;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Seeded properties of each parser. A failure names its seed. */
@Tag("slow")
final class FileFormatPropertyTest {
    private static final int SEEDS = 500;

    private record Sample(String text, ObjectNode meaning) {}

    private static List<ObjectNode> parse(FileFormat format, byte[] content) {
        return format.parse(content, new Diagnostics("sample", warning -> {}));
    }

    private static Sample sample(FileFormat format, RandomValues random) {
        if (format == FileFormat.PROPERTIES || format == FileFormat.ENV) {
            return lines(format, random);
        }
        ObjectNode tree = JsonNodeFactory.instance.objectNode().set("tree", random.object(3));
        String text =
                switch (format) {
                    case JSON -> tree.toPrettyString();
                    case TOML -> "[tree]\n" + tomlMembers(tree.get("tree"), "\n") + "\n";
                    default ->
                        ConfigTree.of(Map.of(
                                        List.of("tree"),
                                        Bytes.utf8(tree.get("tree").toString())))
                                .yaml();
                };
        return new Sample(text, tree);
    }

    private static Sample lines(FileFormat format, RandomValues random) {
        ObjectNode meaning = JsonNodeFactory.instance.objectNode();
        List<Scalar> scalars = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            String name = format == FileFormat.ENV ? "V" + i : random.text() + i + "k";
            scalars.add(new Scalar(name, StringNode.valueOf(random.text()), name));
            meaning.set(name, scalars.getLast().value());
        }
        return new Sample(format == FileFormat.ENV ? LineForms.env(scalars) : LineForms.properties(scalars), meaning);
    }

    private static String tomlMembers(JsonNode object, String separator) {
        return object.propertyStream()
                .map(member -> StringNode.valueOf(member.getKey()) + " = " + toml(member.getValue()))
                .collect(Collectors.joining(separator));
    }

    private static String toml(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(FileFormatPropertyTest::toml).collect(Collectors.joining(", ", "[", "]"));
        }
        return value.isObject() ? "{" + tomlMembers(value, ", ") + "}" : value.toString();
    }

    @ParameterizedTest
    @EnumSource(
            names = {"YAML", "JSONC"},
            mode = EnumSource.Mode.EXCLUDE)
    void whatWasWrittenIsReadBack(FileFormat format) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Sample sample = sample(format, new RandomValues(seed));

            assertEquals(
                    List.of(sample.meaning()).toString(),
                    parse(format, sample.text().getBytes(UTF_8)).toString(),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"YAML", "JSONC"},
            mode = EnumSource.Mode.EXCLUDE)
    void aDamagedFileIsReadOrRefusedByName(FileFormat format) {
        int refused = 0;
        for (int seed = 0; seed < 4 * SEEDS; seed++) {
            RandomValues random = new RandomValues(seed);
            StringBuilder text = new StringBuilder(sample(format, random).text());
            for (int edits = 1 + random.below(3); edits > 0; edits--) {
                int at = random.below(text.length() + 1);
                text.replace(
                        at,
                        at + random.below(4),
                        random.text() + random.pick("", "", "\\u", "\\U9", "!!int ", "!!float ", "!!bool ", "9e9"));
            }
            try {
                parse(format, text.toString().getBytes(UTF_8));
            } catch (ConfigException refusal) {
                assertTrue(refusal.getMessage().contains("sample"), "seed " + seed + ": " + refusal.getMessage());
                refused++;
            } catch (RuntimeException crash) {
                throw new AssertionError("seed " + seed, crash);
            }
        }
        assertTrue(refused > 0, "no damage was noticed");
    }

    @ParameterizedTest
    @EnumSource(names = {"YML", "JSON", "TOML", "ENV"})
    void noErrorQuotesAValue(FileFormat format) {
        String template =
                switch (format) {
                    case YML -> "k: %s\n";
                    case JSON -> "{\"k\": %s}";
                    default -> "k=%s\n";
                };
        for (int seed = 0; seed < 2 * SEEDS; seed++) {
            RandomValues random = new RandomValues(seed);
            StringBuilder value = new StringBuilder();
            for (int parts = random.below(3); parts >= 0; parts--) {
                value.append(random.pick(
                                "*", "!", "!!", "!<", "&", "|", ">", "%", "@", "\"", "'", "\"\\", "\"\\u", "\"\\x", "[",
                                "-", "1", "1e", " ", "/"))
                        .append(random.pick("", "QQ", "QQ"));
            }
            try {
                parse(format, template.formatted(value).getBytes(UTF_8));
            } catch (ConfigException refusal) {
                assertFalse(refusal.getMessage().contains("Q"), "seed " + seed + ": " + refusal.getMessage());
            }
        }
    }

    @Test
    void anyTextMeansTheSameAsToJavaProperties() throws IOException {
        for (int seed = 0; seed < 4 * SEEDS; seed++) {
            RandomValues random = new RandomValues(seed);
            StringBuilder text = new StringBuilder();
            for (int lines = 0; lines < 6; lines++) {
                text.append(random.text()).append(random.pick("\n", "\r\n", "\\\n", "=x\n"));
            }
            text.append("last=x\n");
            Properties expected = new Properties();
            expected.load(new StringReader(text.toString()));
            Map<String, String> actual = new LinkedHashMap<>();
            parse(FileFormat.PROPERTIES, text.toString().getBytes(UTF_8))
                    .forEach(document ->
                            document.forEachEntry((key, value) -> actual.put(key, value.stringValue(null))));

            assertEquals(expected, actual, "seed " + seed);
        }
    }

    /** The libraries read through buffers, and some of their versions broke a surrogate pair at the end of one. */
    @ParameterizedTest
    @EnumSource(names = {"YML", "TOML"})
    void aLongTextKeepsItsSurrogatePairs(FileFormat format) {
        for (String padding : List.of("", "x")) {
            String value = padding + "😀".repeat(10_000);
            String text = (format == FileFormat.YML ? "k: \"" : "k = \"") + value + "\"\n";

            assertEquals(
                    value,
                    parse(format, text.getBytes(UTF_8)).getFirst().get("k").stringValue(null));
        }
    }
}
