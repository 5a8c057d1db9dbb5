package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.StubStore.Bug;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is resolved about writes that were never answered must be true, and the absence of a write must prove nothing. */
@Execution(ExecutionMode.CONCURRENT)
class OutcomeResolverTest {
    /** Among so many, writes of every fate occur. A busy machine takes longer for them than the plan has. */
    private static final int ACKNOWLEDGED_MIN = 600;

    private static RunOutcome run(StubStore store, String workload) throws InterruptedException {
        Plan plan = new Plan(workload, List.of(), Duration.ofMillis(2500), 6, 400, 11, Duration.ofSeconds(2));
        return StubRuns.run(store.urls(), plan, ACKNOWLEDGED_MIN);
    }

    private static List<HistoryEvent> resolved(RunOutcome outcome, Type type) {
        return outcome.history().events().stream()
                .filter(event ->
                        event.type() == type && event.fields().get("resolved").equals(Json.of(true)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "versioned-register", "counter", "list-append"})
    void aStoreThatDoesNotAnswerIsValid(String workload) throws InterruptedException {
        try (StubStore store = new StubStore(3, Bug.LOST_ANSWERS)) {
            RunOutcome outcome = run(store, workload);
            assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                    .findings()
                    .toString());
            assertTrue(!resolved(outcome, workload.equals("counter") ? Type.FAIL : Type.OK)
                    .isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "versioned-register"})
    void whatIsResolvedIsWhatHappened(String workload) throws InterruptedException {
        try (StubStore store = new StubStore(3, Bug.LOST_ANSWERS)) {
            RunOutcome outcome = run(store, workload);
            resolved(outcome, Type.OK)
                    .forEach(event -> assertTrue(store.tookEffect(name(workload, event)), event::toString));
            resolved(outcome, Type.FAIL)
                    .forEach(event -> assertFalse(store.tookEffect(name(workload, event)), event::toString));
            assertEquals(workload.equals("set"), resolved(outcome, Type.FAIL).isEmpty());
        }
    }

    private static String name(String workload, HistoryEvent event) {
        String value = event.value().text();
        return event.key() + (workload.equals("set") ? "/" + value : "") + "=" + value;
    }
}
