package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EcmaExpressionTest {
    private static final List<String> PIECES = List.of(
            "a",
            "[",
            "]",
            "^",
            "$",
            ".",
            "*",
            "+",
            "?",
            "|",
            "(",
            ")",
            "(?:",
            "(?=",
            "(?<=",
            "(?<n_1>",
            "\\k<n_1>",
            "\\1",
            "{",
            "}",
            "{2}",
            "{1,}",
            "{,2}",
            "-",
            "&&",
            "\\d",
            "\\W",
            "\\s",
            "\\S",
            "\\b",
            "\\B",
            "\\v",
            "\\0",
            "\\x61",
            "\\u0061",
            "\\u{1F600}",
            "\\uD83D",
            "\\uDE00",
            "\\cJ",
            "\\-",
            "\\/",
            "\\p{L}",
            "\\P{Letter}",
            "\\p{Script=Greek}",
            "\\p{",
            "[^",
            "[]",
            "[^]",
            "\\",
            "\\A",
            "\\Q",
            "++",
            "(?i)",
            "(?",
            "\ud83d\ude00",
            "\ud83d",
            "a-z",
            "\n",
            "\u00e9");

    private static boolean matches(String expression, String text) {
        return BoundedExpressions.compiled(expression).matcher(text).find();
    }

    /** Escapes of Java stand for the characters of the text. The answers are those of V8. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        ^[a-z]+$        | abc\\n        | false
        ^[a-z]+$        | abc           | true
        ^[[a]$          | [             | true
        ^[^]$           | \\n           | true
        a[]             | a             | false
        ^[a&&b]+$       | &ba           | true
        ^[^^]$          | ^             | false
        ^.$             | \\u0085       | true
        ^.$             | \\u2028       | false
        ^\\s$           | \\u00a0       | true
        ^\\s$           | \\ufeff       | true
        ^[^\\S]$        | \\u00a0       | true
        ^[^\\s]$        | \\u00a0       | false
        e\\b            | e\\u0301      | true
        ^\\v$           | \\n           | false
        ^[\\b]$         | \\b           | true
        ^{.*}$          | {x}           | true
        ^a{2}$          | aa            | true
        ^\\$\\{[a-z]+}$ | ${x}          | true
        ^\\u{1F600}$    | \\ud83d\\ude00 | true
        ^\\ud83d\\ude00$ | \\ud83d\\ude00 | true
        ^.$             | \\ud83d\\ude00 | true
        ^\\cJ$          | \\n           | true
        ^[\\w-]+$       | a-b           | true
        ^[\\w-.]+$      | a-.           | true
        ^\\p{Letter}+$  | \\u00e9a      | true
        ^\\p{Lu}$       | a             | false
        ^\\p{gc=Nd}$    | \\u0661       | true
        ^\\d$           | \\u0661       | false
        ^\\p{Script=Greek}$ | \\u03b1   | true
        ^\\P{Alphabetic}$ | \\u03b1     | false
        ^(?<a_b>x)\\k<a_b>$ | xx        | true
        (?<!a)b         | ab            | false
        """)
    void anExpressionMeansWhatEcmaScriptMeans(String expression, String text, boolean matches) {
        assertEquals(matches, matches(expression, unescaped(text)));
    }

    /** As in Java's sources, with the escapes of characters by number. */
    private static String unescaped(String text) {
        String numbered = Pattern.compile("\\\\u([0-9a-f]{4})")
                .matcher(text)
                .replaceAll(escape -> String.valueOf((char) Integer.parseInt(escape.group(1), 16)));
        return numbered.translateEscapes();
    }

    /** They are in schemas that are in use. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        (?i)^abc$       | ABC
        \\Aabc\\z       | abc
        ^[a-z&&[^b]]+$  | ac
        ^a++$           | aa
        ^\\Qa.b\\E$     | a.b
        """)
    void whatOnlyJavaKnowsKeepsItsMeaning(String expression, String text) {
        assertEquals(Optional.empty(), EcmaExpression.translated(expression));
        assertTrue(matches(expression, text));
    }

    @Test
    void whatIsNoExpressionIsRefusedWithItsText() {
        String message = assertThrows(IllegalArgumentException.class, () -> BoundedExpressions.compiled("^(a"))
                .getMessage();
        assertEquals("the pattern ^(a is not a valid regular expression: Unclosed group", message);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void anyTextIsAnExpressionOrIsRefused(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int compiled = 0;
        for (int round = 0; round < 20_000; round++) {
            StringBuilder expression = new StringBuilder();
            for (int i = random.nextInt(1, 8); i > 0; i--) {
                expression.append(PIECES.get(random.nextInt(PIECES.size())));
            }
            try {
                BoundedExpressions.compiled(expression.toString());
                compiled++;
            } catch (IllegalArgumentException refused) {
                assertTrue(refused.getCause() instanceof PatternSyntaxException, refused::toString);
            }
        }
        assertTrue(compiled > 5_000, "only " + compiled + " were legal");
    }
}
