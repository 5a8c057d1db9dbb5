package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.TestProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the commands and flags of this build with those of the releases. */
class ReleasedCommandLineTest {
    private static final String COMMANDS = "commands.txt";

    @BeforeAll
    static void record() throws IOException, InterruptedException {
        if (Recordings.releaseToRecord().isEmpty()) {
            return;
        }
        String program = ReleasedDataFixture.of(Recordings.releaseToRecord().orElseThrow())
                .classPath();
        Process inventory = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        program + File.pathSeparator + TestProgram.TEST_CLASSES,
                        ReleasedCommandLineInventory.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Recordings.addToList(COMMANDS, inventory.inputReader().lines().toList());
        assertEquals(0, inventory.waitFor());
    }

    @Test
    void everyReleasedCommandAndFlagIsStillThere() {
        assertEquals(
                List.of(),
                ReleasedCommandLineInventory.broken(
                        Recordings.list(COMMANDS), ReleasedCommandLineInventory.ofThisBuild()));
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
