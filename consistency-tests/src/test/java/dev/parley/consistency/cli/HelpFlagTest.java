package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exit code 0 means a valid history, so a mistyped option must not pass for a request for help. */
final class HelpFlagTest {
    @ParameterizedTest
    @CsvSource({"check -history a, 64", "-Verbose list, 64", "check -h, 0", "check -help, 0", "-hV, 0"})
    void onlyARealHelpFlagSucceeds(String line, int exitCode) {
        var printed = new StringWriter();
        var commands = Main.commandLine().setOut(new PrintWriter(printed)).setErr(new PrintWriter(printed));

        assertEquals(exitCode, Main.execute(commands, line.split(" ")), printed::toString);
    }
}
