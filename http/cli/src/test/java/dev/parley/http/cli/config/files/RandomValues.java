package dev.parley.http.cli.config.files;

import dev.parley.http.cli.shared.client.SharedJson;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Seeded keys and values that are rich in what the file formats treat specially. */
public final class RandomValues {
    private static final String[] PIECES = {
        "a",
        "b",
        "db",
        "no",
        "010",
        "1.10",
        "null",
        "2024-01-02",
        "<<",
        " ",
        "\t",
        "\n",
        "\r",
        "\"",
        "'",
        "\\",
        "\\n",
        "#",
        " #",
        "!",
        "=",
        ":",
        ": ",
        "-",
        "---",
        "${x}",
        "`",
        "&",
        "*",
        "/",
        "~",
        "~1",
        ".",
        "[",
        "{",
        ",",
        "ä",
        "€",
        "😀",
        "\u0085",
        "\u2028",
        "\u00a0"
    };
    private static final String[] LITERALS = {
        "0", "-7", "1.10", "0.0000005", "2147483648", "-9223372036854775807", "-12345678901", "true", "false"
    };

    private final SplittableRandom random;

    public RandomValues(long seed) {
        random = new SplittableRandom(seed);
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public String pick(String... choices) {
        return choices[below(choices.length)];
    }

    public String text() {
        StringBuilder text = new StringBuilder();
        for (int pieces = below(5); pieces > 0; pieces--) {
            text.append(pick(PIECES));
        }
        return text.toString();
    }

    /** Never null, which TOML lacks. */
    public JsonNode value(int depth) {
        return switch (below(depth > 0 ? 4 : 2)) {
            case 0 -> StringNode.valueOf(text());
            case 1 -> json(pick(LITERALS));
            case 2 -> list(depth - 1);
            default -> object(depth - 1);
        };
    }

    private ArrayNode list(int depth) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (int elements = below(4); elements > 0; elements--) {
            list.add(value(depth));
        }
        return list;
    }

    public ObjectNode object(int depth) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (int members = below(5); members > 0; members--) {
            object.set(text(), value(depth));
        }
        return object;
    }

    public static JsonNode json(String text) {
        return SharedJson.read(text.getBytes(StandardCharsets.UTF_8));
    }
}
