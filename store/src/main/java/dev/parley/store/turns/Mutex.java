package dev.parley.store.turns;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A reentrant lock that runs a block of code, as {@code synchronized} does. */
public final class Mutex {
    @FunctionalInterface
    public interface Query<T extends @Nullable Object, E extends Exception> {
        T get() throws E;
    }

    @FunctionalInterface
    public interface Action<E extends Exception> {
        void run() throws E;
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    public <T extends @Nullable Object, E extends Exception> T get(Query<T, E> query) throws E {
        lock.lock();
        try {
            return query.get();
        } finally {
            lock.unlock();
        }
    }

    public <E extends Exception> void run(Action<E> action) throws E {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    /** Like {@link Object#wait}: the caller holds the lock. Only for a few waiters, because each timeout scans all of them. */
    @SuppressWarnings("WaitNotInLoop")
    public void await(Duration timeout) throws InterruptedException {
        changed.awaitNanos(TimeUnit.NANOSECONDS.convert(timeout));
    }

    /** Like {@link Object#notifyAll}: the caller holds the lock. */
    public void signalAll() {
        changed.signalAll();
    }
}
