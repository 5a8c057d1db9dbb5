package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CanaryCheckerTest {
    @ParameterizedTest
    @CsvSource({
        "fails-late, stopped, true, ''",
        "fails-late, finished, true, stale-report",
        "fails-late, finished, false, ''",
        "fails-late, running, true, not-taken-back",
        "vanishes, paused, true, ''",
        "vanishes, finished, true, stale-report",
        "outsider-applies, paused, true, ''",
        "outsider-applies, finished, true, outsider-counted",
        "outsider-rejects, finished, true, ''",
        "outsider-rejects, stopped, true, outsider-counted"
    })
    void onlyFreshReportsFromInsideTheStageDecide(String script, String state, boolean played, String expected) {
        HistoryBuilder history = new HistoryBuilder();
        history.add(0, Type.INVOKE, "trial", "orders", Json.of(script));
        history.add(0, Type.OK, "trial", "orders", Json.of(state), Map.of("played", Json.of(played)));
        history.addOperation(0, "history", Json.NULL, Type.OK, Json.array());
        Verdict verdict = new RolloutChecker().check(history.history(), SearchLimits.standard());
        assertEquals(expected, verdict.findings().stream().map(Finding::kind).collect(Collectors.joining(" ")));
    }
}
