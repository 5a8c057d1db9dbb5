package dev.parley.http.api.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.turns.Party;
import dev.parley.store.turns.TurnDenied;
import dev.parley.store.turns.Turns;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

class SpringPlaceholdersTest {
    /** Resolves the first value. The values are named a, b, c and so on. */
    private static String resolved(String... values) {
        List<Scalar> scalars = IntStream.range(0, values.length)
                .mapToObj(i -> new Scalar(Character.toString('a' + i), StringNode.valueOf(values[i]), "path"))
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
    void onlyALargeExpansionNeedsATurn() {
        resolveWithoutTurns("${b}".repeat(10), "${c}".repeat(10), "x");
        var failure = assertThrows(
                CompletionException.class, () -> resolveWithoutTurns("${b}".repeat(300), "${c}".repeat(300), "x"));
        assertEquals(TurnDenied.class, failure.getCause().getClass());
    }

    private static void resolveWithoutTurns(String... values) {
        Runnable request = () -> new Turns(0, 0, () -> 0)
                .run(() -> Party.ofUser("ann"), () -> false, () -> Turns.NO_TIMEOUT, () -> resolved(values));
        CompletableFuture.runAsync(request, Thread::startVirtualThread).join();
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
