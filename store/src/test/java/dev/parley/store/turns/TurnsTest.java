package dev.parley.store.turns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TurnsTest {
    private static final Party ANN = Party.ofUser("ann");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AtomicLong now = new AtomicLong();

    /** Has no turn to give and no room to wait, so it denies whatever needs a turn. */
    private final Turns full = new Turns(0, 0, now::get);

    private static Future<?> start(Turns turns, BooleanSupplier gone, Runnable request) {
        return CompletableFuture.runAsync(
                () -> turns.run(() -> ANN, gone, () -> TIMEOUT, request), Thread::startVirtualThread);
    }

    private static TurnDenied denial(Future<?> request) {
        return assertInstanceOf(
                TurnDenied.class,
                assertThrows(ExecutionException.class, request::get).getCause());
    }

    private static boolean steps(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            Turns.step(bytes);
        }
        return true;
    }

    @Test
    void onlyWorkBeyondTheFreeStepsNeedsATurn() throws Exception {
        start(full, () -> false, () -> steps(PacedWork.STEPS_PER_CHECK, 0)).get();
        start(full, () -> false, () -> steps(1, 1 << 20)).get();
        start(full, () -> false, () -> Turns.exempt(() -> steps(100, 1 << 20))).get();
        assertFalse(denial(start(full, () -> false, () -> steps(PacedWork.STEPS_PER_CHECK + 1, 0)))
                .isClientGone());
        assertFalse(denial(start(full, () -> false, () -> steps(2, 1 << 20))).isClientGone());
    }

    @Test
    void aBlockedHolderLosesItsTurnAndNeedsAnotherForItsNextStep() throws Exception {
        Turns turns = new Turns(1, 1 << 20, now::get);
        var holds = new CompletableFuture<Boolean>();
        var client = new CompletableFuture<Boolean>();
        Future<?> stalled = start(turns, () -> true, () -> {
            Turns.take();
            holds.complete(true);
            client.join();
            Turns.step(0);
        });
        holds.get();
        start(turns, () -> false, Turns::take).get();
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        client.complete(true);
        assertTrue(denial(stalled).isClientGone());
    }

    @Test
    void waitingAndRunningWorkEndsWhenItsClientHasGone() {
        for (int count = 0; count <= 1; count++) {
            Turns turns = new Turns(
                    count, 1 << 30, () -> now.addAndGet(Duration.ofMillis(60).toNanos()));
            assertTrue(
                    denial(start(turns, () -> true, () -> steps(100, 1 << 20))).isClientGone());
            assertEquals(0, turns.waiting());
        }
    }

    /** Occupies a turn without a thread, until the clock advances. */
    private static PacedWork occupy(TurnScheduler scheduler) {
        var holder = new PacedWork(scheduler, () -> ANN, () -> false, () -> TIMEOUT);
        holder.isTaking = true;
        scheduler.request(holder, ANN);
        return holder;
    }

    private static Future<?> startWaiting(TurnScheduler scheduler, Consumer<PacedWork> request) {
        int waiting = scheduler.waiting();
        Future<?> done = CompletableFuture.runAsync(
                () -> {
                    var work = new PacedWork(scheduler, () -> ANN, () -> false, () -> Duration.ZERO);
                    request.accept(work);
                    work.release();
                },
                Thread::startVirtualThread);
        while (scheduler.waiting() == waiting && !done.isDone()) {
            Thread.yield();
        }
        return done;
    }

    @Test
    void onlyTheFirstWaitOfARequestWithoutEffectOrResponseTimesOut() throws Exception {
        var scheduler = new TurnScheduler(1, 1 << 20, now::get);
        PacedWork holder = occupy(scheduler);
        List<Future<?>> patient = new ArrayList<>();
        for (Consumer<PacedWork> before : List.<Consumer<PacedWork>>of(
                PacedWork::commit, PacedWork::beginResponse, PacedWork::pause, work -> work.isHalfDone = true)) {
            patient.add(startWaiting(scheduler, before.andThen(PacedWork::take)));
        }
        assertEquals(
                TurnDenied.Reason.TIMED_OUT,
                denial(startWaiting(scheduler, PacedWork::take)).reason());
        assertEquals(patient.size(), scheduler.waiting());
        holder.release();
        for (Future<?> request : patient) {
            request.get();
        }
    }

    @Test
    void streamsBeyondTheBudgetWaitBeforeTheyReadAndAllFinish() throws Exception {
        var scheduler = new TurnScheduler(1, 64 << 20, now::get);
        PacedWork holder = occupy(scheduler);
        var valuesRead = new AtomicLong();
        List<Future<?>> streams = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            streams.add(startWaiting(scheduler, work -> {
                work.pause();
                valuesRead.incrementAndGet();
                work.step(1 << 20);
                work.step(0);
            }));
        }
        assertEquals(4, valuesRead.get());
        holder.release();
        for (Future<?> stream : streams) {
            stream.get();
        }
    }

    @Test
    void aComputationEndsWithTheTimeoutOfItsRequest() {
        var parts = new AtomicLong();
        Future<?> request = start(new Turns(1, 1 << 20, now::get), () -> false, () -> {
            while (parts.get() < 100) {
                Turns.compute(0);
                parts.incrementAndGet();
                now.addAndGet(TIMEOUT.toNanos() / 4);
            }
        });
        assertEquals(TurnDenied.Reason.COMPUTED_TOO_LONG, denial(request).reason());
        assertEquals(5, parts.get());
    }

    @Test
    void aComputationThatHoldsMoreThanWaitingRequestsMayIsRefused() throws Exception {
        Turns turns = new Turns(1, 1 << 20, now::get);
        var hasTurn = new CompletableFuture<Void>();
        Future<?> large = start(turns, () -> false, () -> {
            Turns.compute(0);
            hasTurn.complete(null);
            while (turns.waiting() == 0) {
                Thread.yield();
            }
            now.addAndGet(TIMEOUT.toNanos() / 2);
            Turns.compute(2 << 20);
        });
        hasTurn.get();
        // The other request keeps its turn until the large one has been decided.
        Future<?> other = start(turns, () -> false, () -> {
            Turns.take();
            while (!large.isDone()) {
                Thread.yield();
            }
        });
        assertEquals(TurnDenied.Reason.QUEUE_FULL, denial(large).reason());
        other.get();
    }

    @Test
    void aContinuationTakesTheTurnsOfItsRequest() throws Exception {
        Turns turns = new Turns(1, 0, now::get);
        var continuation = new CompletableFuture<Executor>();
        start(turns, () -> true, () -> continuation.complete(Turns.continuation()))
                .get();
        Thread.startVirtualThread(() -> continuation.join().execute(Turns::take))
                .join();
        assertEquals(ANN, turns.usage().recent().orElseThrow().heaviest());
    }
}
