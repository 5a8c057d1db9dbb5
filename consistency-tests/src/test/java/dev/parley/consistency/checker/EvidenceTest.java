package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class EvidenceTest {
    private final HistoryBuilder builder = new HistoryBuilder();

    private Verdict check(String model) {
        History history = builder.history();
        return Evidence.require(
                model, history, Checkers.named(model).orElseThrow().check(history, SearchLimits.standard()));
    }

    @Test
    void aHistoryInWhichEverythingFailedProvesNothing() {
        builder.addOperation(0, "generate", Json.NULL, Type.FAIL, Json.NULL);

        assertEquals(Validity.UNKNOWN, check("unique-ids").answer());
    }

    @Test
    void aRegisterNeedsARead() {
        builder.addOperation(0, "write", Json.of(1), Type.OK, Json.of(1));
        assertEquals(Validity.UNKNOWN, check("register").answer());

        builder.addOperation(0, "read", Json.NULL, Type.OK, Json.of(1));
        assertEquals(Validity.VALID, check("register").answer());
    }

    @Test
    void aBankNeedsARead() {
        Json transfer = JsonParser.parse("{\"from\":0,\"to\":1,\"amount\":1}");
        builder.addOperation(0, "transfer", transfer, Type.OK, transfer);

        assertEquals(Validity.UNKNOWN, check("bank").answer());
    }

    @Test
    void aFailoverThatTheClientGaveUpOnIsNotJudged() {
        failover("{\"happened\":false,\"healthy_ms\":29999}");
        assertEquals(Validity.VALID, check("singletons").answer());
        assertEquals(Map.of("no-failover", Json.of(0)), check("singletons").applications());

        failover("{\"happened\":false,\"healthy_ms\":30000}");
        assertEquals(Validity.INVALID, check("singletons").answer());
        assertEquals(Map.of("no-failover", Json.of(1)), check("singletons").applications());
    }

    private void failover(String wait) {
        builder.addOperation(0, "failover", Json.of("n1"), Type.OK, JsonParser.parse(wait));
    }
}
