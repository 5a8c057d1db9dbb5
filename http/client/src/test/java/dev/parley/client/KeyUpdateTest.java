package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.client.ParleyException.Outcome;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class KeyUpdateTest {
    private final AtomicInteger calls = new AtomicInteger();

    private ParleyException failureIfWritesGet(FakeNode.Answer answer) {
        try (var node = FakeNode.start(exchange -> (exchange.getRequestMethod().equals("GET")
                                ? FakeNode.problem(404, "no-such-key")
                                : answer)
                        .to(exchange));
                var parley = ParleyClient.of(ClientSettings.of(node.url()).withTimeout(Duration.ofSeconds(2)))) {
            return assertThrows(ParleyException.class, () -> parley.keys()
                    .update("k", _ -> Value.of("v" + calls.incrementAndGet())));
        }
    }

    @Test
    void endlessConflictsEndWithTheTimeout() {
        ParleyException failure = failureIfWritesGet(FakeNode.problem(412, "precondition-failed"));

        assertEquals("precondition-failed", failure.type());
        assertEquals(Outcome.NOT_APPLIED, failure.outcome());
    }

    @Test
    void anUnknownOutcomeDoesNotStartAgain() {
        assertEquals(Outcome.UNKNOWN, failureIfWritesGet(FakeNode.broken()).outcome());
        assertEquals(1, calls.get());
    }
}
