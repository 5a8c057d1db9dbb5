package dev.parley.cluster;

import static dev.parley.cluster.InteractiveShell.CTRL_BACKSLASH;
import static dev.parley.cluster.InteractiveShell.CTRL_C;
import static dev.parley.cluster.InteractiveShell.CTRL_Z;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestProgram;
import dev.parley.http.server.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program and its caller can see of the launcher script and the JVM between them. */
@Tag("extended")
@Execution(ExecutionMode.CONCURRENT)
final class LaunchedProgramTest {
    /** Executes each line that it reads from the terminal, and survives Ctrl-C and Ctrl-\. */
    private static final String CONSOLE = """
        trap 'echo interrupted' INT
        trap 'echo quit' QUIT
        echo $$ >console.pid
        echo started
        while :; do read -r line </dev/tty && eval "$line"; done
        """;

    private final LocalNode node = new LocalNode();

    @TempDir
    Path directory;

    /** The real jar is packaged after the tests, so the launcher gets one that refers to this class path. */
    @BeforeEach
    void install() throws IOException {
        Path http = Files.createDirectories(directory.resolve("bin/http"));
        // If this JVM wrote the file, another test's child could inherit it, and starting it would fail as "busy".
        Process copy = new ProcessBuilder(
                        "cp", "-p", "../../parley", directory.resolve("bin").toString())
                .start();
        assertEquals(0, copy.onExit().join().exitValue());
        Files.createSymbolicLink(http.resolve("target"), TestProgram.CURRENT.launcherTarget());
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "lock"})
    void theProgramHasTheCallersVariablesLimitsAndDescriptors(String command) throws Exception {
        Files.writeString(directory.resolve("inspect"), """
            tr '\\0' '\\n' </proc/$$/environ | grep -av '^_*PARLEY_[CFHLR]' | cat -v | sort
            ulimit -Sn
            ls /proc/$$/fd
            [ ! -e /dev/fd/7 ] || cat <&7
            exit 5
            """);
        String script = """
            ulimit -Sn 500
            inspect() { env -u SHLVL CDPATH=. name=a options=-v root= LC_ALL= PS1=b IFS=: db.pool=1 BYTES=$'\\xff' %s sh inspect; echo $?; }
            inspect
            inspect 7<<<handed
            """;

        List<String> direct = bash(script.formatted(""));

        assertTrue(direct.containsAll(List.of("name=a", "500", "handed", "5")), direct.toString());
        assertEquals(direct, bash(script.formatted("bin/parley " + command + " orders --")));
    }

    @Test
    void theProgramTakesOverAnActivatedSocket() throws Exception {
        assertEquals(List.of("0", "socket"), bash("""
            exec 3<>"/dev/tcp/127.0.0.1/${PARLEY_ENDPOINT##*:}"
            LISTEN_PID=$$ exec bin/parley run orders -- sh -c 'echo $((LISTEN_PID - $$)); stat -L -c %F /dev/fd/3'
            """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "lock"})
    void theCommandDiesOfTheSignalThatStoppedItsProgram(String command) throws Exception {
        // Unlike a shell and Java, xargs distinguishes death by a signal (125) from an exit code (123).
        assertEquals(
                List.of("125"),
                bash("xargs bin/parley " + command
                        + " orders -- sh -c 'kill $PPID; exec sleep 600' </dev/null; echo $?"));
    }

    @Test
    void aJobReadsFromTheTerminalAndHandlesCtrlC() throws Exception {
        Files.writeString(directory.resolve("job"), """
            trap 'sleep 1 && echo "$answer" >cleaned; exit' INT
            read -r answer </dev/tty
            touch asked
            while :; do sleep 0.2; done
            """);

        assertEquals(List.of("130", "yes"), bash("""
            { echo yes; until [ -e asked ]; do sleep 0.2; done; printf '\\3'; } |
              script -qec 'exec env --default-signal=INT bin/parley lock orders --stop-timeout 5m -- sh job' /dev/null >&2
            echo $?
            cat cleaned
            """));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "lock"})
    void theKeysOfATerminalBelongToTheProgram(String command) throws Exception {
        try (InteractiveShell shell = console(command + " orders --stop-timeout 1s")) {
            press(shell, CTRL_C);
            shell.expect("interrupted");
            shell.type("sleep 4; echo survived\n");
            shell.expect("survived");
            press(shell, CTRL_BACKSLASH);
            shell.expect("quit");

            shell.type(CTRL_Z);
            shell.expect("Stopped");
            shell.type("fg\necho resumed; kill -s TSTP $$\n");
            shell.expect("(?s)resumed.*Stopped");
            shell.type("fg; echo code $?\ntrap '' TSTP; echo ignoring\n");
            shell.expect("ignoring");
            shell.type(CTRL_Z + "sleep 1; exit 7\n");

            assertEquals("code 7", shell.expect("code \\d+(?=\\s)"));
            assertEquals(2, shell.screen().split("interrupted", -1).length, shell.screen());
            assertFalse(shell.screen().contains("thread dump"), shell.screen());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "KILL"})
    void aSignalForRunAloneEndsTheWholeProgramAtATerminal(String signal) throws Exception {
        try (InteractiveShell shell = console("run orders --stop-timeout 1s")) {
            shell.type("echo $$ $(setsid env -i sh -c 'echo $$; exec sleep 600 >&-' &) .\n");
            List<String> pids = List.of(shell.expect("\\d+ \\d+(?= \\.)").split(" "));

            shell.type("kill -s " + signal + " $PPID\n");

            shell.expect(signal.equals("INT") ? "(?s)interrupted.*is sent SIGKILL" : "Killed");
            ParleyProcess.await("end of " + pids, () -> pids.stream().noneMatch(RunProcessTest::isRunning));
        }
    }

    @Test
    void aProgramThatEndsAfterCtrlCRejectsNothing() throws Exception {
        try (InteractiveShell shell = console("run orders --settle 10m")) {
            shell.type("trap 'sleep 2; exit 1' INT; echo armed\n");
            shell.expect("armed");

            press(shell, CTRL_C);

            shell.expect("prompt> ");
            assertFalse(shell.screen().contains("rejected"), shell.screen());
        }
    }

    @Test
    void aFileIsWrittenThroughASymbolicLink() throws Exception {
        assertEquals(List.of("real", "{}"), bash("""
            ln -s real link.json
            bin/parley run orders --file link.json -- sh -c 'readlink link.json; cat real'
            """));
    }

    private InteractiveShell console(String arguments) throws IOException {
        Files.writeString(directory.resolve("console"), CONSOLE);
        var shell = new InteractiveShell(caller(), directory.resolve("screen"));
        shell.type("bin/parley " + arguments + " -- sh console\n");
        shell.expect("started");
        return shell;
    }

    /** Waits until the console blocks in its read, because dash defers a trap to the next line if the signal arrives just before. */
    private void press(InteractiveShell shell, String key) throws IOException {
        Path status = Path.of(
                "/proc", Files.readString(directory.resolve("console.pid")).strip(), "status");
        Awaitility.await().atMost(ParleyProcess.PATIENCE).until(() -> Files.readString(status)
                .contains("(sleeping)"));
        shell.type(key);
    }

    private ProcessBuilder caller() {
        var builder = new ProcessBuilder().directory(directory.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("PARLEY_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PARLEY_ENDPOINT", node.url());
        return builder;
    }

    private List<String> bash(String script) throws Exception {
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        Process shell = caller().command("bash", "-c", script)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertTrue(shell.waitFor(ParleyProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS), Files.readString(errors));
            assertEquals(0, shell.exitValue(), Files.readString(errors));
            return Files.readAllLines(output);
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }
}
