package dev.parley.store.turns;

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

    static final int BYTES_PER_STEP = 64;

    /** A request that needs this long for its free steps is mostly idle, like a long poll, and gets new ones. */
    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long CLIENT_CHECK_NANOS = Duration.ofMillis(250).toNanos();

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

    /** Whether the thread is inside {@link #take}, where blocking does not mean that the turn is unused. */
    volatile boolean isTaking;

    private final Supplier<Party> party;
    private final BooleanSupplier clientGone;
    private int steps;
    private long bytes;
    private long checkedNanos;
    private long clientCheckedNanos;
    private boolean isCommitted;
    private boolean isDenied;
    private boolean isLong;

    /** Weak, because a request may last much longer than its reads. */
    private @Nullable WeakReference<Turns.Retained> retained;

    PacedWork(TurnScheduler scheduler, Supplier<Party> party, BooleanSupplier clientGone) {
        this.scheduler = scheduler;
        this.party = party;
        this.clientGone = clientGone;
        this.checkedNanos = scheduler.now();
        this.clientCheckedNanos = checkedNanos;
    }

    Party identify() {
        return party.get();
    }

    boolean isCommitted() {
        return isCommitted;
    }

    /** Whether the request has had a turn, and has not begun its response. */
    boolean isHalfBuilt() {
        return isLong && !isCommitted;
    }

    /** Assumes that the request keeps what it has read since the last check, and an encoded copy. */
    long heapBytes() {
        return BASE_BYTES + 2 * bytes;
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
        if (steps >= STEPS_PER_CHECK || (isHalfBuilt() && state != State.HOLDING)) {
            if (state == State.HOLDING || scheduler.now() - checkedNanos < IDLE_NANOS) {
                take();
            } else {
                isLong = false;
                checkedNanos = scheduler.now();
            }
            steps = 0;
            bytes = 0;
        }
        steps += 1 + size / BYTES_PER_STEP;
        bytes += size;
    }

    void take() {
        if (isDenied) {
            return; // reporting the denial may read the tables, too
        }
        requireClient();
        isTaking = true;
        try {
            scheduler.request(this, identify());
            awaitDecision();
        } finally {
            isTaking = false;
        }
        if (state == State.REFUSED) {
            throw denial(false);
        }
        isLong = true;
        checkedNanos = scheduler.now();
    }

    private void awaitDecision() {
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
                throw denial(true);
            }
        }
    }

    private TurnDenied denial(boolean isClientGone) {
        isDenied = true;
        release();
        return new TurnDenied(isClientGone);
    }

    /** The request now waits for the log or for its client, so it passes its turn on. */
    void commit() {
        if (!isCommitted) {
            release();
            isCommitted = true;
            steps = 0;
        }
    }

    void release() {
        if (state != State.WITHOUT_TURN) {
            scheduler.release(this);
        }
    }
}
