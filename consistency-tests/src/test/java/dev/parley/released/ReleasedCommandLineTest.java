package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the command line of this build with recordings of the released one. After a release
 * {@code -Dreleased.cli.record=parley-consistency.jar}, with the whole path of the jar, records that one.
 */
@Tag("extended")
class ReleasedCommandLineTest {
    private static final Path COMMANDS = Path.of("src/test/resources/released/command-line.txt");
    private static final Path TRANSCRIPT = Path.of("src/test/resources/released/transcript.txt");

    @BeforeAll
    static void record() throws IOException, InterruptedException {
        String released = System.getProperty("released.cli.record", "");
        if (!released.isEmpty()) {
            record(released, ReleasedCommandLineInventory.class, COMMANDS);
            record(released, ReleasedCommandLineTranscript.class, TRANSCRIPT);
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

    @Test
    void everyReleasedCommandAndFlagIsStillThere() throws IOException {
        assertEquals(
                List.of(),
                ReleasedCommandLineInventory.broken(
                        Files.readAllLines(COMMANDS), ReleasedCommandLineInventory.ofThisBuild()));
    }

    @Test
    void everyCommandAnswersAsItDid() throws IOException {
        List<String> transcript = Files.readAllLines(TRANSCRIPT);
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

    private static ProcessBuilder java(String classPath, String... program) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classPath));
        command.addAll(List.of(program));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
