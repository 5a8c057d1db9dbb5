package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerCheckerTest {

    private static List<String> violations(String f, String output) {
        HistoryBuilder history = new HistoryBuilder();
        // Every node is asked, so the same records appear several times.
        for (int node = 0; node < 3; node++) {
            history.addOperation(node, f, Json.NULL, HistoryEvent.Type.OK, JsonParser.parse(output.replace("'", "\"")));
        }
        Verdict verdict = new WorkerChecker().check(history.history(), SearchLimits.standard());
        assertEquals(verdict.findings().isEmpty() ? Validity.VALID : Validity.INVALID, verdict.answer());
        return verdict.findings().stream().map(Finding::kind).distinct().toList();
    }

    private static List<String> whileRunning(String members) {
        return violations("beats", "{'running':true," + members + "}");
    }

    @Test
    void aSuccessorWithAHigherTokenIsValid() {
        assertEquals(List.of(), whileRunning("'deeds':[[6,5,'w1'],[9,8,'w2']],'jobs':[{'worker':'w2','token':8}]"));
    }

    @Test
    void aSuccessorMustNotGetTheSameToken() {
        assertEquals(List.of("token-twice"), whileRunning("'deeds':[[6,5,'w1'],[9,5,'w2']]"));
    }

    @Test
    void aReplacedWorkerMustNotWriteEvenBeforeItsSuccessorDoes() {
        assertEquals(List.of("two-instances"), whileRunning("'deeds':[[9,5,'w1'],[10,8,'w2']]"));
    }

    @Test
    void exactlyOneJobMustRemain() {
        assertEquals(
                List.of("two-workers"), whileRunning("'jobs':[{'worker':'w1','token':5},{'worker':'w2','token':8}]"));
        assertEquals(List.of("not-running"), violations("beats", "{'running':false,'jobs':[]}"));
    }

    @ParameterizedTest
    @CsvSource({"skip, 2, 1, true", "skip, 1, 1, false", "skip, 1, 2, false", "retry, 1, 2, true", "retry, 1, 1, false"
    })
    void aTickRunsAgainOnlyAsAnotherAttemptOfARetry(String unfinished, int tick, int attempt, boolean valid) {
        String ticks = "'unfinished':'%s','ticks':[{'tick':1,'attempt':1},{'tick':%d,'attempt':%d}]"
                .formatted(unfinished, tick, attempt);
        assertEquals(valid ? List.of() : List.of("tick-twice"), whileRunning(ticks));
    }

    @Test
    void aNodeMayBeKilledButMustNotHalt() {
        assertEquals(List.of(), violations("exits", "{'n1':[137,0],'n2':[]}"));
        assertEquals(List.of("halted"), violations("exits", "{'n1':[],'n2':[70,137]}"));
    }
}
