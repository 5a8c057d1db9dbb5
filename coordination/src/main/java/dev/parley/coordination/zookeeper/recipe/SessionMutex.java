package dev.parley.coordination.zookeeper.recipe;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.connection.SessionListener;
import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.MaintenanceLock.State;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.ZooKeeper;

/**
 * One holding of Curator's mutex, which only the thread that acquired it can release, and which does not notice that its
 * session ended. So each has a thread of its own, and listens to the connection itself.
 */
final class SessionMutex implements Permit, SessionListener {
    private final EnsembleConnection connection;
    private final InterProcessMutex mutex;
    private final LongSupplier nanos;
    private final CountDownLatch over = new CountDownLatch(1);

    // Guarded by this.
    private long session;
    private boolean connected;
    private long disconnectedNanos;
    private Optional<Long> heldIn = Optional.empty();
    private boolean lost;

    SessionMutex(EnsembleConnection connection, String path, LongSupplier nanos) {
        this.connection = connection;
        this.mutex = new InterProcessMutex(connection.curator(), path);
        this.nanos = nanos;
    }

    /** Completes with this permit, with {@link Permit#FREE} when nobody answers, or with nothing when the time ran out. */
    CompletableFuture<Optional<Permit>> acquire(Duration patience) {
        var taken = new CompletableFuture<Optional<Permit>>();
        // The ensemble may take longer to answer than anybody wants to wait; what comes after that is given back.
        taken.completeOnTimeout(Optional.empty(), patience.toNanos(), TimeUnit.NANOSECONDS);
        connection.addListener(this);
        Thread.ofPlatform().daemon().name("turn").start(() -> {
            try {
                hold(patience, taken);
            } catch (Throwable fault) {
                taken.completeExceptionally(fault);
            } finally {
                connection.removeListener(this);
            }
        });
        return taken;
    }

    private void hold(Duration patience, CompletableFuture<Optional<Permit>> taken) throws InterruptedException {
        long deadline = nanos.getAsLong() + patience.toNanos();
        boolean acquired;
        do {
            Optional<Long> before = liveSession();
            if (before.isEmpty()) {
                taken.complete(Optional.of(Permit.FREE));
                return;
            }
            try {
                acquired = mutex.acquire(Math.max(0, deadline - nanos.getAsLong()), TimeUnit.NANOSECONDS);
            } catch (Exception unanswered) {
                taken.complete(Optional.of(Permit.FREE));
                return;
            }
            if (acquired && !heldIn(before.get())) {
                release(); // it may belong to the session that ended while it was acquired
                acquired = false;
            }
        } while (!acquired && nanos.getAsLong() - deadline < 0);
        if (acquired) {
            if (taken.complete(Optional.of(this))) {
                over.await();
            }
            release();
        } else {
            taken.complete(Optional.empty());
        }
    }

    private void release() {
        try {
            mutex.release();
        } catch (Exception unanswered) {
            // It ends with the session at the latest; Curator goes on trying to delete it until then.
        }
    }

    private synchronized Optional<Long> liveSession() {
        return connected ? Optional.of(session) : Optional.empty();
    }

    private synchronized boolean heldIn(long wanted) {
        heldIn = connected && session == wanted ? Optional.of(wanted) : Optional.empty();
        return heldIn.isPresent();
    }

    @Override
    public synchronized void connected(ZooKeeper handle, long now) {
        connected = true;
        session = now;
        lost |= heldIn.isPresent() && heldIn.get() != now;
    }

    @Override
    public synchronized void disconnected() {
        connected = false;
        disconnectedNanos = nanos.getAsLong();
    }

    @Override
    public synchronized State state() {
        // ZooKeeper's client gives a silent server up after two thirds of the timeout; the rest is what is left then.
        lost |= !connected
                && nanos.getAsLong() - disconnectedNanos
                        >= connection.sessionTimeout().toNanos() / 3;
        return lost ? State.LOST : connected ? State.HELD : State.SUSPENDED;
    }

    @Override
    public void close() {
        over.countDown();
    }
}
