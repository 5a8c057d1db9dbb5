package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BystanderCheckerTest {
    private final HistoryBuilder history = new HistoryBuilder();

    private void call(String f, String key, long millis, Type outcome, Json value, String error) {
        history.add(0, Type.INVOKE, f, key, Json.NULL);
        history.skip(Duration.ofMillis(millis));
        history.add(0, outcome, f, key, value, Map.of("api", Json.of("etcd"), "err", Json.of(error)));
    }

    private void get(long millis) {
        call("get", "k", millis, Type.OK, Json.of("right"), "");
    }

    private void during(String period, String node, Runnable calls) {
        history.note(period, "begin", Json.of(node));
        calls.run();
        history.note(period, "end", Json.NULL);
    }

    private Verdict check() {
        return new BystanderChecker().check(history.history(), SearchLimits.standard());
    }

    /** Gives every kind of call a success, and ends the run. */
    private Verdict finish(String events) {
        List.of("livez", "renew").forEach(f -> call(f, "n1", 1, Type.OK, Json.NULL, ""));
        call("watched", "", 0, Type.OK, JsonParser.parse(events), "");
        return check();
    }

    private void expect(String kinds, String events) {
        Verdict verdict = finish(events);
        assertEquals(kinds, verdict.findings().stream().map(Finding::kind).collect(Collectors.joining(" ")));
        assertEquals(kinds.isEmpty() ? Validity.VALID : Validity.INVALID, verdict.answer());
    }

    @ParameterizedTest
    @CsvSource({
        "stop, renew, '', 4000, OK, '', ''",
        "stop, renew, n1, 1, FAIL, 503, failed-call",
        "start, renew, '', 1, INFO, timeout, failed-call",
        "lists, renew, '', 1, FAIL, the lock was lost, lost-lease",
        "catch-up, renew, '', 1000, OK, '', ''",
        "catch-up, renew, '', 1001, OK, '', delayed",
        "stop, livez, n1, 2000, INFO, not connected, ''",
        "stop, livez, n2, 1, INFO, not connected, not-live",
        "forced-collection, livez, n1, 2000, OK, '', ''",
        "forced-collection, livez, n2, 2000, OK, '', not-live",
        "forced-collection, livez, n1, 1, INFO, not connected, not-live",
        "lists, livez, n1, 1000, OK, '', ''",
        "lists, livez, n1, 1001, OK, '', not-live"
    })
    void judgesACallByItsPeriod(
            String period, String f, String key, long millis, Type outcome, String error, String kinds) {
        during(period, "n1", () -> call(f, key, millis, outcome, Json.NULL, error));
        expect(kinds, "[]");
    }

    @Test
    void theRulesOfAPeriodEndWithIt() {
        during("catch-up", "n1", () -> during("stop", "n1", () -> get(1)));
        get(2_000);
        call("livez", "n1", 1, Type.INFO, Json.NULL, "timeout");
        expect("not-live", "[]");
    }

    @ParameterizedTest
    @CsvSource({
        "'[5,7]', ''",
        "'[5,6,7]', ''",
        "[5], missed-event",
        "[7], missed-event",
        "'[5,5,7]', out-of-order",
        "'[7,5]', out-of-order"
    })
    void aWatchDeliversEveryAcknowledgedPutOnceAndInOrder(String events, String kinds) {
        call("put", "a", 1, Type.OK, Json.of(5), "");
        call("put", "b", 1, Type.OK, Json.of(7), "");
        expect(kinds, events);
    }

    @Test
    void aStaleReadIsAViolation() {
        call("put", "a", 1, Type.OK, Json.of(5), "");
        call("get", "a", 1, Type.OK, Json.of("missing"), "");
        expect("missing", "[5]");
    }

    @ParameterizedTest
    @CsvSource({"1, 50, ''", "1, 51, still-slow", "3, 500, still-slow", "12, 500, ''"})
    void theUsualLatencyReturnsAfterANeighbour(int everyNth, long millis, String kinds) {
        during("baseline", "", () -> get(10));
        during("lists", "n1", () -> get(3_000));
        during("settled", "", () -> IntStream.range(0, 12).forEach(call -> get(call % everyNth == 0 ? millis : 10)));
        expect(kinds, "[]");
    }

    @ParameterizedTest
    @CsvSource({"600, ''", "400, not-live"})
    void aPauseOfTheSuiteDoesNotCountAgainstANode(long pauseMillis, String kinds) {
        call("livez", "n1", 1_500, Type.OK, Json.NULL, "");
        history.note("suite-pause", "", Json.of(Duration.ofMillis(pauseMillis).toNanos()));
        expect(kinds, "[]");
    }

    @Test
    void aStarvedNeighbourIsAViolation() {
        during("lists", "n1", () -> history.note("lists", "failure", Json.of("only 0 calls succeeded in time")));
        expect("failed-action", "[]");
    }

    @Test
    void equalFailuresMakeOneFindingThatNamesAllOverlappingActions() {
        during(
                "lists",
                "n1",
                () -> during("start", "n2", () -> {
                    call("renew", "", 3, Type.INFO, Json.NULL, "server stopped");
                    call("renew", "", 9, Type.INFO, Json.NULL, "server stopped");
                }));
        assertEquals(
                List.of("During lists (n1) and start (n2), a renew by the etcd API failed: server stopped"
                        + " (2 times, after up to 9 ms)."),
                finish("[]").findings().stream().map(Finding::sentence).toList());
    }

    @Test
    void anUnfinishedRunProvesNothingAndItsOpenCallsHaveNotFailed() {
        get(1);
        history.add(1, Type.INVOKE, "get", "k", Json.NULL);
        assertEquals(Validity.UNKNOWN, check().answer());
    }
}
