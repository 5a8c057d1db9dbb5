package dev.parley.store.disk;

import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Runs and times the calls that read or write one kind of file. Thread-safe.
 *
 * <p>A call that takes too long counts as a stall, so a single call must move a bounded amount of data and must wait for nothing but the
 * disk.
 *
 * <p>A virtual thread keeps its carrier while it is blocked in a file call, and there are only as many carriers as processors. A few such
 * calls would stop every virtual thread of the node, including those that answer probes and stop processes. A virtual thread therefore hands
 * its call to a platform thread and waits for the result.
 *
 * <p>Most reads come from the kernel's cache, and take much less time than that hand-over. Up to half of the carriers may therefore read
 * directly. If their reads stall, the other half keeps the node responsive.
 */
public final class DiskCalls {
    /** For files whose stall means nothing to a node, such as temporary files and the files of the offline tools. */
    public static final DiskCalls UNMONITORED = new DiskCalls(() -> 0);

    private static final Executor PLATFORM_THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("disk-call-", 0).factory());

    private static final int CARRIERS = Turns.carriers();

    private static final Semaphore READING_CARRIERS = new Semaphore(CARRIERS / 2);

    /** About as long as another carrier needs to finish a read from the kernel's cache. */
    private static final int SPINS_MAX = CARRIERS > 1 ? 256 : 0;

    /** Without this limit, a stalled disk would cost a platform thread for every waiting request. */
    private static final int READING_THREADS_MAX = 32;

    @FunctionalInterface
    public interface Call<T> {
        T run() throws IOException;
    }

    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    private final LongSupplier nanos;
    private final Semaphore readingThreads = new Semaphore(READING_THREADS_MAX);
    private final Map<Object, Long> startNanosOfUnfinished = new ConcurrentHashMap<>();
    private final List<LongConsumer> syncListeners = new CopyOnWriteArrayList<>();
    private volatile Duration lastSync = Duration.ZERO;

    DiskCalls(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public <T> T call(Call<T> call) throws IOException {
        return timed(Thread.currentThread().isVirtual() ? () -> onPlatformThread(call) : call);
    }

    public <T> T read(Call<T> read) throws IOException {
        if (!Thread.currentThread().isVirtual()) {
            return timed(read);
        }
        if (tryReserveCarrier()) {
            try {
                return timed(read);
            } finally {
                READING_CARRIERS.release();
            }
        }
        readingThreads.acquireUninterruptibly();
        try {
            // On a busy node, the caller may wait long for a carrier afterwards, which is not the disk's fault.
            return onPlatformThread(() -> timed(read));
        } finally {
            readingThreads.release();
        }
    }

    private static boolean tryReserveCarrier() {
        for (int spins = 0; spins < SPINS_MAX; spins++) {
            if (READING_CARRIERS.tryAcquire()) {
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    private <T> T timed(Call<T> call) throws IOException {
        Object key = new Object();
        startNanosOfUnfinished.put(key, nanos.getAsLong());
        try {
            return call.run();
        } finally {
            startNanosOfUnfinished.remove(key);
        }
    }

    public void write(Action write) throws IOException {
        call(() -> {
            write.run();
            return true;
        });
    }

    /** Runs an fsync, and reports its duration to the listeners. */
    public void sync(Action fsync) throws IOException {
        long start = nanos.getAsLong();
        write(fsync);
        long duration = nanos.getAsLong() - start;
        lastSync = Duration.ofNanos(duration);
        syncListeners.forEach(listener -> listener.accept(duration));
    }

    /** The duration of the fsync that ended last. */
    public Duration lastSync() {
        return lastSync;
    }

    /** The wait ignores interrupts, because the caller must not reuse a buffer or a file that the call is still using. */
    private static <T> T onPlatformThread(Call<T> call) throws IOException {
        var result = new CompletableFuture<T>();
        PLATFORM_THREADS.execute(() -> {
            try {
                result.complete(call.run());
            } catch (IOException | RuntimeException | Error failure) {
                result.completeExceptionally(failure);
            }
        });
        try {
            return result.join();
        } catch (CompletionException wrapped) {
            switch (wrapped.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw wrapped;
            }
        }
    }

    /** The age of the oldest unfinished call, or zero if there is none. */
    public Duration oldestUnfinished() {
        long now = nanos.getAsLong();
        long oldest = 0;
        for (long start : startNanosOfUnfinished.values()) {
            oldest = Math.max(oldest, now - start);
        }
        return Duration.ofNanos(oldest);
    }

    /** @param listener receives the duration of each fsync in nanoseconds, and must not block */
    public void onSync(LongConsumer listener) {
        syncListeners.add(listener);
    }
}
