package dev.parley.coordination.process.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Kind.Fault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A specification cannot run anything but what the configuration says. */
class AllowedCommandTest {
    private static final AllowedCommand RESIZE =
            new AllowedCommand("resize", List.of("/usr/bin/resize", "--size={width}x{height}", "{file}", "{Other} {}"));

    @Test
    void aValueFillsItsPlaceAndStaysOneArgument() {
        assertEquals(
                List.of("/usr/bin/resize", "--size=1x2", "a b; rm -rf $HOME \\1 {width}", "{Other} {}"),
                RESIZE.filled(Map.of("width", "1", "height", "2", "file", "a b; rm -rf $HOME \\1 {width}")));
        assertEquals(List.of("file", "height", "width"), List.copyOf(RESIZE.places()));
    }

    @Test
    void everyPlaceMustBeFilledAndNothingElse() {
        assertEquals(
                List.of(
                        new Fault("/p/file", "must not produce an argument that starts with -"),
                        new Fault("/p/height", "is required"),
                        new Fault("/p/a~1b", "is not a parameter of the command resize")),
                RESIZE.faults("/p", Map.of("width", "-1", "file", "-rf", "a/b", "x")));
        assertEquals(List.of(), RESIZE.faults("/p", Map.of("width", "-1", "height", "2", "file", "f")));
        assertEquals(
                1,
                RESIZE.faults("/p", Map.of("width", "\0", "height", "2", "file", "f"))
                        .size());
    }

    @Test
    void theProgramItselfIsNeverAParameter() {
        assertThrows(IllegalArgumentException.class, () -> new AllowedCommand("any", List.of("/bin/{program}")));
        assertThrows(IllegalArgumentException.class, () -> new AllowedCommand("any", List.of()));
        assertThrows(IllegalArgumentException.class, () -> new AllowedCommand("any", List.of(" ", "x")));
    }

    /** Arguments are put together of parts, so the test knows what each is to become. */
    @Test
    void whateverTheValuesArgumentsStayOneAndBecomeNoOptions() {
        Random random = new Random(1);
        List<String> texts = List.of("", "-", "--x", "a b", "$1", "\\", "{a}", "{", "}", "=", "ü");
        int refused = 0;
        for (int round = 0; round < 5_000; round++) {
            Map<String, String> values = Map.of("a", any(random, texts), "b", any(random, texts));
            List<String> line = new ArrayList<>(List.of("program"));
            List<String> expected = new ArrayList<>(List.of("program"));
            for (int argument = random.nextInt(4); argument > 0; argument--) {
                var template = new StringBuilder();
                var filled = new StringBuilder();
                for (int part = random.nextInt(4); part > 0; part--) {
                    String place = any(random, List.of("a", "b", ""));
                    String text = any(random, List.of("-", "x", "{A}", "$"));
                    template.append(place.isEmpty() ? text : "{" + place + "}");
                    filled.append(place.isEmpty() ? text : values.get(place));
                }
                line.add(template.toString());
                expected.add(filled.toString());
            }
            var command = new AllowedCommand("c", line);
            Map<String, String> given = new HashMap<>(values);
            given.keySet().retainAll(command.places());
            boolean option = IntStream.range(1, line.size())
                    .anyMatch(each -> expected.get(each).startsWith("-")
                            && !line.get(each).startsWith("-"));
            assertEquals(expected, command.filled(given));
            assertEquals(option, !command.faults("", given).isEmpty(), () -> line + " with " + given);
            refused += option ? 1 : 0;
        }
        assertTrue(refused > 100, "refused: " + refused);
    }

    private static String any(Random random, List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }
}
