package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReportedGapsTest {

    @ParameterizedTest
    @CsvSource({"true, false, VALID", "true, true, INVALID", "false, false, INVALID"})
    void aGapExcusesAMissedMessageOnlyIfMessagesWereDropped(boolean gap, boolean whole, Validity expected) {
        String result = "{\"gap\":%s,\"whole\":%s,\"listed\":[\"1\",\"2\"],\"messages\":[\"2\"]}".formatted(gap, whole);
        var builder = new HistoryBuilder();
        builder.addOperation(0, "drain", Json.of(0), Type.OK, JsonParser.parse(result));

        Verdict verdict = new ResumedReadersChecker().check(builder.history(), SearchLimits.standard());

        assertEquals(expected, verdict.answer());
    }
}
