package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ConfigBinding;
import dev.parley.client.InMemoryParley;
import dev.parley.client.LiveValue;
import dev.parley.client.ParleyClient;
import dev.parley.client.Registration;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class InMemoryParleyTest extends ClientCallsContract {
    private final InMemoryParley cluster = new InMemoryParley();

    InMemoryParleyTest() {
        cluster.declarePlugInKinds();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Override
    public ParleyClient client() {
        return cluster.client();
    }

    @Override
    public void expireLeases() {
        cluster.expireLeases();
    }

    @Test
    void configuringReturnsWhenTheBindingsHaveDecided() {
        cluster.configure("orders", Map.of("db/max-size", 0, "db.timeout", YEAR));
        client().app("orders").bind("db/", Pool.class).close();
        ConfigBinding<Pool> pool = client().app("orders", "prod").bind("db/", Pool.class);
        for (int size = 1; size <= 20; size++) {
            cluster.configure("orders", Map.of("db/max-size", size));
            assertEquals(size, pool.get().maxSize());
            var rejection = assertThrows(
                    IllegalArgumentException.class, () -> cluster.configure("orders", Map.of("db/max-size", "thirty")));
            assertTrue(String.valueOf(rejection.getMessage()).contains("maxSize"), rejection::getMessage);
            assertEquals(size, pool.get().maxSize());
        }
    }

    @Test
    void periodsFollowTheClustersClockEvenIfItJumpsBack() throws Exception {
        Instant noon = Instant.parse("2001-02-03T12:00:00Z");
        Duration hour = Duration.ofHours(1);
        BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();
        try (var past = new InMemoryParley(Clock.fixed(noon.plusSeconds(70), ZoneOffset.UTC))) {
            assertTrue(past.client().runOnce("report", hour, () -> {}));
            past.advance(hour.negated());
            assertFalse(past.client().runOnce("report", hour, () -> {}));
            past.client().oncePer("report", hour, (start, term) -> runs.add(start));
            past.advance(hour.multipliedBy(4));

            assertEquals(noon.plus(hour.multipliedBy(3)), next(runs));
        }
    }

    @Test
    void aScheduledJobRunsOnceEachTimeThatItIsMadeDue() {
        Instant noon = Instant.parse("2001-02-03T12:00:00Z");
        List<Instant> runs = new CopyOnWriteArrayList<>();
        try (var fixed = new InMemoryParley(Clock.fixed(noon, ZoneOffset.UTC))) {
            for (int instance = 0; instance < 2; instance++) {
                fixed.client().onSchedule("report", "0 2 * * *", ZoneOffset.UTC, (due, term) -> {
                    runs.add(due);
                    if (runs.size() == 2) {
                        throw new IllegalStateException("the disk is full");
                    }
                });
            }
            assertThrows(IllegalArgumentException.class, () -> fixed.makeDue("reprot"));
            assertTrue(fixed.makeDue("report"));
            assertFalse(fixed.makeDue("report"));
            fixed.advance(YEAR);
            assertTrue(fixed.makeDue("report"));

            assertEquals(
                    List.of(
                            noon.plusSeconds(1),
                            noon.plusSeconds(2),
                            noon.plusSeconds(2).plus(YEAR)),
                    runs);
        }
    }

    @Test
    void aStopCallbackThatHangsKeepsTheTermForOneTtlAndItsInstanceFromCampaigning() throws Exception {
        var unblocked = new Semaphore(0);
        var starts = new Semaphore(0);
        client().singleton("indexer", term -> {
            term.onStop(unblocked::acquireUninterruptibly);
            starts.release();
            throw new IllegalStateException("the index is locked");
        });
        starts.acquire();
        Registration successor = client().singleton("indexer", this::serve);

        next(terms);
        successor.close();
        assertFalse(starts.tryAcquire(3, TimeUnit.SECONDS));
        unblocked.release(100);
        assertTrue(starts.tryAcquire(1, TimeUnit.MINUTES));
    }

    @Test
    void aJobResignsAfterAFailedRun() throws Exception {
        client().oncePer("report", Duration.ofSeconds(1), (start, term) -> {
            terms.add(term);
            throw new IllegalStateException("the disk is full");
        });

        long failedTerm = next(terms).token();
        assertTrue(next(terms).token() > failedTerm, "the next run needs a new term");
    }

    @Test
    void aServiceStartsDuringAnOutage() throws Exception {
        ParleyClient parley = client();
        LiveValue<List<String>> orders = parley.instances("orders");
        cluster.setAvailable(false);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> parley.register("orders", "a:1"));
            threads.execute(() -> parley.singleton("indexer", this::serve));
            assertRefused("", () -> parley.config().setClusterWide("flag", true));
        }
        assertTrue(terms.isEmpty());
        cluster.setAvailable(true);

        next(terms);
        awaitValue(List.of("a:1"), orders::get);
    }

    @Test
    void aListenerThatFailsGetsTheListAgain() {
        var calls = new AtomicInteger();
        client().instances("orders", list -> assertNotEquals(2, calls.incrementAndGet()));
        client().register("orders", "a:1");

        awaitValue(3, calls::get);
    }

    @Test
    void aTaskCanCloseItsOwnClient() throws Exception {
        ParleyClient parley = client();
        parley.singleton("migration", term -> {
            parley.close();
            terms.add(term);
        });

        assertFalse(next(terms).isHeld());
        assertEquals(Optional.empty(), client().leader("migration"));
    }

    @Test
    void aTaskThatClosesItselfAndGoesOnLosesItsTerm() throws Exception {
        var task = new CompletableFuture<Registration>();
        var testEnded = new Semaphore(0);
        task.complete(client().singleton("indexer", term -> {
            task.join().close();
            testEnded.acquireUninterruptibly();
        }));
        client().singleton("indexer", this::serve);

        next(terms);
        testEnded.release();
    }

    @Test
    void anyKindIsAcceptedUntilThePlugInsAreDeclared() {
        try (var undeclared = new InMemoryParley()) {
            assertEquals(
                    "pending",
                    undeclared
                            .client()
                            .processes()
                            .registerSingleton("mail", "mailer", Map.of())
                            .state());
        }
    }

    @Test
    void aDeclaredKindIsAccepted() {
        cluster.declarePlugInKinds("mailer");

        assertEquals(
                "pending",
                client().processes()
                        .registerSingleton("mail", "mailer", Map.of())
                        .state());
    }

    @Test
    void malformedArgumentsAreRefusedAtOnce() {
        ParleyClient parley = client();
        assertThrows(IllegalArgumentException.class, () -> parley.singleton("", this::serve));
        assertThrows(IllegalArgumentException.class, () -> cluster.advance(FOREVER));
        assertThrows(IllegalArgumentException.class, () -> parley.instances(""));
        assertThrows(IllegalArgumentException.class, () -> parley.config().setClusterWide("orders/prod/", 1));
        assertThrows(IllegalArgumentException.class, () -> parley.register("orders", " "));
        for (Duration period : List.of(Duration.ZERO, Duration.ofMillis(1_500), YEAR.plusDays(1), FOREVER)) {
            assertThrows(IllegalArgumentException.class, () -> parley.oncePer("report", period, () -> {}));
        }
    }
}
