package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.HostName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunOptionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a/b                                    | the service name must be 1 to 128 letters
        a --env ../x                       | --env must be 1 to 128 letters
        a --env 1,2,3,4,5,6,7,8,9          | --env takes 1 to 8 environments
        a --instance web/1                       | --instance must begin with a name
        a --file a.ini                         | --file must end in .env,
        a --signal HUP                         | --signal requires --file
        a --file a.env --signal HOP            | --signal must be a name such as HUP
        a --file a.env --signal HUP --reload x | --reload and --signal cannot be combined
        a --reload x --cache c                 | --cache with --reload requires --file
        a --ready http://localhost:$PORT/      | --ready must be a command, or a URL
        a --reload https://me:secret@localhost | --reload must be a command, or a URL
        a --ready http://localhost:70000       | --ready must be a command, or a URL
        a --max-restarting 0                   | --max-restarting must be from 1 to 1000
        a --max-restarting 1 --once            | --max-restarting has no effect
        a --max-restarting 1 --reload x        | --max-restarting has no effect
        a --wait 5                             | --wait must be a whole number with a unit
        a --settle 5                           | --settle must be a whole number with a unit
        a --ready-timeout 0s                   | --ready-timeout must be greater than 0
        """)
    void wrongOptionsAreRefused(String line, String message) {
        CommandFailure failure = assertThrows(CommandFailure.class, () -> options(line));

        assertEquals(ExitCode.USAGE, failure.exitCode());
        assertTrue(failure.getMessage().startsWith(message), failure.getMessage());
    }

    @Test
    void optionsAreReadAsPeopleWriteThem() {
        String host = HostName.read().orElseThrow();

        assertEquals(List.of("default"), options("a").profiles());
        assertEquals(
                List.of("prod", "eu", "x"), options("a --env prod,eu --env x").profiles());
        assertEquals(host, options("a").client());
        assertEquals(host + ",zone=a", options("a --instance zone=a").client());
        assertEquals(
                Optional.of("HUP"), options("a --file a.env --signal sighup").signal());
    }

    @Test
    void theProgramGetsItsOwnJavaOptionsAndLocaleButNoCredentials() {
        Map<String, String> inherited = Map.of(
                "PARLEY_ACCESS_FILE", "token",
                "PARLEY_CERTIFICATE_FILE", "key",
                "PARLEY_ENDPOINT", "a:1",
                "PARLEY_SAVED_JAVA_TOOL_OPTIONS", "-Xmx4g",
                "PARLEY_ADDED_VARIABLES", "LC_ALL SHLVL",
                "LC_ALL", "C.UTF-8");

        assertEquals(
                Map.of("PARLEY_ENDPOINT", "a:1", "JAVA_TOOL_OPTIONS", "-Xmx4g", "PARLEY_CLIENT", "web-1,zone=a"),
                ProgramEnvironment.of(inherited, options("a --instance web-1,zone=a")));
    }

    @Test
    void anApplicationOrProfileWithoutEntriesGetsAWarning() {
        assertEquals(List.of(), UnknownNames.warnings(options("a"), Set.of("a/_base/")));
        assertEquals(
                List.of("the environment live has no entries for a"),
                UnknownNames.warnings(options("a --env eu,live"), Set.of("a/_base/", "application/eu/")));
        assertEquals(
                List.of("the service b has no entries in _base or eu"),
                UnknownNames.warnings(options("b --env eu"), Set.of("application/eu/")));
    }

    private static RunOptions options(String line) {
        return TestRun.options(List.of((line + " -- true").split(" ")));
    }
}
