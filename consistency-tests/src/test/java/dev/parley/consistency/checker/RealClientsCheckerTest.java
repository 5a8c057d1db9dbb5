package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealClientsCheckerTest {
    private final HistoryBuilder history = new HistoryBuilder();

    private void write(long value, Type outcome) {
        history.add(0, Type.INVOKE, "write", "", Json.of(value));
        history.add(
                0,
                outcome,
                "write",
                "",
                Json.of(value),
                outcome == Type.OK ? Map.of("revision", Json.of(10 * value)) : Map.of());
    }

    private String findings() {
        return new RealClientsChecker()
                .check(history.history(), SearchLimits.standard()).findings().stream()
                        .map(Finding::kind)
                        .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "'[[10,1],[20,2]]', false, ''",
        "'[[10,1],[20,2],[40,4]]', false, ''",
        "'[[10,1]]', true, ''",
        "'[[10,1]]', false, missed-change",
        "'[[20,2]]', true, missed-change",
        "'[[10,2],[20,1]]', false, missed-change",
        "'[[10,1],[10,1],[20,2]]', false, out-of-order",
        "'[[10,1],[20,2],[30,3]]', false, phantom"
    })
    void aWatcherReceivesEachWriteOnceAndInOrder(String changes, boolean ended, String expected) {
        write(1, Type.OK);
        write(2, Type.OK);
        write(3, Type.FAIL);
        write(4, Type.INFO);
        history.add(1, Type.INVOKE, "watched", "", Json.of("cli"));
        history.add(1, Type.OK, "watched", "", JsonParser.parse(changes), Map.of("ended", Json.of(ended)));
        assertEquals(expected, findings());
    }

    @Test
    void slowWritesExcuseALostLock() {
        history.add(1, Type.INVOKE, "hold", "", Json.of("cli"));
        history.add(0, Type.INVOKE, "write", "", Json.of(1));
        history.skip(Duration.ofMillis(200));
        history.add(0, Type.OK, "write", "", Json.of(1));
        history.add(1, Type.OK, "hold", "", Json.of(7), Map.of("ttl_ms", Json.of(10_000)));
        assertEquals("", findings());
    }

    @ParameterizedTest
    @CsvSource({"'[3,3,8,8]', ''", "'[3,8,3,8]', two-holders"})
    void aJobEndsBeforeItsSuccessorStarts(String tokens, String expected) {
        history.addOperation(0, "journal", Json.NULL, Type.OK, JsonParser.parse(tokens));
        assertEquals(expected, findings());
    }

    @ParameterizedTest
    @CsvSource({
        "OK, true, 1, ''",
        "OK, false, 1, gave-up",
        "OK, false, 3, ''",
        "FAIL, false, 1, gave-up no-evidence",
        "FAIL, false, 3, no-evidence"
    })
    void anOutageExcusesAnIncompleteJob(Type outcome, boolean completed, int outageSeconds, String expected) {
        history.add(1, Type.INVOKE, "hold", "", Json.of("java"));
        write(1, Type.OK);
        history.skip(Duration.ofSeconds(outageSeconds));
        write(2, Type.OK);
        history.add(
                1, outcome, "hold", "", Json.of(7), Map.of("completed", Json.of(completed), "ttl_ms", Json.of(10_000)));
        assertEquals(expected, findings());
    }
}
