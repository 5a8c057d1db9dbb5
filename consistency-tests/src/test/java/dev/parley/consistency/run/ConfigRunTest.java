package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.run.StubConfig.Bug;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole runs of the workload {@code config} against a stub: the honest one must pass, each broken one must be found invalid. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class ConfigRunTest {
    private static final int OPERATIONS = 1_200;

    private static RunOutcome run(Bug bug) throws InterruptedException {
        try (StubConfig config = new StubConfig(3, bug)) {
            Duration atMost = Duration.ofMinutes(1);
            Plan plan = new Plan("config", List.of(), atMost, 6, 2_000, 11, atMost, OPERATIONS);
            return StubRuns.run(config.urls(), plan);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "COMPACTED"})
    void anHonestConfigurationIsValid(Bug harmless) throws InterruptedException {
        RunOutcome outcome = run(harmless);
        assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertTrue(outcome.history().events().size() > OPERATIONS, "too little happened");
    }

    @ParameterizedTest
    @CsvSource({
        "LATE_VOTES, refused-and-committed",
        "HALF_THE_VOTES, no-majority",
        "HALF_RELEASES, missing",
        "TORN_LAYERS, wrong-layers",
        "LOST, missing",
        "STALE, out-of-order",
        "WRONG_REVISION, wrong-value",
        "OTHER_ORDER, diverged"
    })
    void aBrokenConfigurationIsInvalid(Bug bug, String kind) throws InterruptedException {
        RunOutcome outcome = run(bug);
        assertEquals(Validity.INVALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertTrue(
                outcome.verdict().findings().stream()
                        .anyMatch(finding -> finding.kind().equals(kind)),
                () -> outcome.verdict().findings().toString());
    }
}
