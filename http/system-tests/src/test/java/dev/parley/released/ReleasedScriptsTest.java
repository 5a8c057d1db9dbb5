package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestProgram;
import dev.parley.released.ReleasedCommandLineShell.Answer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A script that worked with a release needs no further permission, and reads the same fields and exit codes. */
@Tag("extended")
@Tag("shift-1")
final class ReleasedScriptsTest {
    /** Recording begins at both revisions, so that every revision becomes a mark. Their equal length keeps the columns' widths. */
    private static final int FIRST_REVISION = 1000;

    private static final int OTHER_FIRST_REVISION = 2000;

    @TempDir
    Path directory;

    private interface StepAction {
        void accept(ScriptRunner runner, ScriptStep step) throws IOException;
    }

    static Stream<String> releases() {
        return Recordings.RELEASES.stream().filter(release -> Files.exists(script(release)));
    }

    private static Path script(String release) {
        return Recordings.FOLDER.resolve(release).resolve("script.txt");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void theScriptStillWorks(String release) throws IOException {
        if (Recordings.releaseToRecord().filter(release::equals).isPresent()) {
            record(release);
            assertEquals(List.of(), unnecessaryPermissions(release));
        }
        assertEquals("", differences(release, ReleasedDataNode.today()));
    }

    String differences(String release, String classPath) throws IOException {
        var differences = new StringBuilder();
        play(release, classPath, FIRST_REVISION, (runner, step) -> {
            Answer answer = runner.execute(step, step.permissions());
            if (!step.matches(answer)) {
                differences.append("\n%s/script.txt:%d\n%s\nbut now: exit %d\n%s%s"
                        .formatted(
                                release,
                                step.lineNumber(),
                                String.join("\n", step.lines()),
                                answer.exitCode(),
                                answer.out(),
                                answer.err()));
            }
        });
        return differences.toString();
    }

    /** A result that still matches both runs stays as it is, with any marks that were added to it. */
    void record(String release) throws IOException {
        String classPath = ReleasedDataFixture.of(release).classPath();
        List<Answer> firstRun = new ArrayList<>();
        play(
                release,
                classPath,
                FIRST_REVISION,
                (runner, step) -> firstRun.add(runner.execute(step, step.permissions())));
        List<String> lines = new ArrayList<>(Files.readAllLines(script(release)).stream()
                .takeWhile(line -> !line.startsWith("$ "))
                .toList());
        play(release, classPath, OTHER_FIRST_REVISION, (runner, step) -> {
            Answer first = firstRun.removeFirst();
            Answer second = runner.execute(step, step.permissions());
            lines.addAll(step.matches(first) && step.matches(second) ? step.lines() : step.withResult(first, second));
        });
        Files.write(script(release), lines);
    }

    /** Tries each step without each of its permissions, since a spare permission would hide that a later build needs it. */
    List<String> unnecessaryPermissions(String release) throws IOException {
        List<String> unnecessary = new ArrayList<>();
        play(release, ReleasedDataFixture.of(release).classPath(), FIRST_REVISION, (runner, step) -> {
            for (String permission : step.permissions()) {
                List<String> others = new ArrayList<>(step.permissions());
                others.remove(permission);
                if (step.matches(runner.execute(step, others))) {
                    unnecessary.add(step.command() + " does not need " + permission);
                    return;
                }
            }
            runner.execute(step, step.permissions());
        });
        return unnecessary;
    }

    private void play(String release, String classPath, int firstRevision, StepAction action) throws IOException {
        Path home = Files.createTempDirectory(directory, release);
        Path accessFile = Files.createTempFile(home, "user", ".access");
        // Only today's unchanged class path gets the JVM's cache, and it already has the shell.
        String shellClassPath = classPath.equals(ReleasedDataNode.today())
                ? classPath
                : classPath + File.pathSeparator + TestProgram.TEST_CLASSES;
        try (var services = new ReleasedServices(0);
                var node = ReleasedApiNode.start(
                        ReleasedApiNode.program(classPath),
                        home,
                        List.of(
                                "--hooks.hosts=" + services.host(),
                                "--hooks.networks=127.0.0.0/8",
                                "--processes.callback-hosts=" + services.host()));
                var shell = ReleasedCommandLineProcess.start(
                        shellClassPath,
                        ReleasedCommandLineShell.class.getName(),
                        home,
                        Map.of(
                                "PARLEY_ENDPOINT",
                                "http://127.0.0.1:" + node.port(),
                                "PARLEY_ACCESS_FILE",
                                accessFile.toString()),
                        List.of())) {
            Files.writeString(home.resolve("jwks.json"), services.keys());
            var runner = new ScriptRunner(
                    new ReleasedDataClient(node.port()),
                    new ReleasedCommandLineShell(shell.process()),
                    accessFile,
                    Map.of("services", services.url()));
            runner.prepare(firstRevision);
            for (ScriptStep step : ScriptStep.read(script(release))) {
                action.accept(runner, step);
            }
        }
    }
}
