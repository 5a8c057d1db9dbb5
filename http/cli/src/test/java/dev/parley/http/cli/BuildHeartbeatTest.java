package dev.parley.http.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The script that shows that a build goes on. Python provides the terminal. */
@Tag("extended")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BuildHeartbeatTest {
    private static final String SCRIPT = "../../.mvn/build/heartbeat";

    @Test
    void aTerminalSeesThatWorkGoesOnAndAPipeSeesNothing() throws IOException {
        Process work = new ProcessBuilder("sleep", "600").start();
        try {
            String start = SCRIPT + " " + work.pid() + " building";
            Process piped = new ProcessBuilder("sh", "-c", start)
                    .redirectErrorStream(true)
                    .start();
            Process atTerminal = new ProcessBuilder(
                            "python3",
                            "-c",
                            "import pty, sys; pty.spawn(sys.argv[1:])",
                            "sh",
                            "-c",
                            start + "; while kill -0 " + work.pid() + "; do sleep 1; done")
                    .start();

            String line = atTerminal.inputReader().readLine();
            assertTrue(line.matches("  still building, \\d\\d s"), line);
            assertEquals(List.of(), piped.inputReader().lines().toList());
        } finally {
            work.destroy();
        }
    }
}
