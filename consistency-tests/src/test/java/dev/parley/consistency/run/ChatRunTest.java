package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.run.StubChat.Bug;
import dev.parley.consistency.workload.ChatWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs of the chat workload against a stub: the honest one must pass, each broken one must be found invalid. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class ChatRunTest {
    /** Short, because a stub has every message at once. */
    private static final Duration QUIET = Duration.ofMillis(20);

    /** A number instead of a time, so that a broken chat shows its mistake on a slow machine as well. */
    private static final int OPERATIONS = 300;

    private static RunOutcome run(Bug bug) throws InterruptedException {
        try (StubChat chat = new StubChat(3, bug)) {
            Duration atMost = Duration.ofMinutes(1);
            Plan plan = new Plan("chat", List.of(), atMost, 6, 2_000, 11, atMost, OPERATIONS);
            return StubRuns.run(chat.urls(), plan, prefix -> new ChatWorkload(prefix, QUIET, Set.of()));
        }
    }

    @Test
    void anHonestChatIsValid() throws InterruptedException {
        RunOutcome outcome = run(Bug.NONE);
        assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                .findings()
                .toString());
        assertTrue(outcome.history().events().size() > OPERATIONS, "too little happened");
    }

    @ParameterizedTest
    @CsvSource({"LOST, lost", "TWICE, twice", "OTHER_ORDER, diverged", "REFUSED_AND_SHOWN, unexpected"})
    void aBrokenChatIsInvalid(Bug bug, String kind) throws InterruptedException {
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
