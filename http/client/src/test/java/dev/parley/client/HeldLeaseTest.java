package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class HeldLeaseTest {
    private static final FakeNode.Answer GRANTED = FakeNode.of(200, "{\"id\":\"1\"}");

    private final CountDownLatch renewed = new CountDownLatch(1);

    private FakeNode.Answer renewal() {
        return exchange -> {
            GRANTED.to(exchange);
            renewed.countDown();
        };
    }

    private void assertRenewed(FakeNode node) throws InterruptedException {
        assertTrue(renewed.await(20, TimeUnit.SECONDS));
        assertEquals("POST /v1/leases/1:keepalive", node.requests().get(1));
    }

    @Test
    void aLeaseIsRenewedInTheBackground() throws InterruptedException {
        try (var node = FakeNode.start(GRANTED, renewal());
                var parley = ParleyClient.of(node.url())) {
            parley.lease(Duration.ofSeconds(6));
            assertRenewed(node);
        }
    }

    @Test
    void theLastRenewalWaitsForANodeThatAcceptsIt() throws InterruptedException {
        try (var node = FakeNode.start(GRANTED, FakeNode.problem(503, "no-quorum"), renewal());
                var parley = ParleyClient.of(node.url())) {
            parley.lease(Duration.ofHours(1)).renewOnceMore();
            assertRenewed(node);
        }
    }
}
