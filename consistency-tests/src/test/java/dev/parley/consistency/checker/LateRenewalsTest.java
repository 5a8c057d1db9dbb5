package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lease has a TTL of 1 ms, and was requested at time 0. */
class LateRenewalsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    'renewed':[1000000],'read':1999999,'has_key':true                 | VALID   |
                    'renewed':[1000000],'read':1999999,'has_key':false,'gone':1999999 | INVALID | ignored-renewal
                    'renewed':[1000000],'read':2000000,'has_key':false,'gone':2000000 | UNKNOWN | no-evidence
                    'renewed':[1000000]                                               | UNKNOWN | no-evidence
                    'renewed':[]                                                      | UNKNOWN | no-evidence
                    'renewed':[],'gone':1000000,'read':1000001,'has_key':false        | VALID   |
                    'renewed':[],'gone':1000000,'read':1000001,'has_key':true         | INVALID | revived-lease
                    'renewed':[],'gone':999999                                        | INVALID | early
                    """)
    void onlyAResponseWithinTheTtlRefutesALease(String facts, Validity expected, String kind) {
        Json leases = JsonParser.parse(("[{'id':'7','ttl_ms':1,'requested':0," + facts + "}]").replace('\'', '"'));
        for (Type outcome : List.of(Type.OK, Type.FAIL)) {
            var builder = new HistoryBuilder();
            builder.add(0, Type.INVOKE, "renew-late", "k", Json.NULL);
            builder.add(0, outcome, "renew-late", "k", Json.NULL, Map.of("leases", leases));
            History history = builder.history();

            Verdict verdict = Evidence.require(
                    "leases", history, Checkers.named("leases").orElseThrow().check(history, SearchLimits.standard()));

            assertEquals(expected, verdict.answer());
            assertEquals(
                    kind == null ? List.of() : List.of(kind),
                    verdict.findings().stream().map(Finding::kind).toList());
        }
    }
}
