package dev.parley.store.turns;

import dev.parley.store.turns.PacedWork.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Hands out turns: round robin between callers, and in order of arrival within a caller. Thread-safe.
 *
 * <p>A holder is preempted after a time slice if others wait. A preempted request keeps its unfinished response in memory, so the slice
 * doubles with each such request. Many large lists therefore run almost one after the other, instead of all being half built at once.
 *
 * <p>A holder that blocks, on its client or on a lock for example, does not have to say so. While requests wait, a timer takes the turns of
 * blocked threads back, as Go's runtime does for system calls. So a stalled client holds up nobody, and turns cannot cause a deadlock.
 */
final class TurnScheduler {
    static final long SLICE_NANOS = Duration.ofMillis(2).toNanos();

    /** The slice between the requests of one caller, whose short lists should not wait for its own export. */
    static final long OWN_SLICE_NANOS = Duration.ofMillis(50).toNanos();

    private static final int DOUBLINGS_MAX = 10;

    /** On JDK 21, a new holder finds no carrier if waiters have pinned all of them. Passing the turn on eventually frees one. */
    private static final long RESUME_NANOS_MAX = Duration.ofMillis(500).toNanos();

    private static final Executor TIMER = CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run);

    /** @param bytes 0 if the request cannot be refused; the limits on connections and on their buffers bound such requests */
    private record Waiter(PacedWork work, Party party, long sinceNanos, long bytes, boolean isHalfBuilt) {}

    private record Turn(Party party, long sinceNanos, long checkedNanos) {}

    private final int turns;
    private final long waitingBytesMax;
    private final LongSupplier nanos;
    private final TurnUsage usage;
    private final Map<PacedWork, Turn> holders = new HashMap<>();
    private final SequencedMap<PacedWork, Waiter> waiters = new LinkedHashMap<>();

    /** The callers that have waiters, beginning with the one that is served next. */
    private final SequencedMap<Party, Deque<Waiter>> queues = new LinkedHashMap<>();

    private long waitingBytes;
    private int halfBuilt;
    private boolean isTimerSet;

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

    /** Lets the work keep its turn, gives it one, queues it or refuses it. The work's state says which. */
    synchronized void request(PacedWork work, Party party) {
        long now = now();
        Turn turn = holders.get(work);
        boolean keepsPlace = work.isHalfBuilt(); // it lost its turn by blocking
        if (turn != null) {
            usage.worked(turn.party(), now - turn.checkedNanos());
            holders.put(work, new Turn(party, turn.sinceNanos(), now));
            work.nanosAtHead += now - turn.checkedNanos();
            int doublings = work.isCommitted() ? 0 : Math.min(halfBuilt, DOUBLINGS_MAX);
            boolean ownWait = queues.containsKey(party);
            boolean othersWait = queues.size() > (ownWait ? 1 : 0);
            keepsPlace = !ownWait || work.nanosAtHead < OWN_SLICE_NANOS << doublings;
            if (keepsPlace && (!othersWait || now - turn.sinceNanos() < SLICE_NANOS << doublings)) {
                return;
            }
            endTurn(work);
        }
        boolean isRefusable = !work.isCommitted();
        var waiter = new Waiter(work, party, now, isRefusable ? work.heapBytes() : 0, isRefusable && turn != null);
        enqueue(waiter, keepsPlace);
        dispatch();
        while (waitingBytes > waitingBytesMax) {
            refuse(newestOfHeaviest());
        }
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
            usage.worked(turn.party(), now() - turn.checkedNanos());
            moveToBack(turn.party());
        }
    }

    private void moveToBack(Party party) {
        Deque<Waiter> queue = queues.get(party);
        if (queue != null) {
            queues.putLast(party, queue);
        }
    }

    private void enqueue(Waiter waiter, boolean first) {
        Deque<Waiter> queue = queues.computeIfAbsent(waiter.party(), party -> new ArrayDeque<>());
        if (first) {
            queue.addFirst(waiter);
        } else {
            queue.addLast(waiter);
            waiter.work().nanosAtHead = 0;
        }
        waiters.put(waiter.work(), waiter);
        waitingBytes += waiter.bytes();
        halfBuilt += waiter.isHalfBuilt() ? 1 : 0;
        waiter.work().state = State.WAITING;
    }

    private void dequeue(Waiter waiter) {
        Deque<Waiter> queue = queueOf(waiter);
        queue.remove(waiter);
        if (queue.isEmpty()) {
            queues.remove(waiter.party());
        }
        waiters.remove(waiter.work());
        waitingBytes -= waiter.bytes();
        halfBuilt -= waiter.isHalfBuilt() ? 1 : 0;
        usage.waited(now() - waiter.sinceNanos());
    }

    private Deque<Waiter> queueOf(Waiter waiter) {
        return Objects.requireNonNull(queues.get(waiter.party()));
    }

    private void dispatch() {
        while (holders.size() < turns && !queues.isEmpty()) {
            Waiter next = queues.firstEntry().getValue().getFirst();
            long now = now();
            holders.put(next.work(), new Turn(next.party(), now, now));
            moveToBack(next.party());
            wake(next, State.HOLDING);
        }
        if (!waiters.isEmpty() && !isTimerSet) {
            isTimerSet = true;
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
        waiters.values().forEach(waiter -> bytesByOrigin.merge(waiter.party().origin(), waiter.bytes(), Long::sum));
        Party heaviest = Collections.max(bytesByOrigin.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        return waiters.reversed().values().stream()
                .filter(waiter -> waiter.bytes() > 0 && waiter.party().origin().equals(heaviest))
                .max(Comparator.comparingInt((Waiter waiter) -> queueOf(waiter).size())
                        .thenComparing(waiter -> !waiter.isHalfBuilt()))
                .orElseThrow();
    }

    private synchronized void onTimer() {
        isTimerSet = false;
        Map.copyOf(holders).forEach((work, turn) -> {
            boolean isBlocked = work.thread.getState() != Thread.State.RUNNABLE;
            if (work.isTaking ? now() - turn.checkedNanos() > RESUME_NANOS_MAX : isBlocked) {
                endTurn(work);
            }
        });
        if (waitingBytes > 0) { // Thousands of streams may be waiting, and none of those can be refused.
            limitRetained();
        }
        dispatch();
    }

    /**
     * Under heavy writes, waiting reads keep memtables alive that the store has already flushed. Only refusing the oldest reads frees
     * those, and round robin leaves the heaviest caller's reads waiting the longest.
     */
    private void limitRetained() {
        Set<Turns.Retained> counted = Collections.newSetFromMap(new IdentityHashMap<>());
        long bytes = 0;
        for (Waiter waiter : List.copyOf(waiters.reversed().values())) {
            Turns.Retained memory = waiter.work().retained().orElse(null);
            if (waiter.bytes() == 0 || memory == null || counted.contains(memory)) {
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
