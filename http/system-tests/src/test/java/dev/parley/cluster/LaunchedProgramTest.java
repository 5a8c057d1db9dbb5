package dev.parley.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.ParleyProcess;
import dev.parley.http.cli.Main;
import dev.parley.http.server.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program and its caller can see of the launcher script and the JVM between them. */
@Tag("extended")
final class LaunchedProgramTest {
    private final LocalNode node = new LocalNode();

    @TempDir
    Path directory;

    /** The real jar is packaged after the tests, so the launcher gets one that refers to this class path. */
    @BeforeEach
    void install() throws IOException {
        Path target = Files.createDirectories(directory.resolve("bin/http/target"));
        Files.copy(Path.of("../../parley"), directory.resolve("bin/parley"), StandardCopyOption.COPY_ATTRIBUTES);
        var manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, Main.class.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(":"))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(target.resolve("parley.jar")), manifest).close();
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "lock"})
    void theProgramHasTheCallersVariablesLimitsAndDescriptors(String command) throws Exception {
        Files.writeString(directory.resolve("inspect"), """
            tr '\\0' '\\n' </proc/$$/environ | grep -av '^_*PARLEY_[CFLR]' | cat -v | sort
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

    @Test
    void aFileIsWrittenThroughASymbolicLink() throws Exception {
        assertEquals(List.of("real", "{}"), bash("""
            ln -s real link.json
            bin/parley run orders --file link.json -- sh -c 'readlink link.json; cat real'
            """));
    }

    private List<String> bash(String script) throws Exception {
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        var builder = new ProcessBuilder("bash", "-c", script).directory(directory.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("PARLEY_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PARLEY_ENDPOINT", node.url());
        Process shell = builder.redirectOutput(output.toFile())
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
