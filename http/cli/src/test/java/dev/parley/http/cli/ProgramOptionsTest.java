package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.ProgramArguments;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.OptionSpec;

/** A command that runs a program never takes a word that follows the program's name. */
final class ProgramOptionsTest {
    private static TestServer server;

    @BeforeAll
    static void startNode() {
        server = TestServer.start();
    }

    @AfterAll
    static void stopNode() {
        server.close();
    }

    private static CommandRun run(String line) {
        return new CommandRun(server.port(), line, new byte[0]);
    }

    private static void assertRefused(String line, String word) {
        CommandRun run = run(line);
        assertEquals(ExitCode.USAGE, run.exitCode(), line);
        String said = run.errors() + run.outputSoFar();
        assertTrue(said.contains("because " + word + " follows its name"), line + ": " + said);
        assertTrue(said.contains("-- before the program's name"), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "lock"})
    void everyOptionIsRefusedAfterTheProgramsName(String command) {
        for (OptionSpec option : Main.commandLine()
                .getSubcommands()
                .get(command)
                .getCommandSpec()
                .options()) {
            String value = option.longestName().equals("--output") ? " json" : " 1";
            assertRefused(command + " orders true " + option.longestName() + value, String.join("/", option.names()));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lock job true --limit 100            | --limit
            lock job true all --limit=100 now    | --limit
            lock job true --limit many           | --limit
            lock job true --limit                | --limit
            lock job --limit 2 true --limit 3    | --limit
            lock job true -o out.txt             | an option
            lock job true checkout -- file       | --
            run orders --env a,b true --env c    | --env
            run orders true --once -- true       | --once
            """)
    void theRefusalNamesTheWord(String line, String word) {
        assertRefused(line, word);
    }

    @Test
    void theProgramsFileStays(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("customers.json"), "the only copy");

        var run = new CommandRun(
                Map.of("PARLEY_ENDPOINT", "127.0.0.1:" + server.port()),
                List.of("run", "orders", "--once", "true", "--file", file.toString()));

        run.assertFails(ExitCode.USAGE, "the program was not run");
        assertEquals("the only copy", Files.readString(file));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run orders --env a --instance b server now",
                "run --once orders -- import --file a.json -- b",
                "lock job --limit 2 -- purge --limit 100",
                "lock -- job purge --limit 100"
            })
    void optionsBeforeTheProgramAndWordsAfterTheSeparatorAreAccepted(String line) {
        var parsed = Main.commandLine().parseArgs(line.split(" ")).subcommand();

        assertEquals(Optional.empty(), ProgramArguments.findTaken(parsed));
    }

    @Test
    void aWrongValueBeforeTheProgramIsReportedAsSuch() {
        CommandRun run = run("lock job --limit many true");

        run.assertFails(ExitCode.USAGE, "--limit");
        assertFalse(run.errors().contains("follows its name"), run.errors());
    }
}
