package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.layer.ConfigVariables;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProgramConfigParserTest {
    @Test
    void laterLayersWinAndVariablesThatAreSetWinOverAll() {
        ProgramConfig config =
                parse("", "{\"db/pool\":10,\"hosts\":[\"a\",\"$(b)\"]}", "{\"db.pool\":20,\"home\":\"x\"}");

        assertEquals(
                Map.of("DB_POOL", "20", "HOSTS_0", "a", "HOSTS_1", "$(b)"),
                config.input().variables());
        assertEquals(
                List.of("HOME is already set in the environment, which overrides its value in the configuration"),
                config.input().warnings());
    }

    @Test
    void valuesThatALayerOrAVariableHidesChangeTheLayerButNotTheInput() {
        ProgramConfig before = parse("", "{\"pool\":10,\"home\":\"x\"}", "{\"pool\":20}");
        ProgramConfig after = parse("", "{\"pool\":11,\"home\":\"y\"}", "{\"pool\":20}");

        assertNotEquals(before.layers().get("app/_base/"), after.layers().get("app/_base/"));
        assertEquals(Set.of("HOME", "home"), after.overrides());
        assertEquals(Set.of(), parse("--file a.env", "{}", "{\"home\":1}").overrides());
        assertTrue(after.looksLike(before));
        assertFalse(after.looksLike(parse("", "{}", "{\"pool\":21}")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        .env         | DB_POOL='20'\\n
        a.PROPERTIES | db.pool=20\\n
        a.json       | {"db":{"pool":20}}
        a.yml        | "db":\\n  "pool": 20\\n
        """)
    void aFileHasTheFormOfItsEnding(String file, String content) {
        ProgramInput input = parse("--file " + file, "{}", "{\"db/pool\":20}").input();

        assertEquals(content.replace("\\n", "\n"), input.file());
        assertEquals(Map.of(), input.variables());
    }

    @Test
    void nginxGetsItsOwnDirectivesAndNoValueCanBeginAnother() {
        ProgramConfig config = parse("--file a.conf", "{\"log/level\":1,\"nginx/expires\":\"1h\"}", """
                {"nginx/gzip":true, "nginx/expires":null, "nginx/server_name":["a","b"], "nginx/root":"a\\\\\\"; deny all",
                 "nginx/add_header":[["A",1],["B",""]]}""");

        assertEquals("""
                add_header A 1;
                add_header B "";
                gzip on;
                root "a\\\\\\"; deny all";
                server_name a b;
                """, config.input().file());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --reload x --check x       | {"a":"secret\\u0000"}           | NUL
                                   | {"a":"secret\\u0000"}           | NUL
                                   | {"a":"secret\\u20ac"}           | encoding ISO-8859-1
        --file a.conf              | {"nginx/a;b":"secret"}          | not the name of an nginx directive
        --file a.conf              | {"nginx/a":[1,{"b":"secret"}]}  | an argument that nginx cannot read
        """)
    void aConfigurationWithoutAFormHasAProblemThatNamesNoValue(String options, String entries, String expected) {
        String problem = parse(options == null ? "" : options, "{}", entries)
                .input()
                .problem()
                .orElseThrow();

        assertTrue(problem.contains(expected) && !problem.contains("secret"), problem);
    }

    @Test
    void theOrderOfALayerDecidesBetweenTwoSpellings() {
        ProgramConfig config = parse("", "{}", "{\"db/pool\":1,\"DB_POOL\":2}");

        assertEquals(Map.of("DB_POOL", "2"), config.input().variables());
        assertFalse(config.looksLike(parse("", "{}", "{\"DB_POOL\":2,\"db/pool\":1}")));
    }

    @Test
    void aVariableKeepsItsNameBesideItsCapitals() {
        assertEquals(
                Map.of("TF_VAR_region", "n", "TF_VAR_REGION", "n", "debug", "2", "DEBUG", "2"),
                parse("", "{\"TF_VAR_region\":\"n\",\"debug\":1}", "{\"DEBUG\":\"2\"}")
                        .input()
                        .variables());
    }

    @Test
    void nginxGetsAListOfObjectsInItsOrderAndALogFormatFirst() {
        ProgramInput input = parse(
                        "--file a.conf",
                        "{\"nginx/access_log\":[\"a\",\"f\"],\"nginx/log_format\":[\"f\",\"x\"]}",
                        "{\"nginx/rules\":[{\"deny\":\"a\"},{\"allow\":\"b\"},{\"deny\":\"all\"}]}")
                .input();
        assertEquals("log_format f x;\naccess_log a f;\ndeny a;\nallow b;\ndeny all;\n", input.file());
        assertEquals(List.of(), input.warnings());
    }

    @Test
    void sortedDirectivesWhoseOrderMattersGetAWarning() {
        List<String> warnings = parse("--file a.conf", "{\"nginx/deny\":\"a\"}", "{\"nginx/allow\":\"b\"}")
                .input()
                .warnings();
        assertTrue(warnings.getFirst().startsWith("nginx.allow and nginx.deny are written in alphabetical order"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --file .env         | {"a":"\\\\\\\\host","b":"c:\\\\","c":"${x}"} | or ${...} in A, B, C;
        --file .env         | {"a":"c:\\\\d","b":"it's","c":"$x"}       |
        --once              | {"spring/x":1,"zones/eu-1":2}           | dashes in zones.eu-1, so Spring
        -- java -jar        | {"zones/eu-1":2}                        | dashes in zones.eu-1, so Spring
        -- node             | {"zones/eu-1":2}                        |
        --file a.yml        | {"level/org/shop":2}                    | the file omits level.org,
        --file a.yml        | {"level":null}                          |
        --file a.properties | {"level/org/shop":2,"spring/a-b":1}     |
        """)
    void aFormThatItsLikelyReaderMisreadsGetsAWarning(String options, String entries, String expected) {
        String warnings = String.join(
                "\n", parse(options, "{\"level/org\":1}", entries).input().warnings());
        assertTrue(expected == null ? warnings.isEmpty() : warnings.contains(expected), warnings);
    }

    @Test
    void aProgramThatReadsItselfNeedsNoVariables() {
        ProgramConfig config = parse("--reload x", "{}", "{\"a\":\"\\u0000\",\"b\":2}");

        assertEquals(Optional.empty(), config.input().problem());
        assertEquals(1, config.input().warnings().size());
        assertFalse(config.looksLike(parse("--reload x", "{}", "{\"a\":\"\\u0000\",\"b\":3}")));
    }

    @Test
    void aVariableMayBeAsLongAsLinuxAllows() {
        String longest = "x".repeat(ConfigVariables.VARIABLE_BYTES_MAX - "A=\0".length());

        assertEquals(
                Optional.empty(),
                parse("", "{}", "{\"a\":\"" + longest + "\"}").input().problem());
        assertEquals(
                Optional.of("The variable A is larger than 128 KiB; use --file."),
                parse("", "{}", "{\"a\":\"x" + longest + "\"}").input().problem());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "<html>", "[]", "{\"revision\":1,\"layers\":[{\"prefix\":\"a/b/\",\"entries\":{\"a\":secret"
            })
    void anotherAnswerIsRefusedWithoutQuotingIt(String answer) {
        assertEquals(
                "the response contains no configuration layers; check that the endpoint is a Parley node",
                assertThrows(CommandFailure.class, () -> parser("").parse(answer))
                        .getMessage());
    }

    private static ProgramConfig parse(String options, String base, String prod) {
        return parser(options).parse("""
                {"revision":5,"layers":[{"prefix":"app/_base/","entries":%s},{"prefix":"app/prod/","entries":%s}]}
                """.formatted(base, prod));
    }

    private static ProgramConfigParser parser(String options) {
        List<String> words = List.of(("app --instance c " + options + " -- true").split(" +"));
        return new ProgramConfigParser(TestRun.options(words), Set.of("HOME"), StandardCharsets.ISO_8859_1);
    }
}
