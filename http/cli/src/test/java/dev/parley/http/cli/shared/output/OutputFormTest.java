package dev.parley.http.cli.shared.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.LocalNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The same answer as lines, as a table and as JSON. */
@Tag("slow")
final class OutputFormTest {
    private static final LocalNode NODE = new LocalNode();

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void write() {
        var test = new OutputFormTest();
        test.printed("kv put db/host a.example");
        test.printed("kv put db/note \u001b[31mred\ttwo");
        test.printed("config set db/pool {\"max\":5}");
        test.printed("config ack web-1 db/ 1");
    }

    @AfterAll
    static void stop() {
        NODE.close();
    }

    private int run(StreamKind kind, Map<String, String> environment, String line) {
        out.reset();
        err.reset();
        Map<String, String> all = new java.util.HashMap<>(environment);
        all.put("PARLEY_ENDPOINT", NODE.url());
        var in = new ByteArrayInputStream(new byte[0]);
        var terminal = Terminal.of(in, kind, new StandardOutput(out, kind), err, all);
        return Main.run(List.of(line.split(" ")), terminal);
    }

    private String printed(StreamKind kind, Map<String, String> environment, String line) {
        assertEquals(ExitCode.OK, run(kind, environment, line), err.toString(StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    private String printed(String line) {
        return printed(StreamKind.OTHER, Map.of(), line);
    }

    @Test
    void aListIsATableWithHeadingsWhenOneIsAskedFor() {
        assertEquals("db/host\ndb/note\n", printed("kv ls db/"));
        assertEquals("""
            KEY      MOD REVISION  VERSION  VALUE
            db/host  1             1        a.example
            db/note  2             1        \\u001b[31mred\\ttwo
            """, printed("kv ls db/ --output table"));
        assertEquals(printed("kv ls db/ --output table"), printed("--output=TABLE kv ls db/"));
    }

    @Test
    void theConfigurationIsAListOfPaths() {
        assertEquals("db/pool\n", printed("config list"));
        assertEquals("{\"db/pool\":{\"max\":5}}\n", printed("config ls db/ -o json"));
        assertEquals("PATH     VALUE\ndb/pool  max=5\n", printed("config list -o table"));
    }

    @Test
    void aTerminalGetsATableOfListsButValuesAlone() {
        var colors = Map.of("TERM", "xterm");
        String table = printed("config acks -o table");

        assertTrue(printed("config acks").startsWith("web-1  db/*  1  applied  2"), out::toString);
        assertTrue(table.startsWith("CLIENT  PREFIX  PATH  REVISION  STATUS   AT "), table);
        String forPeople = table.replace("CLIENT", "INSTANCE").replace("web-1", "web-1  ");
        assertEquals(forPeople, printed(StreamKind.TERMINAL, Map.of("TERM", "dumb"), "config acks"));
        assertEquals(forPeople, printed(StreamKind.TERMINAL, Map.of("TERM", "xterm", "NO_COLOR", "1"), "config acks"));
        assertTrue(printed(StreamKind.TERMINAL, colors, "config acks").startsWith("\u001b[1mINSTANCE"), out::toString);
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("\u001b[32mapplied"), out::toString);
        assertEquals("a.example\n", printed(StreamKind.TERMINAL, colors, "kv get db/host"));
        assertEquals("db/host\ndb/note\n", printed(StreamKind.TERMINAL, colors, "kv ls db/"));
    }

    @Test
    void aTerminalTellsValuesApartThatAPipeShowsAsADash() {
        NODE.put("/v1/kv/kinds/dash", new byte[] {'-'});
        NODE.put("/v1/kv/kinds/empty", new byte[0]);
        NODE.put("/v1/kv/kinds/binary", new byte[] {0, -1, -2});
        printed("kv put kinds/quoted \"-\"");

        assertEquals(
                List.of("(binary, 3 bytes)", "\"-\"", "\"\"", "\"\\\"-\\\"\""),
                lastCells(printed(StreamKind.TERMINAL, Map.of(), "kv ls kinds/ -o table")));
        assertEquals(List.of("-", "-", "-", "\"-\""), lastCells(printed("kv ls kinds/ -o table")));
    }

    private static List<String> lastCells(String table) {
        return table.lines().skip(1).map(row -> row.replaceFirst(".*  ", "")).toList();
    }

    @Test
    void onlyATerminalGetsTheStatusInWords() {
        assertTrue(printed(StreamKind.TERMINAL, Map.of(), "status").startsWith("state     ready\n"), out::toString);
        assertTrue(printed(StreamKind.TERMINAL, Map.of(), "status -o table").contains("\napplied_index "));
        assertTrue(printed("status").contains("\napplied_index "), out::toString);
    }

    @Test
    void aRecordHasALineForEachField() {
        assertTrue(printed("kv get db/host -o table").startsWith("""
            key                  db/host
            value                a.example
            """), out::toString);
        assertEquals("""
            path                 db/pool
            value.max            5
            """, printed("config get db/pool -o table"));
        // The size of the log changes meanwhile.
        String status = printed("status").replaceAll("log_bytes .*", "");
        assertEquals(status, printed("status -o table").replaceAll("log_bytes .*", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv get db/host",
                "kv ls db/",
                "members list",
                "config acks",
                "config history",
                "process ls",
                "access show",
                "prove db/host",
                "doctor"
            })
    void theFormerFlagMeansTheSame(String command) {
        String json = printed(command + " --json");
        assertEquals(json, printed(command + " --output json"));
        assertEquals(json, printed("-o json " + command));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kv get none -o json               | 1
        kv get none --output=json         | 1
        kv get -ojson                     | 64
        verify /none --output json        | 1
        """)
    void whatWentWrongIsJsonWhenThatIsAskedFor(String line, int exitCode) throws IOException {
        assertEquals(exitCode, run(StreamKind.OTHER, Map.of(), line));
        JsonNode problem = Endpoint.JSON.readTree(err.toByteArray());
        assertTrue(problem.path("title").isString(), err::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        status --output yaml         | --output must be table or json, but was yaml
        status --json -o table       | --json and --output table cannot be combined
        """)
    void anotherFormIsRefusedWithTheChoices(String line, String sentence) {
        assertEquals(ExitCode.USAGE, run(StreamKind.OTHER, Map.of(), line));
        assertFalse(err.toString(StandardCharsets.UTF_8).isEmpty());
        assertTrue(err.toString(StandardCharsets.UTF_8).contains(sentence), err::toString);
    }
}
