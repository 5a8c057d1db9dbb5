package dev.parley.http.cli.shared.child;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A child receives the signals that are sent to it, also if the JVM was started with those signals ignored. Needs Linux. */
@Tag("extended")
final class IgnoredSignalsTest {
    /** The shell signals its parent, which must survive, and then itself. SIGUSR1 is not made deliverable and so stays ignored. */
    private static final String PROGRAM = """
        kill -s HUP $PPID; kill -s INT $PPID
        for name in HUP INT QUIT TERM USR1; do trap "echo $name" $name; kill -s $name $$; done
        """;

    public static final class Parent {
        private Parent() {}

        public static void main(String[] signals) throws IOException {
            for (String signal : signals) {
                PosixSignals.makeDeliverable(signal);
            }
            try (ChildProcess child = ChildProcess.shellCommand(PROGRAM, System.getenv())) {
                System.out.println(child.exitCode());
            }
        }
    }

    @Test
    void aChildCanTrapWhatItsParentIgnores(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process parent = new ProcessBuilder(
                        "sh",
                        "-c",
                        "trap '' HUP INT QUIT TERM USR1; exec \"$0\" \"$@\" HUP INT QUIT",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Parent.class.getName())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertTrue(parent.waitFor(2, TimeUnit.MINUTES));
            assertEquals(List.of("HUP", "INT", "QUIT", "TERM", "0"), Files.readAllLines(output));
        } finally {
            parent.destroyForcibly();
        }
    }
}
