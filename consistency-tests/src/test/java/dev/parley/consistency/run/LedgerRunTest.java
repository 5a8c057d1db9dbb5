package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.run.StubLedgers.Bug;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ledger workload against a stub: the honest one must pass, each broken one must be found invalid. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class LedgerRunTest {

    private static RunOutcome run(Bug bug) throws InterruptedException {
        try (StubLedgers ledgers = new StubLedgers(3, bug)) {
            Plan plan = new Plan("ledger", List.of(), Duration.ofSeconds(60), 6, 400, 11, Duration.ofSeconds(2), 600);
            return StubRuns.run(ledgers.urls(), plan);
        }
    }

    @Test
    void honestLedgersAreValid() throws InterruptedException {
        RunOutcome outcome = run(Bug.NONE);
        assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertTrue(outcome.history().events().size() > 100, "too little happened");
    }

    @ParameterizedTest
    @CsvSource({
        "FORGETS, changed",
        "LEAVES_OUT, gap",
        "REWRITES, changed",
        "STALE, missing",
        "PROVES_ANOTHER_TREE, unproven"
    })
    void brokenLedgersAreInvalid(Bug bug, String kind) throws InterruptedException {
        RunOutcome outcome = run(bug);
        assertEquals(Validity.INVALID, outcome.verdict().answer());
        assertTrue(
                outcome.verdict().findings().stream()
                        .anyMatch(finding -> finding.kind().equals(kind)),
                () -> outcome.verdict().findings().toString());
    }
}
