package dev.parley.store.turns;

import dev.parley.store.data.MemoryBudget;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The turns of one node. The static methods concern the work on the current thread, and do nothing outside {@link #run}. Thread-safe. */
public final class Turns {
    public static final Duration NO_TIMEOUT = ChronoUnit.FOREVER.getDuration();

    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";
    private static final ThreadLocal<@Nullable PacedWork> CURRENT = new ThreadLocal<>();

    /** Memory that several requests may keep alive together. Instances are compared by identity. */
    public interface Retained {
        long heapBytes();
    }

    private final TurnScheduler scheduler;

    /** Leaves a quarter of the carriers, and at least one, to short work. */
    public Turns(LongSupplier nanos) {
        this(Math.max(1, carriers() * 3 / 4), MemoryBudget.REQUESTS.bytes() / 2, nanos);
    }

    /** @param waitingBytesMax the memory that waiting requests may hold */
    public Turns(int turns, long waitingBytesMax, LongSupplier nanos) {
        scheduler = new TurnScheduler(turns, waitingBytesMax, nanos);
    }

    /** Gives a JVM with one processor a second carrier. Must be called before the first virtual thread is created. */
    public static void reserveCarrier() {
        System.setProperty(PARALLELISM, Integer.toString(Math.max(2, carriers())));
    }

    /** The number of platform threads that run the virtual threads. */
    public static int carriers() {
        return Integer.getInteger(PARALLELISM, Runtime.getRuntime().availableProcessors());
    }

    public TurnUsage usage() {
        return scheduler.usage();
    }

    /** The number of requests that are waiting for a turn. */
    public int waiting() {
        return scheduler.waiting();
    }

    /**
     * Runs a request on the current thread, which must be virtual. Only that thread calls the suppliers.
     *
     * @param timeout how long the request may wait for its first turn, and how long it may {@link #compute}
     */
    public void run(Supplier<Party> party, BooleanSupplier clientGone, Supplier<Duration> timeout, Runnable request) {
        run(new PacedWork(scheduler, party, clientGone, timeout), request);
    }

    private static void run(PacedWork work, Runnable task) {
        PacedWork outer = CURRENT.get();
        CURRENT.set(work);
        try {
            task.run();
        } finally {
            CURRENT.set(outer);
            work.release();
        }
    }

    /**
     * Lets the current request continue on other threads. The executor runs each task on the calling thread, with free steps of its own
     * and then in the turns of the request's caller. Such a task is never denied.
     */
    public static Executor continuation() {
        PacedWork request = current();
        if (request == null) {
            return Runnable::run;
        }
        TurnScheduler scheduler = request.scheduler;
        Party party = request.identify();
        return task -> {
            PacedWork work = new PacedWork(scheduler, () -> party, () -> false, () -> NO_TIMEOUT);
            work.continueStream();
            run(work, task);
        };
    }

    /** Platform threads are preempted by the kernel, and some of them must never wait. */
    private static @Nullable PacedWork current() {
        return Thread.currentThread().isVirtual() ? CURRENT.get() : null;
    }

    /** The caller of the current request. */
    public static Optional<Party> party() {
        PacedWork work = current();
        return work == null ? Optional.empty() : Optional.of(work.identify());
    }

    /**
     * Reports one item of work, and waits for a turn if the earlier items have used up the free steps or the current turn.
     *
     * @throws TurnDenied only before {@link #commit}
     */
    public static void step(int bytes) {
        PacedWork work = current();
        if (work != null) {
            work.step(bytes);
        }
    }

    /** Reports work on memory that is charged elsewhere. Any wait for a turn comes at the next step or pause. */
    public static void count(int bytes) {
        PacedWork work = current();
        if (work != null) {
            work.count(bytes);
        }
    }

    /**
     * Waits for a turn before an expensive computation that reports no steps. The turn ends when the thread blocks.
     *
     * @throws TurnDenied only before {@link #commit}
     */
    public static void take() {
        PacedWork work = current();
        if (work != null) {
            work.take();
        }
    }

    /**
     * As {@link #take}, between the parts of a computation whose length a client can choose. The request's timeout, counted from the first
     * call, ends such a computation.
     *
     * @param heldBytes the memory that the computation keeps while it waits
     * @throws TurnDenied only before {@link #commit}
     */
    public static void compute(long heldBytes) {
        PacedWork work = current();
        if (work != null) {
            work.compute(heldBytes);
        }
    }

    /** As {@link #take}, before parsing so many bytes in one go. */
    public static void takeIfLarge(int bytes) {
        if (bytes > PacedWork.STEPS_PER_CHECK * PacedWork.BYTES_PER_STEP) {
            take();
        }
    }

    /** Declares what the current request keeps alive if it has to wait, in place of any earlier declaration. */
    public static void retain(Retained memory) {
        PacedWork work = current();
        if (work != null) {
            work.retain(memory);
        }
    }

    /** Declares that the current request is about to have an effect or to begin its response, so that it can no longer be denied. */
    public static void commit() {
        PacedWork work = current();
        if (work != null) {
            work.commit();
        }
    }

    /** As {@link #commit}, for a response that may read more while it is sent. Such responses do not hold up other requests. */
    public static void beginResponse() {
        PacedWork work = current();
        if (work != null) {
            work.beginResponse();
        }
    }

    /** As {@link #beginResponse}, before the response allocates its buffers. Waits for a turn if there is no memory to wait with them. */
    public static void beginDownload() {
        PacedWork work = current();
        if (work != null) {
            work.beginDownload();
        }
    }

    /**
     * Declares that the current stream is about to make its next message, and holds only memory that is charged elsewhere. The stream waits
     * here if it needs a turn, and is never denied from now on. Every stream that can stay busy indefinitely must pause, because only a few
     * streams may be between two pauses at once.
     */
    public static void pause() {
        PacedWork work = current();
        if (work != null) {
            work.pause();
        }
    }

    /** Runs bounded work that must neither wait for a turn nor be denied. */
    public static <T> T exempt(Supplier<T> task) {
        PacedWork work = current();
        if (work == null) {
            return task.get();
        }
        CURRENT.set(null);
        try {
            return task.get();
        } finally {
            CURRENT.set(work);
        }
    }
}
