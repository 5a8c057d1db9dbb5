package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trial {@code apps} checks these warnings against Spring's binder. */
final class SpringWarningsTest {
    private static TestServer server;

    private final String service = UUID.randomUUID().toString();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void write(String name, String lines) throws IOException {
        Files.writeString(directory.resolve(name), lines.replace(';', '\n'));
    }

    /** Applies the files, and returns the exit code. */
    private int apply(String... options) {
        errors.reset();
        var terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(OutputStream.nullOutputStream(), StreamKind.OTHER),
                errors,
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()));
        Stream<String> words =
                Stream.of("config", "apply", directory.toString(), "--env", "prod", "--service", service);
        return Main.run(Stream.concat(words, Stream.of(options)).toList(), terminal);
    }

    private List<String> warningsOfApply() {
        assertEquals(ExitCode.OK, apply(), errors::toString);
        return errors.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("warning: ") && line.matches("(?i).*spring.*"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        application.yml        | results: {-1: declined, 0: paid}               | misreads the key results/-1 in
        application.yml        | list: [{rates: {0.5: a}}]                      | misreads the key list/rates/0.5 in
        application.yml        | results: {"[-1]": declined, 404: gone, v1.5: a} |
        application.properties | rates.0.5=a;results[-1]=b                      |
        application.yml        | headers: {}                                    | the empty map headers is
        application.yml        | routes: [{id: a, headers: {}}]                 | the empty map routes/headers is
        application.yml        | headers: [];other: ~                           |
        values.yaml            | resources: {}                                  |
        config.json            | {"headers":{},"results":{"-1":1}}              |
        application.yml        | switch: {on: a}                                | the key on stays as written
        application.yml        | switch: {"on": a, true: b}                     |
        """)
    void aFileGetsAWarningOnlyWhereSpringWouldBindSomethingElse(String name, String content, String expected)
            throws IOException {
        write(name, content);
        List<String> warnings = warningsOfApply();
        assertTrue(expected == null ? warnings.isEmpty() : warnings.toString().contains(expected), warnings::toString);
    }

    @Test
    void aStandingWarningNeverRefusesAndIsRepeatedOnlyIfNothingDiffers() throws IOException {
        String file = "results: {-1: %1$s};routes: [{id: %1$s, headers: {}}]";
        write("application.yml", file.formatted("a"));
        assertEquals(ExitCode.FAILED, apply("--strict"), errors::toString);
        assertEquals(2, warningsOfApply().size());

        write("application.yml", file.formatted("b"));
        assertEquals(List.of(), warningsOfApply());
        assertEquals(2, warningsOfApply().size());
        assertEquals(ExitCode.OK, apply("--strict"), errors::toString);
        write("application.yml", file.formatted("c"));
        assertEquals(ExitCode.OK, apply("--strict"), errors::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        errors[404]=prod    | 1
        groups[404][0]=prod | 1
        errors.404=prod     | 0
        errors[404]=base    | 0
        errors[503]=prod    | 0
        groups.404[0]=prod  | 0
        """)
    void twoSpellingsOfANumberGetAWarningIfTheyDisagree(String prod, int expected) throws IOException {
        write("application.yml", "errors: {404: base};groups: {404: [a, b]}");
        write("application-prod.properties", prod);
        assertEquals(expected == 0 ? ExitCode.OK : ExitCode.FAILED, apply("--strict"), errors::toString);
        List<String> warnings = warningsOfApply();
        assertEquals(expected, warnings.size(), warnings::toString);
    }
}
