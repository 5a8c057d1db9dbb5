package dev.parley.http.api.watch;

import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One who watches: reads from a place of its own and holds nothing of what it has not read yet. Used by the thread that
 * serves it; others may look at it and wake it.
 */
public final class Watcher implements AutoCloseable {
    private static final Thread NOBODY = Thread.ofVirtual().unstarted(() -> {});

    private final WatcherRegistry.Entry entry;
    private final WatchFeed feed;
    private final BooleanSupplier stopping;
    private final Consumer<Watcher> closed;
    private volatile long delivered;
    private Thread waiting = NOBODY;
    private Optional<Runnable> resting = Optional.empty();

    /** The wait of the last rest. It is a future because a rest can end before the replica has returned its registration. */
    private CompletableFuture<Replica.Registration> lastWait = new CompletableFuture<>();

    private Replica.Change told = new Replica.Change(true, 0);

    Watcher(WatcherRegistry.Entry entry, WatchFeed feed, BooleanSupplier stopping, Consumer<Watcher> closed) {
        this.entry = entry;
        this.feed = feed;
        this.stopping = stopping;
        this.closed = closed;
        delivered();
    }

    WatcherRegistry.Entry entry() {
        return entry;
    }

    WatchFeed feed() {
        return feed;
    }

    boolean isStopping() {
        return stopping.getAsBoolean();
    }

    /** Says that everything before the feed's place is written. */
    void delivered() {
        delivered = feed.readRevision();
    }

    /** Everything of its range up to this revision is written. Any thread. */
    public long deliveredRevision() {
        return delivered;
    }

    /** Waits until there may be something to see, the time is over or the node stops. */
    void await(Replica replica, Duration timeout) {
        if (!begin()) {
            return;
        }
        try {
            Replica.Change change =
                    replica.awaitFirstChange(feed.keyspace(), feed.range(), feed.readRevision(), timeout);
            feed.skip(change.unchangedUpTo());
        } finally {
            end();
        }
    }

    /**
     * As {@link #await(Replica, Duration)}, without a thread.
     *
     * @param again run once, on any thread, when there may be something to see, the time is over or the node stops
     */
    void rest(Replica replica, Duration timeout, Runnable again) {
        long read = feed.readRevision(); // who goes on may be reading already
        var wait = new CompletableFuture<Replica.Registration>();
        synchronized (this) {
            resting = Optional.of(again);
            lastWait = wait;
        }
        if (stopping.getAsBoolean()) {
            wake();
        } else {
            wait.complete(replica.awaitFirstChange(feed.keyspace(), feed.range(), read, timeout, this::goOn));
        }
    }

    private void goOn(Replica.Change change) {
        Optional<Runnable> again;
        synchronized (this) {
            again = resting;
            resting = Optional.empty();
            told = again.isPresent() ? change : told;
        }
        again.ifPresent(Runnable::run);
    }

    /** After a rest: passes over the revisions that changed nothing in the range. */
    synchronized void skipUnchanged() {
        feed.skip(told.unchangedUpTo());
        delivered();
    }

    /** @return false when the node stops, which must not be slept through */
    private synchronized boolean begin() {
        if (stopping.getAsBoolean()) {
            return false;
        }
        waiting = Thread.currentThread();
        return true;
    }

    /** The flag was meant for the wait; it must not reach what is written next. */
    private synchronized void end() {
        waiting = NOBODY;
        Thread.interrupted();
    }

    /** Ends its wait, if it waits. Any thread. */
    void wake() {
        CompletableFuture<Replica.Registration> wait;
        synchronized (this) {
            wait = lastWait;
            if (waiting != NOBODY) {
                waiting.interrupt();
            }
        }
        var unused = wait.thenAccept(Replica.Registration::cancel);
        goOn(new Replica.Change(true, 0));
    }

    @Override
    public void close() {
        closed.accept(this);
    }
}
