package dev.parley.http.etcd;

import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Keeps past revisions readable while a large response is sent.
 *
 * <p>An open view holds memtables and files that the store no longer needs. So each read moves on to the newest view, unless compaction has
 * removed the revisions from it, and the view is released when the client stops reading. Only a client that pauses during a compaction
 * loses its response.
 */
final class PinnedView implements AutoCloseable {
    static final Duration IDLE_MAX = Duration.ofSeconds(10);

    private final Replica replica;
    private final Duration idleMax;
    private final UUID store;
    private final long newestRevision;
    private final ReentrantLock lock = new ReentrantLock();
    private Optional<StateView> held;
    private long oldestRevision;
    private long reads;

    /** Takes ownership of the view. */
    PinnedView(Replica replica, StateView view, Duration idleMax) {
        this.replica = replica;
        this.idleMax = idleMax;
        this.store = view.store();
        this.newestRevision = view.position().revision();
        this.oldestRevision = newestRevision;
        this.held = Optional.of(view);
    }

    /**
     * Declares a revision that will be read. Call it before the first {@link #read}.
     *
     * @param requested 0 for the revision of the first view
     * @return the revision to read at
     */
    long pin(long requested) {
        long revision = requested == 0 ? newestRevision : requested;
        oldestRevision = Math.min(oldestRevision, revision);
        return revision;
    }

    /**
     * @param reader must not wait for the client
     * @throws EtcdFailure if the pinned revisions are gone
     */
    <T> T read(Function<StateView, T> reader) {
        lock.lock();
        try {
            return reader.apply(advance());
        } finally {
            long read = ++reads;
            lock.unlock();
            CompletableFuture.delayedExecutor(idleMax.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> releaseIfIdleSince(read));
        }
    }

    private StateView advance() {
        StateView newest = replica.view().orElseThrow(EtcdFailure::stopped);
        boolean isSameStore = newest.store().equals(store);
        if (isSameStore && ClusterState.compactionRevision(newest) <= oldestRevision) {
            close();
            held = Optional.of(newest);
            return newest;
        }
        newest.close();
        return held.orElseThrow(isSameStore ? EtcdFailure::compacted : EtcdFailure::stopped);
    }

    private void releaseIfIdleSince(long read) {
        if (lock.tryLock()) { // a reader that holds the lock starts a new timer
            try {
                if (reads == read) {
                    close();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            held.ifPresent(StateView::close);
            held = Optional.empty();
        } finally {
            lock.unlock();
        }
    }
}
