package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Compares the command line of this build with recordings of the released one. After a release
 * {@code -Dreleased.cli.record=parley-consistency.jar}, with the whole path of the jar, records it into the last of the folders.
 */
@Tag("extended")
class ReleasedCommandLineTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/released");
    private static final List<Path> FOLDERS = List.of(
            RECORDINGS,
            RECORDINGS.resolve("d8884408"),
            RECORDINGS.resolve("1ddae56f"),
            RECORDINGS.resolve("157ce3aa"),
            RECORDINGS.resolve("7f7f2fdb"));
    private static final Path SYSTEM_TESTS = Path.of("../http/system-tests");
    private static final String COMMANDS = "command-line.txt";
    private static final String TRANSCRIPT = "transcript.txt";

    @BeforeAll
    static void record() throws IOException, InterruptedException {
        String released = System.getProperty("released.cli.record", "");
        if (!released.isEmpty()) {
            record(
                    released,
                    ReleasedCommandLineInventory.class,
                    FOLDERS.getLast().resolve(COMMANDS));
            record(
                    released,
                    ReleasedCommandLineTranscript.class,
                    FOLDERS.getLast().resolve(TRANSCRIPT));
        }
    }

    private static void record(String released, Class<?> recorder, Path file) throws IOException, InterruptedException {
        Path recording = Files.createTempFile("recording", ".txt");
        Process process = java(
                        released + File.pathSeparator + System.getProperty("test.classes", "target/test-classes"),
                        recorder.getName(),
                        file.toString())
                .redirectOutput(recording.toFile())
                .start();
        assertEquals(0, process.waitFor());
        Files.move(recording, file, StandardCopyOption.REPLACE_EXISTING);
    }

    @ParameterizedTest
    @FieldSource("FOLDERS")
    void everyReleasedCommandAndFlagIsStillThere(Path folder) throws IOException, InterruptedException {
        assertEquals(
                List.of(),
                ReleasedCommandLineInventory.broken(
                        corrected(folder.resolve(COMMANDS)), ReleasedCommandLineInventory.ofThisBuild()));
    }

    @ParameterizedTest
    @FieldSource("FOLDERS")
    void everyCommandAnswersAsItDid(Path folder) throws IOException, InterruptedException {
        List<String> transcript = corrected(folder.resolve(TRANSCRIPT));
        assertEquals(
                List.of(),
                ReleasedCommandLineTranscript.missing(transcript, ReleasedCommandLineTranscript.replay(transcript)));
    }

    @Test
    void theProcessEndsWithTheVerdict() throws IOException, InterruptedException {
        Process invalid = java(
                        System.getProperty("java.class.path"),
                        "dev.parley.consistency.cli.Main",
                        "check",
                        "--model=counter",
                        "src/test/resources/released/counter.jsonl")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertEquals(1, invalid.waitFor());
    }

    /** The project has one list of corrections, in a module on which the suite must not depend. */
    private static List<String> corrected(Path recording) throws IOException, InterruptedException {
        Process corrections = java(
                        ".",
                        "-XX:TieredStopAtLevel=1",
                        SYSTEM_TESTS
                                .resolve("src/test/java/dev/parley/released/Corrections.java")
                                .toString(),
                        SYSTEM_TESTS
                                .resolve(RECORDINGS)
                                .resolve("corrections.txt")
                                .toString(),
                        recording.toString())
                .start();
        List<String> lines =
                corrections.inputReader(StandardCharsets.UTF_8).lines().toList();
        assertEquals(0, corrections.waitFor());
        return lines;
    }

    private static ProcessBuilder java(String classPath, String... program) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classPath));
        command.addAll(List.of(program));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
