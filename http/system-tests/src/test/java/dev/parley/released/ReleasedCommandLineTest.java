package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the command line of this build with recordings of the released one. After a release
 * {@code -Dreleased.cli.record=parley.jar}, with the whole path of the jar, records that one.
 */
class ReleasedCommandLineTest {
    private static final Path COMMANDS = Path.of("src/test/resources/released/command-line/commands.txt");

    @BeforeAll
    static void record() throws IOException, InterruptedException {
        String program = System.getProperty("released.cli.record", "");
        if (program.isEmpty()) {
            return;
        }
        Process inventory = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        program + File.pathSeparator + TestProgram.TEST_CLASSES,
                        ReleasedCommandLineInventory.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(COMMANDS.toFile())
                .start();
        assertEquals(0, inventory.waitFor());
    }

    @Test
    void everyReleasedCommandAndFlagIsStillThere() throws IOException {
        assertEquals(
                List.of(),
                ReleasedCommandLineInventory.broken(
                        Files.readAllLines(COMMANDS), ReleasedCommandLineInventory.ofThisBuild()));
    }

    /** The one command that is none of picocli's. */
    @Test
    @Tag("extended")
    void theWordHelpAsksForHelp(@TempDir Path directory) throws InterruptedException {
        try (var help = ReleasedCommandLineProcess.start(
                System.getProperty("java.class.path"),
                "dev.parley.http.cli.Main",
                directory,
                Map.of(),
                List.of("help", "kv", "put"))) {
            assertEquals(0, help.awaitExit());
        }
    }
}
