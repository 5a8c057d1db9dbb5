package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

    private static String repeated(String... arguments) {
        return CommandLine.populateCommand(new RunnerOptions(), arguments).command(false);
    }
}
