package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The log's storage refuses entries because of a hard quota. */
final class EnsembleQuotaTest {
    private static final Result REFUSED = new Result.NotApplied(Refusal.ENSEMBLE_QUOTA);
    private static final String LARGE = "x".repeat(50_000);

    private final HandDriven node = HandDriven.start();

    @Test
    void aRefusedWriteIsNeverAppliedAndHoldsNothingUp() {
        node.client.quotaLeaves(10_000);
        var large = node.submit(HandDriven.put("large", LARGE), HandDriven.PATIENCE);
        node.until(large::isKept);
        assertEquals(REFUSED, large.get());
        node.run(Duration.ofMillis(100));
        assertFalse(node.core.status().accepting());
        assertEquals(
                REFUSED,
                node.submit(HandDriven.put("early", "1"), HandDriven.PATIENCE).get());

        node.client.reconnect();
        node.run(Duration.ofMillis(100));
        var small = node.submit(HandDriven.put("small", "1"), HandDriven.PATIENCE);
        node.until(small::isKept);
        assertInstanceOf(Result.Decided.class, small.get());
        assertEquals(Optional.empty(), node.value("large"));
    }

    @Test
    void aWriteWithAnEarlierCopyThatMayBeStoredIsNotCalledRefused() {
        node.weather.delay = Duration.ofMillis(50);
        node.client.quotaLeaves(10_000);
        var large = node.submit(HandDriven.put("large", LARGE), Duration.ofSeconds(5));
        node.client.disconnect();
        node.client.reconnect();
        node.until(large::isKept);
        assertFalse(large.get() instanceof Result.NotApplied, large.get()::toString);
    }
}
