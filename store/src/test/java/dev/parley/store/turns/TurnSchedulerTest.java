package dev.parley.store.turns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.turns.PacedWork.State;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TurnSchedulerTest {
    private static final int WAITERS_MAX = 50;
    private static final Party GREEDY = Party.ofUser("greedy");
    private static final Party MODEST = Party.ofUser("modest");

    private final AtomicLong now = new AtomicLong();
    private final TurnScheduler scheduler = new TurnScheduler(1, WAITERS_MAX * PacedWork.BASE_BYTES, now::get);
    private final List<PacedWork> all = new ArrayList<>();

    @AfterEach
    void finish() {
        all.forEach(PacedWork::release);
    }

    private PacedWork create(Party party) {
        PacedWork work = new PacedWork(scheduler, () -> party, () -> false, () -> Turns.NO_TIMEOUT);
        work.isTaking = true; // so the state of the test's thread does not matter
        all.add(work);
        return work;
    }

    private PacedWork arrive(Party party) {
        PacedWork work = create(party);
        scheduler.request(work, party);
        return work;
    }

    private List<PacedWork> in(State state) {
        return all.stream().filter(work -> work.state == state).toList();
    }

    private void workFor(long nanos) {
        PacedWork holder = in(State.HOLDING).getFirst();
        now.addAndGet(nanos);
        scheduler.request(holder, holder.identify());
    }

    private void await(PacedWork work, State state) throws InterruptedException {
        while (work.state != state) {
            Thread.sleep(1);
        }
    }

    @Test
    void anotherCallerWaitsForOneSliceHoweverLongTheQueueIs() {
        IntStream.range(0, 40).forEach(i -> arrive(GREEDY));
        PacedWork modest = arrive(MODEST);
        workFor(TurnScheduler.SLICE_NANOS - 1);
        assertEquals(State.WAITING, modest.state);
        workFor(1);
        assertEquals(List.of(modest), in(State.HOLDING));
        modest.release();
        assertEquals(List.of(all.getFirst()), in(State.HOLDING), "the preempted request continues");
    }

    @Test
    void aCallersOwnRequestsAlternateMoreSlowly() {
        arrive(GREEDY);
        PacedWork second = arrive(GREEDY);
        workFor(TurnScheduler.OWN_SLICE_NANOS - 1);
        assertEquals(State.WAITING, second.state);
        workFor(1);
        assertEquals(State.HOLDING, second.state);
    }

    @Test
    void onlyAFewResponsesAreHalfBuiltAtOnce() {
        IntStream.rangeClosed(1, 48).forEach(port -> arrive(Party.ofConnection("10.0.0.1", port)));
        int[] slices = new int[all.size()];
        while (!in(State.HOLDING).isEmpty()) {
            PacedWork holder = in(State.HOLDING).getFirst();
            if (++slices[all.indexOf(holder)] == 16) {
                holder.release();
            } else {
                workFor(TurnScheduler.SLICE_NANOS);
            }
            assertTrue(IntStream.of(slices).filter(done -> done % 16 != 0).count() <= 5);
        }
        assertEquals(48 * 16, IntStream.of(slices).sum());
    }

    @Test
    void aFullQueueRefusesTheHeaviestAddressAlthoughEachOfItsConnectionsIsLight() {
        IntStream.rangeClosed(0, WAITERS_MAX).forEach(i -> arrive(Party.ofConnection("10.0.0.1", 1 + i)));
        PacedWork newest = all.getLast();
        assertEquals(List.of(), in(State.REFUSED));
        arrive(MODEST);
        assertEquals(List.of(newest), in(State.REFUSED));
        assertEquals(1, scheduler.usage().refusals());
    }

    @Test
    void aRequestThatHasHadAnEffectIsNeverRefused() {
        IntStream.rangeClosed(0, WAITERS_MAX).forEach(i -> arrive(GREEDY));
        PacedWork committed = create(GREEDY);
        committed.commit();
        scheduler.request(committed, GREEDY);
        assertEquals(State.WAITING, committed.state);
        assertEquals(State.REFUSED, arrive(GREEDY).state);
    }

    private PacedWork arriveAsStream(Party party) {
        PacedWork work = create(party);
        work.continueStream();
        scheduler.request(work, party);
        return work;
    }

    private long halfDone() {
        return all.stream().filter(work -> work.isHalfDone).count();
    }

    @Test
    void aRequestWaitsForOneSliceBehindThousandsOfStreams() {
        IntStream.rangeClosed(1, 3_000).forEach(port -> arriveAsStream(Party.ofConnection("10.0.0.1", port)));
        IntStream.range(0, 100).forEach(i -> workFor(TurnScheduler.SLICE_NANOS));
        List<PacedWork> interrupted = in(State.HOLDING);
        PacedWork check = arrive(Party.ofConnection("10.0.0.1", 5_000));
        workFor(TurnScheduler.SLICE_NANOS);
        assertEquals(State.HOLDING, check.state);
        workFor(2 * TurnScheduler.SLICE_NANOS);
        assertEquals(interrupted, in(State.HOLDING), "the streams get as much time, and continue where they were");
    }

    @Test
    void howeverLongStreamsTakeOnlyAFewAreHalfDone() {
        var random = new Random(1);
        IntStream.range(0, 500).forEach(i -> arriveAsStream(Party.ofUser("user" + random.nextInt(200))));
        while (!all.isEmpty()) {
            if (random.nextInt(10) == 0) {
                PacedWork finished = in(State.HOLDING).getFirst();
                all.remove(finished);
                finished.release();
            } else {
                workFor(Duration.ofMillis(random.nextInt(400)).toNanos());
            }
            assertTrue(halfDone() <= TurnLane.PLACES + 1);
        }
    }

    @Test
    void oneAddressLeavesPlacesToOtherCallers() {
        long slice = Duration.ofMillis(100).toNanos();
        IntStream.rangeClosed(1, 100).forEach(port -> arriveAsStream(Party.ofConnection("10.0.0.1", port)));
        IntStream.range(0, 200).forEach(i -> workFor(slice));
        assertEquals(TurnLane.PLACES / 2, halfDone());
        PacedWork modest = arriveAsStream(MODEST);
        IntStream.range(0, TurnLane.PLACES).forEach(i -> workFor(slice));
        assertTrue(modest.isHalfDone);
    }

    @Test
    void aCrowdedLaneFirstServesTheStreamsThatHoldMemory() {
        PacedWork holder = arriveAsStream(MODEST);
        arriveAsStream(MODEST);
        PacedWork loaded = create(GREEDY);
        loaded.continueStream();
        loaded.step(1 << 20);
        arriveAsStream(GREEDY);
        scheduler.request(loaded, GREEDY);
        holder.release();
        assertEquals(List.of(loaded), in(State.HOLDING));
    }

    private record Memtable(long heapBytes) implements Turns.Retained {}

    @Test
    void theOldestReadIsRefusedWhenTooManyMemtablesAreKeptAlive() throws InterruptedException {
        arrive(GREEDY);
        List<Memtable> memtables = IntStream.range(0, 4)
                .mapToObj(i -> new Memtable(WAITERS_MAX * PacedWork.BASE_BYTES))
                .toList();
        for (int i : List.of(0, 1, 1, 2, 3, 3)) {
            PacedWork read = create(GREEDY);
            read.retain(memtables.get(i));
            scheduler.request(read, GREEDY);
        }
        await(all.get(1), State.REFUSED);
        assertEquals(5, scheduler.waiting());
        Reference.reachabilityFence(memtables);
    }

    @Test
    void aHolderThatFindsNoCarrierLosesItsTurn() throws InterruptedException {
        PacedWork first = arrive(GREEDY);
        PacedWork second = arrive(MODEST);
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        await(second, State.HOLDING);
        assertFalse(in(State.HOLDING).contains(first));
    }

    @Test
    void theUsageNamesTheHeaviestCallerForAMinuteAtMost() {
        arrive(GREEDY);
        arrive(MODEST);
        workFor(Duration.ofMillis(30).toNanos());
        workFor(Duration.ofMillis(1).toNanos());
        finish();
        assertEquals(
                Optional.of(new TurnUsage.Recent(
                        Duration.ofMillis(31), 0, Duration.ofMillis(31), GREEDY, Duration.ofMillis(30))),
                scheduler.usage().recent());
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertEquals(Optional.empty(), scheduler.usage().recent());
    }
}
