package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.StringNode;

final class ChangedValueTest {
    private static StringNode host(int number) {
        return StringNode.valueOf("broker-" + number + ".prod.eu-central-1.messaging.example.com");
    }

    private static ArrayNode hosts(int... numbers) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        for (int number : numbers) {
            list.add(host(number));
        }
        return list;
    }

    private static List<String> lines(JsonNode before, JsonNode after) {
        return new ChangedValue(before, after).lines("name", "", "");
    }

    @Test
    void shortValuesShareALine() {
        assertEquals(
                List.of("~ pool  20 (from base) -> 30  note"),
                new ChangedValue(IntNode.valueOf(20), IntNode.valueOf(30)).lines("pool", " (from base)", "  note"));
    }

    @Test
    void longValuesAreAligned() {
        assertEquals(List.of("~ name", "    - " + host(1), "    + " + host(2)), lines(host(1), host(2)));
    }

    @Test
    void aLongListMarksOnlyTheElementsThatChange() {
        assertEquals(
                List.of(
                        "~ name",
                        "    [",
                        "    + " + host(0),
                        "      " + host(1),
                        "    - " + host(2),
                        "    + " + host(4),
                        "      " + host(3),
                        "    - " + host(5),
                        "    ]"),
                lines(hosts(1, 2, 3, 5), hosts(0, 1, 4, 3)));
    }

    @Test
    void aMaskedElementIsNotMarkedAsUnchanged() {
        ArrayNode list = hosts(1).add(PlanSecrets.HIDDEN);

        assertEquals(List.of("~ name", "    - " + list, "    + " + list), lines(list, list));
    }

    @Test
    void bothListsCanBeReadFromTheLinesInTheirOrder() {
        for (int seed = 0; seed < 1_000; seed++) {
            var random = new Random(seed);
            ArrayNode before = hosts(random.ints(2 + random.nextInt(6), 0, 5).toArray());
            ArrayNode after = hosts(random.ints(random.nextInt(8), 0, 5).toArray());
            List<String> lines = lines(before, after);

            assertEquals(before.toString(), without('+', lines), "seed " + seed);
            assertEquals(after.toString(), without('-', lines), "seed " + seed);
        }
    }

    private static String without(char mark, List<String> lines) {
        List<String> elements = lines.subList(2, lines.size() - 1).stream()
                .filter(line -> line.charAt(4) != mark)
                .map(line -> line.substring(6))
                .toList();
        return "[" + String.join(",", elements) + "]";
    }
}
