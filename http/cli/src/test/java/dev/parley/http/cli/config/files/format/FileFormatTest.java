package dev.parley.http.cli.config.files.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.parley.http.node.config.ConfigException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Examples of what each format means, and of what is refused. */
final class FileFormatTest {
    private final List<String> warnings = new ArrayList<>();
    private final List<Conversion> conversions = new ArrayList<>();

    private String parse(String name, byte[] content) {
        return FileFormat.of(name)
                .orElseThrow()
                .parse(content, new Diagnostics(name, warnings::add, conversions::add))
                .toString();
    }

    private String parse(String name, String text) {
        return parse(name, text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1.10                 | 1.10                   | false
        1e3                  | 1e3                    | false
        123456789012345678901| 123456789012345678901  | false
        True                 | true                   | false
        n                    | "n"                    | false
        2024-01-02           | "2024-01-02"           | false
        2024-01-02T03:04:05Z | "2024-01-02T03:04:05Z" | false
        ${db.host:x}         | "${db.host:x}"         | false
        ~                    | null                   | false
        "no"                 | "no"                   | false
        !!str 010            | "010"                  | false
        1e9999999999         | "1e9999999999"         | false
        no                   | false                  | true
        010                  | 8                      | true
        0x1F                 | 31                     | true
        12:30                | 750                    | true
        1_000                | 1000                   | true
        +49                  | 49                     | true
        .50                  | 0.50                   | true
        -.inf                | "-Infinity"            | true
        """)
    void yamlScalarsAreReadAsSpringReadsThem(String typed, String json, boolean converts) {
        assertEquals("[{\"v\":" + json + "}]", parse("a.yml", "\nv: " + typed));
        assertEquals(
                converts ? List.of("v 2 " + typed + " " + json) : List.of(),
                conversions.stream()
                        .map(each -> each.name() + " " + each.line() + " " + each.typed() + " " + each.value())
                        .toList());
    }

    @Test
    void yamlMergesMappingsAndKeepsKeysAsTyped() {
        assertEquals(
                "[{\"a\":{\"x\":1,\"y\":1},\"b\":{\"y\":2,\"z\":2},\"c\":{\"x\":3,\"y\":1,\"z\":4}}, {\"on\":1,\"010\":2}]",
                parse("a.YAML", """
                    a: &a {x: 1, y: 1}
                    b: &b {y: 2, z: 2}
                    c:
                      x: 3
                      <<: [*a, *b]
                      z: 4
                    ---
                    ---
                    on: 1
                    010: 2
                    """));
    }

    @Test
    void propertiesHaveDocumentsAndLists() {
        assertEquals(
                "[{\"a\":\"x#---\",\"b\":\"2\"}, {\"h[0]\":\"a\",\"h[1]\":\"b\",\"c\":\"\"}]",
                parse("a.properties", "a : x\\\n  #---\n# no continuation \\\nb=1\nb 2\n#---\nh[]=a, b\n# c\n#---\nc"));
        assertEquals(
                List.of(
                        "a.properties, line 4: this line is read as a property, because the backslash above does not continue a comment",
                        "a.properties, line 5: b is set again; the last value wins",
                        "a.properties, line 9: #--- does not start a document, because a comment is next to it"),
                warnings);
    }

    @Test
    void onlyAnUnescapedCommaBeforeMoreTextStartsAnElement() {
        assertEquals(
                "[{\"h[0]\":\"a,b\",\"h[1]\":\"\",\"h[2]\":\" c\\\\\",\"e[0]\":\"\"}]",
                parse("a.properties", "h[]=a\\,b,,\\\n  \\ c\\\\,\ne[]="));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.json", "a.jsonc"})
    void jsonMayHaveCommentsAndTrailingCommas(String name) {
        assertEquals(
                "[{\"u\":\"http://a/*b*/,]\",\"l\":[1]}]",
                parse(name, "// first\n{\"u\": \"http://a/*b*/,]\", /* \"v\": 1 */ \"l\": [1,],} // last"));
    }

    @Test
    void envValuesAreNotExpanded() {
        assertEquals("""
                [{"A":"$B ${C}","B":"x#y","C":"","D":"a\\n\\"b\\" $x C:\\\\dir","E":"it's\\n\\\\n","F":"{\\"a\\":1}","G":"#fff"}]""", parse(".env", """
                    # comment
                    export A = $B ${C}  # comment
                    B=x#y
                    C= # comment
                    D="a\\n\\"b\\" \\$x C:\\dir" # comment
                    E='it'\\''s
                    \\n'
                    F={"a":1}
                    G=#fff"""));
        parse(".env", "A='${B}'\nC=\"\\${B}\"\nD=1 # ${B}");
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().startsWith(".env, line 2: ${…} is not expanded"), warnings::toString);
    }

    @Test
    void tomlKeepsDigitsAndDates() {
        assertEquals(
                "[{\"v\":1.10,\"d\":[\"😀\",\"1979-05-27 07:32:00Z\",1000.50],\"i\":[\"Infinity\"],\"t\":{\"a.b\":255},\"l\":[{\"x\":1000}]}]",
                parse(
                        "a.toml",
                        "v = 1.10\nd = ['😀',\t1979-05-27 07:32:00Z, +1_000.50 ]\ni = [inf]\n[t]\n'a.b' = 0xff\n[[l]]\nx = 1_000"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.yml        | k: ä;;  b;
        a.json       | {;"k": "ä\\nb";}
        a.toml       | k = \"""ä;b\""";
        a.properties | k=ä\\n\\;  b;
        a.env        | k="ä;b";
        """)
    void encodingsAndLineEndsMakeNoDifference(String name, String lines) {
        // Java's UTF-16 and x-UTF-16LE-BOM write a byte order mark.
        for (String charset : List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM")) {
            for (String end : List.of("\n", "\r\n")) {
                byte[] content = lines.replace(";", end).getBytes(Charset.forName(charset));
                assertEquals("[{\"k\":\"ä\\nb\"}]", parse(name, content), charset + end.length());
            }
        }
        assertEquals("[{\"k\":\"ä\\nb\"}]", parse(name, "\uFEFF" + lines.replace(';', '\n')));
    }

    @Test
    void whatLooksLikeSyntaxButIsTextGetsAWarning() {
        assertEquals("[{\"k\":\"'x'\"}]", parse("a.properties", "k='x'"));
        assertEquals(List.of("a.properties, line 1: the quotes of k are part of its value, as in Java"), warnings);
    }

    @ParameterizedTest
    @EnumSource(FileFormat.class)
    void oneStrayByteIsRefusedInEveryFormat(FileFormat format) {
        String name = "a" + format.extension();
        byte[] content = "k=ä\n# ?".getBytes(UTF_8);
        content[content.length - 1] = (byte) 0xA9;
        assertEquals(
                "line 2 of " + name + " is not UTF-8; save the file as UTF-8",
                assertThrows(ConfigException.class, () -> parse(name, content)).getMessage());
    }

    static Stream<Arguments> badFiles() {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        return Stream.of(
                arguments("a.yml", "a: 1\nb: c: d", "a.yml, line 2: mapping values are not allowed"),
                arguments("a.yml", "a:\n\tb: 1", "a.yml, line 2: found character '\\t(TAB)'"),
                arguments("a.yml", "a:\n  b: 1\n  'b': 2", "a.yml, line 3: duplicate key b"),
                arguments("a.yml", "\na: !vault x", "a.yml, line 2: the tag is not supported"),
                arguments("a.yml", "\na: !!java.io.File [x]", "a.yml, line 2: the tag is not supported"),
                arguments("a.yml", "\n- a", "a.yml, line 2: the top level must be a mapping"),
                arguments("a.yml", "\na: {{ b }}", "a.yml, line 2: a key must be a single value"),
                arguments("a.yml", "\na: \u0001", "a.yml, line 2: YAML does not allow the character U+0001"),
                arguments("a.yml", "\na: &a [*a]", "a.yml, line 2: values are nested more than 100"),
                arguments("a.yml", "\na: " + "[".repeat(100) + "]".repeat(100), "a.yml, line 2: values are nested"),
                arguments(
                        "a.yml",
                        "a: &a 1\nb: [" + "*a,".repeat(101) + "]",
                        "a.yml, line 2: the file has more than 100 aliases"),
                arguments("a.yml", bomb.toString(), "with its aliases expanded, the file is larger than 8 MiB"),
                arguments("a.json", "{\n\"a\":1,\n\"a\":2}", "a.json, line 3: Duplicate field 'a'"),
                arguments("a.json", "\n[1]", "a.json, line 2: the top level must be a mapping"),
                arguments("a.json", "{}\n{}", "a.json, line 2: more text follows"),
                arguments("a.json", "{\n\"a\":1e9999999999}", "a.json, line 2: "),
                arguments("a.json", "{\n\"a\":" + "[".repeat(100), "a.json, line 2: values are nested"),
                arguments("a.toml", "a = 1\nb = = 2\nc = 3", "a.toml, line 2: "),
                arguments("a.toml", "a = 1\na = 2\n\n\nc = 3", "a.toml, line 2: a previously defined"),
                arguments("a.toml", "a = " + "[".repeat(100_000), "values are nested"),
                arguments("a.toml", "a.".repeat(100_000) + "a = 1", "values are nested"),
                arguments("a.properties", "\npath=C:\\users", "a.properties, line 2: \\u must be followed"),
                arguments("a.yml", "\na: " + "x".repeat(2_000_000), "a.yml, line 2: the line has more than"),
                arguments("a.yml", "a: [" + "1,".repeat(250_000), "a.yml, line 1: " + FileFormat.TOO_MANY),
                arguments("a.json", "{\"a\":[" + "1,".repeat(250_000), "a.json, line 1: " + FileFormat.TOO_MANY),
                arguments("a.env", "\n".repeat(250_001), FileFormat.TOO_MANY),
                arguments("a.toml", "#".repeat((1 << 20) + 1), "a TOML file can have at most"),
                arguments("a.properties", "a[]=" + ",".repeat(250_000), "line 1: the lists of the file have too many"),
                arguments("a.env", "A='1\n'\nB", "a.env, line 3: expected NAME=value"),
                arguments("a.env", "\nA=\"1\nB=2", "a.env, line 2: the quote \" is never closed"),
                arguments("a.env", "\nA='it's'", "a.env, line 2: text follows the closing quote"),
                arguments("a.env", "#".repeat(FileFormat.BYTES_MAX + 1), "a.env: the file is larger than 8 MiB"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("badFiles")
    void aBadFileIsRefusedWithItsCause(String name, String text, String expected) {
        String message =
                assertThrows(ConfigException.class, () -> parse(name, text)).getMessage();

        assertTrue(message.startsWith(name) && message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.yml  | password: hunter2: x
        a.yml  | password: *hunter2
        a.yml  | password: !hunter2
        a.json | {"password": hunter2}
        a.toml | password = hunter2
        a.env  | password hunter2
        """)
    void aSyntaxErrorDoesNotQuoteTheValue(String name, String text) {
        String message =
                assertThrows(ConfigException.class, () -> parse(name, text)).getMessage();

        assertFalse(message.contains("hunter2"), message);
    }
}
