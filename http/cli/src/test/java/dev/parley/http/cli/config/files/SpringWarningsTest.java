package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The trial {@code apps} checks these warnings against Spring's binder. */
final class SpringWarningsTest {
    private static TestServer server;
    private static int services;

    private final String service = "service" + ++services;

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

    private List<String> apply() {
        var command = new CommandRun(
                server.port(), "config apply " + directory + " --profiles prod --app " + service, new byte[0]);
        command.output();
        return command.errors()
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
        application.yml        | spring.profiles.group: {prod: [db, mq], db: x} | must list prod,db,x,mq
        application.properties | spring.profiles.group[prod][0]=db              | must list prod,db
        application.properties | spring.profiles.include=a, b                   | must list a,b before
        application.yml        | spring.profiles.include: []                    |
        """)
    void aFileGetsAWarningOnlyWhereSpringWouldBindSomethingElse(String name, String content, String expected)
            throws IOException {
        write(name, content);
        List<String> warnings = apply();
        assertTrue(expected == null ? warnings.isEmpty() : warnings.toString().contains(expected), warnings::toString);
    }

    @Test
    void aStandingWarningIsRepeatedOnlyIfNothingDiffers() throws IOException {
        String file = "spring.profiles.include: a;results: {-1: %1$s};routes: [{id: %1$s, headers: {}}]";
        write("application.yml", file.formatted("a"));
        assertEquals(3, apply().size());

        write("application.yml", file.formatted("b"));
        assertEquals(List.of(), apply());
        assertEquals(3, apply().size());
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
        List<String> warnings = apply();
        assertEquals(expected, warnings.size(), warnings::toString);
    }
}
