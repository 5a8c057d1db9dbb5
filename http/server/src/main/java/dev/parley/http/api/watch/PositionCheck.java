package dev.parley.http.api.watch;

import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Confirms that a node with watchers still follows the cluster. A quiet stream tells its client that nothing has changed, which a node that
 * is cut off cannot know. One periodic linearizable read serves all watchers of the node. Thread-safe.
 */
public final class PositionCheck {
    /** Longer than an election, and longer than the time between bookmarks, so a healthy node wakes no watcher for this check. */
    static final Duration UNCONFIRMED_MAX = Duration.ofSeconds(20);

    static final String FAILURE = "This node cannot confirm that it is current. Continue on another node.";

    private static final Duration READ_TIMEOUT = UNCONFIRMED_MAX.dividedBy(2);
    private static final Executor TIMER = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS, Runnable::run);

    /** When one watch has to end. */
    @FunctionalInterface
    interface Deadline {
        Deadline NEVER = () -> Duration.ofDays(1);

        /** How long the watch may wait before it asks again. It ends unless that is positive. */
        Duration left();
    }

    private final Replica replica;
    private final LongSupplier nanos;
    private final BooleanSupplier isWatched;
    private final Executor timer;
    private volatile boolean isRunning;

    /** When the first read after the last successful one began. */
    private volatile OptionalLong unconfirmedSince = OptionalLong.empty();

    public PositionCheck(Replica replica, LongSupplier nanos, WatcherRegistry watches) {
        this(replica, nanos, watches::hasWatchers, TIMER);
    }

    PositionCheck(Replica replica, LongSupplier nanos, BooleanSupplier isWatched, Executor timer) {
        this.replica = replica;
        this.nanos = nanos;
        this.isWatched = isWatched;
        this.timer = timer;
    }

    /** The deadline of a watch that begins now. Each watch gets the full time, so clients reconnect rarely while no node has a quorum. */
    Deadline begin(boolean isStale) {
        long began = nanos.getAsLong();
        return isStale ? Deadline.NEVER : () -> left(began);
    }

    private Duration left(long began) {
        if (!isRunning) {
            start();
        }
        OptionalLong since = unconfirmedSince;
        if (since.isEmpty()) {
            return UNCONFIRMED_MAX;
        }
        long now = nanos.getAsLong();
        return UNCONFIRMED_MAX.minusNanos(Math.min(now - began, now - since.getAsLong()));
    }

    private void start() {
        synchronized (this) {
            if (isRunning) {
                return;
            }
            isRunning = true;
        }
        timer.execute(this::confirm);
    }

    private synchronized boolean stopIfUnwatched() {
        isRunning = false; // first, so that a new watcher either is seen here or starts the check again
        isRunning = isWatched.getAsBoolean();
        if (!isRunning) {
            unconfirmedSince = OptionalLong.empty();
        }
        return !isRunning;
    }

    private void confirm() {
        if (stopIfUnwatched()) {
            return;
        }
        if (unconfirmedSince.isEmpty()) {
            unconfirmedSince = OptionalLong.of(nanos.getAsLong());
        }
        replica.read(false, 0, READ_TIMEOUT, reading -> {
            if (reading instanceof Replica.Reading.Ready) {
                unconfirmedSince = OptionalLong.empty();
            }
            timer.execute(this::confirm);
            reading.close();
        });
    }
}
