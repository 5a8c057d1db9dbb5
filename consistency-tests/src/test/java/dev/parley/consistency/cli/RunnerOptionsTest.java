package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RunnerOptionsTest {
    @Test
    void theCommandThatRepeatsARunKeepsTheBuild() {
        assertEquals(" --runner docker --nodes 3", repeated());
        assertEquals(
                " --runner docker --nodes 3 --image parley:rc1-test --jar '/opt/team'\\''s builds/parley.jar'",
                repeated("--image", "parley:rc1-test", "--jar", "/opt/team's builds/parley.jar"));
    }

    @Test
    void theCommandThatRepeatsARunKeepsTheNonVoters() {
        assertEquals(" --runner docker --nodes 3 --non-voters 6", repeated("--non-voters", "6"));
    }

    @Test
    void aFaultThatNeedsContainersIsRefusedBeforeLocalProcessesStart() {
        RunnerOptions options = CommandLine.populateCommand(new RunnerOptions(), "--runner", "process");
        var out = new PrintWriter(Writer.nullWriter());

        var refusal = assertThrows(
                IllegalArgumentException.class, () -> options.prepare(List.of("wipe-tables", "kill+slow"), out));

        assertEquals("local processes do not support the fault slow, which needs containers", refusal.getMessage());
    }

    private static String repeated(String... arguments) {
        return CommandLine.populateCommand(new RunnerOptions(), arguments).command(false);
    }
}
