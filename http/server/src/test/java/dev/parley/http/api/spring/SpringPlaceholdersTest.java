package dev.parley.http.api.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.parley.http.appconfig.Scalar;
import dev.parley.http.appconfig.UnrepresentableConfig;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpringPlaceholdersTest {
    /** Resolves the first value. The values are named a, b, c and so on. */
    private static String resolved(String... values) {
        List<Scalar> scalars = IntStream.range(0, values.length)
                .mapToObj(i -> new Scalar(Character.toString('a' + i), TextNode.valueOf(values[i]), "path"))
                .toList();
        return SpringPlaceholders.resolve(scalars).getFirst().text();
    }

    @ParameterizedTest
    @CsvSource({
        "${b}-${c}, c-3",
        "${${b}}, 3",
        "${x:${y:http://z}}, http://z",
        "${x:}, ''",
        "${PATH}, ${PATH}",
        "\\${b}, ${b}",
        "${b, ${b"
    })
    void referencesDefaultsAndEscapes(String text, String expected) {
        assertEquals(expected, resolved(text, "c", "3"));
    }

    @Test
    void circularAndExplodingReferencesAreRefused() {
        assertThrows(UnrepresentableConfig.class, () -> resolved("${b}", "${a}"));
        assertThrows(
                UnrepresentableConfig.class,
                () -> resolved("${b}".repeat(1000), "${c}".repeat(1000), "x".repeat(10_000)));
    }

    @Test
    void textWithoutKnownNamesOrDefaultsStaysAsItIs() {
        var random = new Random(1);
        List<String> pieces = List.of("${", "}", "{", "$", "x", " ");
        for (int i = 0; i < 2_000; i++) {
            String text =
                    random.ints(12, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            assertEquals(text, resolved(text));
        }
    }
}
