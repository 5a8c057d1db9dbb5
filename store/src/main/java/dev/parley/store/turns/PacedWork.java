package dev.parley.store.turns;

import dev.parley.store.turns.TurnDenied.Reason;
import dev.parley.store.turns.TurnLane.Kind;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts the steps of one request on one thread, and waits for the request's turns. Only that thread calls the mutating methods. */
final class PacedWork {
    /** The free steps, and the steps between two looks at the clock: a few hundred microseconds of work. */
    static final int STEPS_PER_CHECK = 1_024;

    /** An allowance for the stack and the buffers of a waiting request. */
    static final long BASE_BYTES = 32 << 10;

    private static final long SMALL_BYTES = 4 << 10;

    static final int BYTES_PER_STEP = 64;

    /** A request that needs this long for its free steps is mostly idle, like a long poll, and gets new ones. */
    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long CLIENT_CHECK_NANOS = Duration.ofMillis(250).toNanos();

    /** Lets tests inspect a thread wherever it might wait for a turn. */
    static volatile @Nullable Runnable waitObserver;

    enum State {
        WITHOUT_TURN,
        WAITING,
        HOLDING,
        REFUSED
    }

    final TurnScheduler scheduler;
    final Thread thread = Thread.currentThread();

    /** Written by the scheduler, under its lock. */
    volatile State state = State.WITHOUT_TURN;

    /** How long the work has run ahead of its caller's other requests. Guarded by the scheduler. */
    long nanosAtHead;

    /** How long the work has run ahead of the other callers in its lane. Guarded by the scheduler. */
    long nanosInSlice;

    /** Whether the work has had a turn since it last held nothing. The scheduler sets it before {@link #state}. */
    boolean isHalfDone;

    /** Whether the thread is inside {@link #take}, where blocking does not mean that the turn is unused. */
    volatile boolean isTaking;

    private final Supplier<Party> party;
    private final BooleanSupplier clientGone;
    private final Supplier<Duration> timeout;
    private Kind kind = Kind.READS;
    private int steps;
    private long bytes;
    private long checkedNanos;
    private long clientCheckedNanos;
    private boolean isCommitted;
    private boolean isDenied;
    private boolean hasAskedSincePause;
    private boolean hasComputed;
    private long computingSinceNanos;
    private long computationBytes;

    /** Weak, because a request may last much longer than its reads. */
    private @Nullable WeakReference<Turns.Retained> retained;

    PacedWork(TurnScheduler scheduler, Supplier<Party> party, BooleanSupplier clientGone, Supplier<Duration> timeout) {
        this.scheduler = scheduler;
        this.party = party;
        this.clientGone = clientGone;
        this.timeout = timeout;
        this.checkedNanos = scheduler.now();
        this.clientCheckedNanos = checkedNanos;
    }

    Party identify() {
        return party.get();
    }

    boolean isCommitted() {
        return isCommitted;
    }

    Kind kind() {
        return kind;
    }

    private boolean isResponding() {
        return kind != Kind.COMPUTATIONS && kind != Kind.READS;
    }

    /**
     * Assumes that the work keeps what it has read since the last check, and an encoded copy. A stream that has read almost nothing has no
     * buffers beyond those that its connection has reserved.
     */
    long heapBytes() {
        return isResponding() && bytes <= SMALL_BYTES && !isHalfDone
                ? bytes
                : BASE_BYTES + 2 * bytes + computationBytes;
    }

    Optional<Turns.Retained> retained() {
        return Optional.ofNullable(retained).map(WeakReference::get);
    }

    void retain(Turns.Retained memory) {
        if (retained == null || !retained.refersTo(memory)) {
            retained = new WeakReference<>(memory);
        }
    }

    void step(int size) {
        observe();
        bytes += size; // the item is already in memory
        isHalfDone |= state == State.HOLDING;
        if (steps >= STEPS_PER_CHECK || (isHalfDone && !isCommitted && state != State.HOLDING)) {
            if (isIdle()) {
                isHalfDone = false;
                checkedNanos = scheduler.now();
            } else {
                awaitTurn();
            }
            steps = 0;
            bytes = size;
        }
        count(size);
    }

    void count(int size) {
        steps += 1 + size / BYTES_PER_STEP;
    }

    private boolean isIdle() {
        return state != State.HOLDING && scheduler.now() - checkedNanos >= IDLE_NANOS;
    }

    void take() {
        observe();
        if (!isResponding() && !isHalfDone) {
            kind = Kind.COMPUTATIONS;
        }
        awaitTurn();
    }

    void compute(long heldBytes) {
        long now = scheduler.now();
        if (!hasComputed) {
            hasComputed = true;
            computingSinceNanos = now;
        } else if (!isCommitted
                && !isDenied
                && Duration.ofNanos(now - computingSinceNanos).compareTo(timeout.get()) > 0) {
            throw denial(Reason.COMPUTED_TOO_LONG);
        }
        computationBytes = isHalfDone ? heldBytes : 0; // before its first turn, a computation has built nothing
        try {
            take();
        } finally {
            computationBytes = 0;
        }
    }

    void pause() {
        observe();
        continueStream();
        holdNothing();
        if ((hasAskedSincePause || steps >= STEPS_PER_CHECK) && !isIdle()) {
            awaitTurn();
            steps = 0;
        } else if (state != State.HOLDING && scheduler.isCrowded(kind)) {
            kind = Kind.HELD_BACK;
            awaitTurn();
            release();
            kind = Kind.STREAMS;
            holdNothing();
        }
        hasAskedSincePause = false;
    }

    void beginDownload() {
        beginResponse();
        if (kind == Kind.DOWNLOADS) {
            holdNothing();
            if (scheduler.isCrowded(kind)) {
                take();
            }
        }
    }

    private void holdNothing() {
        bytes = 0;
        isHalfDone = false;
    }

    private static void observe() {
        Runnable observer = waitObserver;
        if (observer != null) {
            observer.run();
        }
    }

    private void awaitTurn() {
        if (isDenied) {
            return; // reporting the denial may read the tables, too
        }
        requireClient();
        boolean isFirstTurn = !isHalfDone && !isCommitted;
        isTaking = true;
        try {
            scheduler.request(this, identify());
            awaitDecision(isFirstTurn);
        } finally {
            isTaking = false;
        }
        if (state == State.REFUSED) {
            throw denial(Reason.QUEUE_FULL);
        }
        isHalfDone = true;
        hasAskedSincePause = true;
        checkedNanos = scheduler.now();
    }

    private void awaitDecision(boolean mayTimeOut) {
        long began = scheduler.now();
        boolean interrupted = false;
        try {
            while (state == State.WAITING) {
                if (isCommitted) {
                    LockSupport.park(scheduler);
                } else {
                    LockSupport.parkNanos(scheduler, CLIENT_CHECK_NANOS);
                }
                interrupted |= Thread.interrupted();
                requireClient();
                if (mayTimeOut
                        && state == State.WAITING
                        && Duration.ofNanos(scheduler.now() - began).compareTo(timeout.get()) >= 0) {
                    scheduler.usage().refused();
                    throw denial(Reason.TIMED_OUT);
                }
            }
        } finally {
            if (interrupted) {
                thread.interrupt();
            }
        }
    }

    private void requireClient() {
        long now = scheduler.now();
        if (!isCommitted && now - clientCheckedNanos >= CLIENT_CHECK_NANOS) {
            clientCheckedNanos = now;
            if (clientGone.getAsBoolean()) {
                throw denial(Reason.CLIENT_GONE);
            }
        }
    }

    private TurnDenied denial(Reason reason) {
        isDenied = true;
        release();
        return new TurnDenied(reason);
    }

    /** The request now waits for the log or for its client, so it passes its turn on. */
    void commit() {
        if (!isCommitted) {
            release();
            isCommitted = true;
            steps = 0;
        }
    }

    void beginResponse() {
        commit();
        if (!isResponding()) {
            kind = Kind.DOWNLOADS;
        }
    }

    void continueStream() {
        commit();
        kind = Kind.STREAMS;
    }

    void release() {
        if (state != State.WITHOUT_TURN) {
            scheduler.release(this);
        }
    }
}
