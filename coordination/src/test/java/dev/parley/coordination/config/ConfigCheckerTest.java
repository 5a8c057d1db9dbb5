package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfigCheckerTest {
    private static final Key PATH = Key.of("a");

    private final ConfigChecker judge = ConfigChecker.with(List.of(), SealingKeys.NONE);

    private List<String> rules(String schema, String json) {
        return judge.prefixSchema(new SchemaScope(PATH), Bytes.utf8(schema), EntryCodec.FORMAT_LEVEL)
                .brokenRules(PATH, Bytes.utf8(json), layer -> true);
    }

    private List<String> rulesOfPattern(String pattern, String text) {
        return rules("{\"type\":\"string\",\"pattern\":\"" + pattern + "\"}", "\"" + text + "\"");
    }

    @Test
    void aPatternMayMatchAPartOfTheText() {
        assertEquals(List.of(), rulesOfPattern("[0-9]+", "port 80"));
        assertEquals(List.of("$: does not match the regex pattern ^[0-9]+$"), rulesOfPattern("^[0-9]+$", "port 80"));
        assertEquals(List.of(), rulesOfPattern("^[a-z]*$", "a".repeat(999_998)), "the largest value");
    }

    /** Java matches them by recursion, and the stack of a thread ends at some thousand characters. */
    @Test
    void aTextThatIsTooLongForAPatternIsAFault() {
        assertEquals(1, rulesOfPattern("^(a|b)*$", "a".repeat(900_000)).size());
        assertEquals(List.of(), rulesOfPattern("^(a|b)*$", "a".repeat(100)));
    }

    @Test
    void anExpressionIsThatOfEcmaScript() {
        assertEquals(1, rulesOfPattern("^[a-z]+$", "abc\\n").size(), "Java lets $ match before the last line feed");
        assertEquals(List.of(), rulesOfPattern("^[[a]$", "["));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http://json-schema.org/draft-04/schema#      | "minimum":3,"exclusiveMinimum":true
        http://json-schema.org/draft-06/schema#      | "exclusiveMinimum":3
        http://json-schema.org/draft-07/schema       | "items":[{"type":"string"}],"exclusiveMinimum":3
        https://json-schema.org/draft-07/schema#     | "items":[{"type":"string"}],"exclusiveMinimum":3
        https://json-schema.org/draft/2019-09/schema | "items":[{"type":"string"}],"exclusiveMinimum":3
        https://json-schema.org/draft/2020-12/schema | "prefixItems":[{"type":"string"}],"exclusiveMinimum":3
        """)
    void aSchemaIsJudgedByTheDraftThatItNames(String draft, String rules) {
        String schema = "{\"$schema\":\"" + draft + "\"," + rules + "}";
        assertEquals(Optional.empty(), judge.malformation(Bytes.utf8(schema)));
        assertEquals(1, rules(schema, "3").size());
        assertEquals(List.of(), rules(schema, "4"));
        String broken = schema.replace("\"exclusiveMinimum\"", "\"type\":\"nothing\",\"exclusiveMinimum\"");
        assertTrue(judge.malformation(Bytes.utf8(broken)).isPresent());
    }

    @Test
    void anUnknownDraftIsRefusedWithThoseThatAreKnown() {
        Bytes schema = Bytes.utf8("{\"$schema\":\"http://json-schema.org/draft-03/schema#\"}");
        assertTrue(judge.malformation(schema).orElseThrow().startsWith("$schema must be one of http"));
    }

    @Test
    void nullableMeansWhatItMeansInOpenApi() {
        assertEquals(List.of(), rules("{\"type\":\"string\",\"nullable\":true}", "null"));
        assertEquals(1, rules("{\"type\":\"string\"}", "null").size());
    }

    /** Stored schemas rely on the library's numbering of the placeholders. */
    @Test
    void theMessageOfASchemaGetsTheLocationAndTheLimit() {
        String schema = "{\"maximum\":3,\"message\":{\"maximum\":\"{0} may be at most {1}\"}}";
        assertEquals(List.of("$ may be at most 3"), rules(schema, "4"));
    }

    @Test
    void aSchemaThatRefersToItselfForEverIsAFault() {
        assertEquals(1, rules("{\"$ref\":\"#\"}", "1").size());
    }

    @Test
    void aPatternThatWouldTakeDaysIsGivenUp() {
        List<String> rules = assertTimeoutPreemptively(
                Duration.ofSeconds(30), () -> rulesOfPattern("a.*a.*a.*b", "a".repeat(10_000)));
        assertEquals(1, rules.size());
        assertTrue(rules.getFirst().contains("matching a pattern took more than"), rules::toString);
    }
}
