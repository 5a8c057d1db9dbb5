package dev.parley.store.turns;

import dev.parley.store.turns.PacedWork.State;
import dev.parley.store.turns.TurnLane.Kind;
import dev.parley.store.turns.TurnLane.Waiter;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Hands out turns. Each kind of work waits in its own {@link TurnLane}, and the lanes that have waiters get equal time. So a check of one
 * value waits for one slice of a stream, however many streams there are. Thread-safe.
 *
 * <p>A holder is preempted after a time slice if others wait in its lane. Preempted work keeps its unfinished result in memory, so the slice
 * doubles with each such waiter. Many large lists therefore run almost one after the other, instead of all being half built at once.
 *
 * <p>Every waiter is charged for its memory. At the limit, requests are refused. Streams and downloads cannot be refused, so their lane
 * becomes {@linkplain #isCrowded crowded} instead, and further ones wait before they read anything.
 *
 * <p>A holder that blocks, on its client or on a lock for example, does not have to say so. While requests wait, a timer takes the turns of
 * blocked threads back, as Go's runtime does for system calls. So a stalled client holds up nobody, and turns cannot cause a deadlock.
 */
final class TurnScheduler {
    static final long SLICE_NANOS = Duration.ofMillis(2).toNanos();

    /** The slice between the requests of one caller, whose short lists should not wait for its own export. */
    static final long OWN_SLICE_NANOS = Duration.ofMillis(50).toNanos();

    /** A new holder may find no carrier, for example while all are blocked in file calls. Its turn then passes on. */
    private static final long RESUME_NANOS_MAX = Duration.ofMillis(500).toNanos();

    private static final Executor TIMER = CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run);

    private record Turn(TurnLane lane, Party party, long checkedNanos) {}

    private final int turns;
    private final long waitingBytesMax;
    private final LongSupplier nanos;
    private final TurnUsage usage;
    private final Map<PacedWork, Turn> holders = new HashMap<>();
    private final Map<PacedWork, Waiter> waiters = new HashMap<>();
    private final List<TurnLane> lanes =
            Stream.of(Kind.values()).map(TurnLane::new).toList();

    /** The waiters that have had no effect and have not begun their responses, oldest first. */
    private final SequencedSet<Waiter> refusable = new LinkedHashSet<>();

    private final AtomicBoolean isTimerSet = new AtomicBoolean();
    private volatile boolean needsTimer;

    TurnScheduler(int turns, long waitingBytesMax, LongSupplier nanos) {
        this.turns = turns;
        this.waitingBytesMax = waitingBytesMax;
        this.nanos = nanos;
        this.usage = new TurnUsage(nanos);
    }

    long now() {
        return nanos.getAsLong();
    }

    TurnUsage usage() {
        return usage;
    }

    synchronized int waiting() {
        return waiters.size();
    }

    private TurnLane lane(Kind kind) {
        return lanes.get(kind.ordinal());
    }

    /** Whether the lane's waiters hold so much memory that no further work may use its free steps. */
    boolean isCrowded(Kind kind) {
        return lane(kind).bytes() > waitingBytesMax / 8;
    }

    /** Lets the work keep its turn, gives it one, queues it or refuses it. The work's state says which. */
    void request(PacedWork work, Party party) {
        decide(work, party);
        setTimer();
    }

    private synchronized void decide(PacedWork work, Party party) {
        TurnLane lane = lane(work.kind());
        Turn turn = holders.get(work);
        boolean keepsPlace = work.isHalfDone; // it lost its turn by blocking
        boolean keepsSlice = false;
        if (turn != null) {
            charge(work, turn);
            holders.put(work, new Turn(lane, party, now()));
            int doublings = work.isHalfDone ? lane.doublings() : 0;
            keepsPlace = lane.waitersOf(party) == 0 || work.nanosAtHead < OWN_SLICE_NANOS << doublings;
            keepsSlice = keepsPlace && (!lane.hasOtherThan(party) || work.nanosInSlice < SLICE_NANOS << doublings);
            if (keepsSlice && !isAhead(lane)) {
                return;
            }
            endTurn(work);
        }
        enqueue(new Waiter(work, party, now(), work.heapBytes(), work.isHalfDone), keepsPlace);
        if (keepsSlice) {
            lane.moveToFront(party); // or each interruption by another lane would leave more work half done
        } else {
            work.nanosInSlice = 0;
        }
        dispatch();
        while (!refusable.isEmpty()
                && lane(Kind.COMPUTATIONS).bytes() + lane(Kind.READS).bytes() > waitingBytesMax) {
            refuse(newestOfHeaviest());
        }
    }

    private void charge(PacedWork work, Turn turn) {
        long worked = now() - turn.checkedNanos();
        usage.worked(turn.party(), worked);
        work.nanosAtHead += worked;
        work.nanosInSlice += worked;
        turn.lane().usedNanos += worked;
        long least = Math.min(turn.lane().usedNanos, nextLane().orElse(turn.lane()).usedNanos);
        lanes.forEach(lane -> lane.usedNanos = Math.max(lane.usedNanos, least)); // an idle lane saves up no time
    }

    /** Of the lanes whose waiters may run, the one that has had the least time. */
    private Optional<TurnLane> nextLane() {
        return lanes.stream()
                .filter(lane -> !lane.isEmpty() && !(lane == lane(Kind.HELD_BACK) && isCrowded(Kind.STREAMS)))
                .min(Comparator.comparingLong(lane -> lane.usedNanos));
    }

    private boolean isAhead(TurnLane lane) {
        return lane.usedNanos - nextLane().orElse(lane).usedNanos >= SLICE_NANOS;
    }

    /** Ends the work's turn, or its wait. */
    synchronized void release(PacedWork work) {
        Waiter waiter = waiters.get(work);
        if (waiter != null) {
            dequeue(waiter);
        }
        endTurn(work);
        dispatch();
    }

    private void endTurn(PacedWork work) {
        work.state = State.WITHOUT_TURN;
        Turn turn = holders.remove(work);
        if (turn != null) {
            charge(work, turn);
            turn.lane().moveToBack(turn.party());
        }
    }

    private void enqueue(Waiter waiter, boolean isFirst) {
        PacedWork work = waiter.work();
        lane(work.kind()).add(waiter, isFirst);
        if (!isFirst) {
            work.nanosAtHead = 0;
        }
        waiters.put(work, waiter);
        if (!work.isCommitted()) {
            refusable.add(waiter);
        }
        work.state = State.WAITING;
    }

    private void dequeue(Waiter waiter) {
        lane(waiter.work().kind()).remove(waiter);
        waiters.remove(waiter.work());
        refusable.remove(waiter);
        usage.waited(now() - waiter.sinceNanos());
    }

    private void dispatch() {
        while (holders.size() < turns && !waiters.isEmpty()) {
            TurnLane lane = nextLane().orElseThrow();
            Waiter next = lane.next(lane == lane(Kind.STREAMS) && isCrowded(Kind.STREAMS));
            holders.put(next.work(), new Turn(lane, next.party(), now()));
            lane.moveToBack(next.party());
            next.work().isHalfDone = true;
            wake(next, State.HOLDING);
        }
        needsTimer = !waiters.isEmpty();
    }

    /** Called outside the monitor, because the timer has a lock. A set timer renews itself for as long as work waits. */
    private void setTimer() {
        if (needsTimer && isTimerSet.compareAndSet(false, true)) {
            TIMER.execute(this::onTimer);
        }
    }

    private void wake(Waiter waiter, State state) {
        dequeue(waiter);
        waiter.work().state = state;
        if (waiter.work().thread != Thread.currentThread()) {
            LockSupport.unpark(waiter.work().thread);
        }
    }

    private void refuse(Waiter waiter) {
        usage.refused();
        wake(waiter, State.REFUSED);
    }

    private Waiter newestOfHeaviest() {
        Map<Party, Long> bytesByOrigin = new HashMap<>();
        refusable.forEach(waiter -> bytesByOrigin.merge(waiter.party().origin(), waiter.bytes(), Long::sum));
        Party heaviest = Collections.max(bytesByOrigin.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        return refusable.reversed().stream()
                .filter(waiter -> waiter.party().origin().equals(heaviest))
                .max(Comparator.comparingInt(
                                (Waiter waiter) -> lane(waiter.work().kind()).waitersOf(waiter.party()))
                        .thenComparing(waiter -> !waiter.isHalfDone()))
                .orElseThrow();
    }

    private void onTimer() {
        isTimerSet.set(false);
        reclaimTurns();
        setTimer();
    }

    private synchronized void reclaimTurns() {
        Map.copyOf(holders).forEach((work, turn) -> {
            boolean isBlocked = work.thread.getState() != Thread.State.RUNNABLE;
            if (work.isTaking ? now() - turn.checkedNanos() > RESUME_NANOS_MAX : isBlocked) {
                endTurn(work);
            }
        });
        limitRetained();
        dispatch();
    }

    /**
     * Under heavy writes, waiting reads keep memtables alive that the store has already flushed. Only refusing the oldest reads frees
     * those, and round robin leaves the heaviest caller's reads waiting the longest.
     */
    private void limitRetained() {
        Set<Turns.Retained> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        long bytes = 0;
        for (Waiter waiter : List.copyOf(refusable.reversed())) {
            Turns.Retained memory = waiter.work().retained().orElse(null);
            if (memory == null || counted.contains(memory)) {
                continue;
            }
            // The newest two are probably the store's active and frozen memtable, which cost nothing extra.
            bytes += counted.size() < 2 ? 0 : memory.heapBytes();
            if (bytes > waitingBytesMax) {
                refuse(waiter);
            } else {
                counted.add(memory);
            }
        }
    }
}
