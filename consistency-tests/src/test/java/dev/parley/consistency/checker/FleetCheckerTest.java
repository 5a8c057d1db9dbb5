package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetCheckerTest {
    /** What an instance did with the new value. */
    private static final Map<String, String> FACTS = Map.of(
            "idle", "'longest_gap_ms':1000",
            "away", "'longest_gap_ms':10000",
            "bystander", "'longest_gap_ms':1000,'bystander':true",
            "canary", "'longest_gap_ms':1000,'as_canary':true,'started_ms':1000,'healthy_ms':2000",
            "fails", "'longest_gap_ms':1000,'as_canary':true,'started_ms':1000,'rejected_ms':2000",
            "cut-off", "'longest_gap_ms':12000,'as_canary':true,'started_ms':1000",
            "next-stage", "'longest_gap_ms':1000,'as_canary':true,'started_ms':4000,'healthy_ms':5000",
            "follows", "'longest_gap_ms':1000,'as_stable':true,'started_ms':6000");

    @ParameterizedTest
    @CsvSource({
        "finished, '',      canary follows,     canary next-stage, ''",
        "stopped,  billing, canary idle,        fails idle,        ''",
        "paused,   billing, bystander idle,     idle idle,         ''",
        "finished, '',      bystander,          canary,            ''",
        "finished, billing, canary follows,     away away,         ''",
        "stopped,  billing, canary idle,        cut-off fails,     ''",
        "finished, billing, canary follows,     follows follows,   bad-value-stable",
        "finished, billing, canary follows,     fails away,        bad-value-stable",
        "running,  billing, canary follows,     idle idle,         bad-value-stable",
        "finished, orders,  bystander follows,  canary follows,    bad-value-stable",
        "finished, '',      bystander follows,  canary follows,    untried-target",
        "finished, '',      canary follows,     idle away,         untried-target",
        "stopped,  '',      bystander canary,   canary idle,       bystander-counted",
        "stopped,  billing, canary idle,        fails fails,       all-at-once",
        "finished, '',      canary next-stage,  next-stage next-stage, all-at-once"
    })
    void everyTargetNeedsItsOwnCanary(String state, String badFor, String orders, String billing, String expected) {
        String fleets = "[{'name':'f','state':'%s','bad_for':%s,'instances':[%s,%s]}]"
                .formatted(
                        state,
                        badFor.isEmpty() ? "null" : "'" + badFor + "'",
                        instances("orders", orders),
                        instances("billing", billing));
        HistoryBuilder history = new HistoryBuilder();
        history.addOperation(0, "fleets", Json.NULL, Type.OK, JsonParser.parse(fleets.replace('\'', '"')));
        history.addOperation(0, "history", Json.NULL, Type.OK, Json.array());

        Verdict verdict = new RolloutChecker().check(history.history(), SearchLimits.standard());

        assertEquals(expected, verdict.findings().stream().map(Finding::kind).collect(Collectors.joining(" ")));
    }

    private static String instances(String target, String kinds) {
        return Arrays.stream(kinds.split(" "))
                .map(kind -> "{'target':'" + target + "'," + FACTS.get(kind) + "}")
                .collect(Collectors.joining(","));
    }
}
