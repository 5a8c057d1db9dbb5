package dev.parley.store.replica;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Sees to it that each request is answered when its time is over. The owner thread does that itself, unless it hangs, on a disk for
 * example. Any thread.
 */
final class AnswerDeadlines implements AutoCloseable {
    /** The owner thread is given this long to answer by itself. */
    private static final long GRACE_MILLIS = Replica.ANSWER_LATE_MAX.toMillis() / 2;

    private static final Executor CHECKS =
            CompletableFuture.delayedExecutor(GRACE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    private final LongSupplier nanos;
    private final AtomicLong lastNumber = new AtomicLong();

    /** By number, because the first identity hash of an object takes a call into the JVM. */
    private final Map<Long, Expected<?>> waiting = new ConcurrentHashMap<>();

    private volatile boolean closed;

    /** @param nanos the clock to which deadlines refer */
    AnswerDeadlines(LongSupplier nanos) {
        this.nanos = nanos;
        CHECKS.execute(this::check);
    }

    /** An answer that somebody waits for. The first one counts. */
    final class Expected<T> {
        private final long number = lastNumber.incrementAndGet();
        private final long deadlineNanos;
        private final T whenOver;
        private final Consumer<T> answered;
        private final AtomicBoolean given = new AtomicBoolean();

        private Expected(long deadlineNanos, T whenOver, Consumer<T> answered) {
            this.deadlineNanos = deadlineNanos;
            this.whenOver = whenOver;
            this.answered = answered;
        }

        /** @param answer made only when it counts */
        void answer(Supplier<T> answer) {
            if (given.compareAndSet(false, true)) {
                waiting.remove(number);
                answered.accept(answer.get());
            }
        }
    }

    /** @param whenOver the answer when there is no other in time */
    <T> Expected<T> expect(long deadlineNanos, T whenOver, Consumer<T> answered) {
        Expected<T> expected = new Expected<>(deadlineNanos, whenOver, answered);
        waiting.put(expected.number, expected);
        return expected;
    }

    private void check() {
        if (!closed || !waiting.isEmpty()) {
            CHECKS.execute(this::check); // first, so that no answer that fails to be taken ends the checks
        }
        long overdue = nanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(GRACE_MILLIS);
        for (Expected<?> expected : waiting.values()) {
            if (expected.deadlineNanos < overdue) {
                expire(expected);
            }
        }
    }

    private static <T> void expire(Expected<T> expected) {
        expected.answer(() -> expected.whenOver);
    }

    /** Goes on until nobody waits. */
    @Override
    public void close() {
        closed = true;
    }
}
