package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class HeldLockTest {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final String ACQUIRE = "POST /v1/locks/build";
    private static final String RENEW = "POST /v1/leases/1:keepalive";
    private static final FakeNode.Answer OK = FakeNode.of(200, "{}");
    private static final FakeNode.Answer QUEUED = FakeNode.of(202, "{\"lease\":\"1\"}");

    private static FakeNode.Answer granted(int token) {
        return FakeNode.of(200, "{\"lease\":\"1\",\"token\":" + token + "}");
    }

    private static ParleyClient client(FakeNode node, Duration ttl) {
        return ParleyClient.of(ClientSettings.of(node.url()).withLockTtl(ttl));
    }

    @Test
    void aWaiterRenewsItsPlaceInEachRoundAndReleasesOnlyItsOwnGrant() {
        try (var node = FakeNode.start(QUEUED, OK, QUEUED, OK, granted(7), OK);
                var parley = client(node, Duration.ofHours(1))) {
            HeldLock lock = parley.lock("build", WAIT).orElseThrow();
            assertEquals("build:7", lock.fence());
            assertTrue(lock.isHeld());

            lock.close();
            lock.close();

            assertFalse(lock.isHeld());
            assertEquals(
                    List.of(ACQUIRE, RENEW, ACQUIRE, RENEW, ACQUIRE, RENEW, "DELETE /v1/locks/build/holders/7"),
                    node.requests());
        }
    }

    @Test
    void aRoundEndsLongBeforeThePlaceExpires() {
        List<String> preferences = new CopyOnWriteArrayList<>();
        FakeNode.Answer round = exchange -> {
            preferences.add(exchange.getRequestHeaders().getFirst("Prefer"));
            granted(7).to(exchange);
        };
        try (var node = FakeNode.start(QUEUED, OK, round, OK);
                var parley = client(node, Duration.ofSeconds(36))) {
            assertTrue(parley.lock("build", WAIT).isPresent());
            assertEquals(List.of("respond-async, wait=9"), preferences);
        }
    }

    @Test
    void aWaiterKeepsItsPlaceThroughAnOutage() {
        try (var node = FakeNode.start(QUEUED, OK, FakeNode.problem(503, "no-quorum"), OK, granted(7), OK);
                var parley = client(node, Duration.ofHours(1))) {
            assertEquals(7, parley.lock("build", WAIT).orElseThrow().token());
            assertEquals(List.of(ACQUIRE, RENEW, ACQUIRE, RENEW, ACQUIRE, RENEW), node.requests());
        }
    }

    @Test
    void aGrantThatEndedBeforeItArrivedIsNotHandedToTheProgram() {
        try (var node = FakeNode.start(QUEUED, OK, granted(7), FakeNode.problem(409, "fenced"), granted(9), OK);
                var parley = client(node, Duration.ofHours(1))) {
            assertEquals(9, parley.lock("build", WAIT).orElseThrow().token());
            assertEquals(List.of(ACQUIRE, RENEW, ACQUIRE, RENEW, ACQUIRE), node.requests());
        }
    }

    @Test
    void aGrantThatWasSlowToArriveIsRenewedFirst() {
        FakeNode.Answer slow = exchange -> {
            CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(400, TimeUnit.MILLISECONDS))
                    .join();
            granted(7).to(exchange);
        };
        try (var node = FakeNode.start(slow, FakeNode.problem(409, "fenced"));
                var parley = client(node, Duration.ofSeconds(3))) {
            assertEquals(Optional.empty(), parley.lock("build", Duration.ZERO));
        }
    }

    @Test
    void anEndlessWaitOutlastsAnOutageThatHasBegunBeforeIt() {
        var attempts = new AtomicInteger();
        FakeNode.Answer outage = exchange ->
                (attempts.incrementAndGet() < 8 ? FakeNode.problem(503, "no-quorum") : granted(7)).to(exchange);
        try (var node = FakeNode.start(outage);
                var parley = ParleyClient.of(ClientSettings.of(node.url()).withTimeout(Duration.ofSeconds(1)))) {
            assertEquals(
                    7,
                    parley.locks()
                            .exclusive("build", ChronoUnit.FOREVER.getDuration())
                            .token());
        }
    }

    @Test
    void theProgramOfAProcessSendsItsFenceForItsOwnNameAndFailsOnceItHasEnded() {
        List<String> fences = new CopyOnWriteArrayList<>();
        FakeNode.Answer fenced = exchange -> {
            String fence = exchange.getRequestHeaders().getFirst("Parley-Fence");
            fences.add(String.valueOf(fence));
            FakeNode.problem(409, fence == null ? "lock-held" : "fenced").to(exchange);
        };
        try (var node = FakeNode.start(fenced)) {
            var settings = SettingsValues.of(node.url());
            var nodes = new Nodes(
                    settings,
                    new HttpClientTransport(settings),
                    Map.of("PARLEY_PROCESS", "build", "PARLEY_TOKEN", "4"));
            try (var parley = new ParleyClient(nodes, new NodeCalendar(), WAIT)) {
                assertEquals(Optional.empty(), parley.lock("other", Duration.ZERO));
                assertEquals(
                        "fenced",
                        assertThrows(ParleyException.class, () -> parley.lock("build", WAIT))
                                .type());
                assertEquals(List.of("null", "process/build:4"), fences);
            }
        }
    }

    @Test
    void aNodeThatTakesOnlyPlainNamesIsCalledTooOld() {
        String problem = "{\"type\":\"malformed-path\",\"detail\":\"A name must be 1 to 128 letters, digits, dots.\"}";
        try (var node = FakeNode.start(FakeNode.of(400, problem));
                var parley = client(node, WAIT)) {
            var refusal = assertThrows(ParleyException.class, () -> parley.lock("orders/7", WAIT));
            assertTrue(refusal.toString().contains("too old"), refusal::toString);
        }
    }

    @Test
    void aRefusedWaiterGivesUpItsPlace() {
        try (var node = FakeNode.start(QUEUED, OK, FakeNode.problem(403, "forbidden"), OK);
                var parley = client(node, Duration.ofHours(1))) {
            assertThrows(ParleyException.class, () -> parley.lock("build", WAIT));
            assertEquals(List.of(ACQUIRE, RENEW, ACQUIRE, "DELETE /v1/leases/1"), node.requests());
        }
    }

    @Test
    void oneRefusedRenewalEndsTheHold() throws Exception {
        try (var node = FakeNode.start(granted(7), OK, FakeNode.problem(409, "fenced"), OK);
                var parley = client(node, Duration.ofSeconds(12))) {
            HeldLock lock = parley.lock("build", WAIT).orElseThrow();
            lock.lost().toCompletableFuture().get(30, TimeUnit.SECONDS);
            assertFalse(lock.isHeld());
        }
    }
}
