package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.StubStore.Bug;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is resolved about writes that were never answered must be true, and the absence of a write must prove nothing. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class OutcomeResolverTest {
    /** Works in turns until writes were resolved in this way, because a busy machine makes too few writes in one turn. */
    private static RunOutcome run(StubStore store, String workload, Type wanted) throws InterruptedException {
        Plan plan = new Plan(workload, List.of(), Duration.ofMillis(2500), 6, 400, 11, Duration.ofSeconds(10));
        return StubRuns.runSteps(store.urls(), plan, context -> {
            long end = System.nanoTime() + TestContext.READY_WITHIN.toNanos();
            context.prepare();
            do {
                context.clients().work(() -> false);
                context.readEveryNode(Verdict.valid());
            } while (resolved(context.history(), wanted).isEmpty() && System.nanoTime() - end < 0);
        });
    }

    private static List<HistoryEvent> resolved(History history, Type type) {
        return history.events().stream()
                .filter(event ->
                        event.type() == type && event.fields().get("resolved").equals(Json.of(true)))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"set, OK", "versioned-register, OK", "counter, FAIL", "list-append, OK"})
    void aStoreThatDoesNotAnswerIsValid(String workload, Type resolvable) throws InterruptedException {
        try (StubStore store = new StubStore(3, Bug.LOST_ANSWERS)) {
            RunOutcome outcome = run(store, workload, resolvable);
            assertEquals(Validity.VALID, outcome.verdict().answer(), () -> outcome.verdict()
                    .findings()
                    .toString());
            assertFalse(resolved(outcome.history(), resolvable).isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({"set, OK", "versioned-register, FAIL"})
    void whatIsResolvedIsWhatHappened(String workload, Type rarest) throws InterruptedException {
        try (StubStore store = new StubStore(3, Bug.LOST_ANSWERS)) {
            History history = run(store, workload, rarest).history();
            resolved(history, Type.OK)
                    .forEach(event -> assertTrue(store.tookEffect(name(workload, event)), event::toString));
            resolved(history, Type.FAIL)
                    .forEach(event -> assertFalse(store.tookEffect(name(workload, event)), event::toString));
            assertEquals(workload.equals("set"), resolved(history, Type.FAIL).isEmpty());
        }
    }

    private static String name(String workload, HistoryEvent event) {
        String value = event.value().text();
        return event.key() + (workload.equals("set") ? "/" + value : "") + "=" + value;
    }
}
