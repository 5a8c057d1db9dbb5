package dev.parley.http.api.watch;

import dev.parley.store.command.Submission;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A replica that a test can cut off, and that shows what its watchers hold. Like the tables, it decodes a record for each reader. */
final class WatchedReplica implements Replica {
    final AtomicInteger openViews = new AtomicInteger();
    final AtomicInteger linearizableReads = new AtomicInteger();
    final Queue<WeakReference<Key>> decodedKeys = new ConcurrentLinkedQueue<>();
    volatile boolean isCutOff;
    volatile Runnable beforeLinearizableRead = () -> {};
    private final Replica replica;

    WatchedReplica(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        replica.submit(submission, timeout, answered);
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        if (!stale) {
            linearizableReads.incrementAndGet();
            beforeLinearizableRead.run();
        }
        if (!stale && isCutOff) {
            answered.accept(new Reading.Unavailable(Refusal.NO_QUORUM));
        } else {
            replica.read(
                    stale,
                    revisionMin,
                    timeout,
                    reading -> answered.accept(
                            reading instanceof Reading.Ready ready
                                    ? new Reading.Ready(new CountedView(ready.view()), 0)
                                    : reading));
        }
    }

    /** While it is cut off, waits are short, so that watchers notice when a test advances the clock. */
    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        return replica.awaitFirstChange(keyspace, range, since, isCutOff ? Duration.ofMillis(20) : timeout, answered);
    }

    @Override
    public Optional<StateView> view() {
        return replica.view().map(CountedView::new);
    }

    @Override
    public Status status() {
        return replica.status();
    }

    private final class CountedView implements StateView, ReadThrough {
        private final StateView source;
        private boolean isClosed;

        CountedView(StateView source) {
            this.source = source;
            openViews.incrementAndGet();
        }

        @Override
        public StateView source() {
            return source;
        }

        @Override
        public Optional<RevisionRecord> revision(long revision) {
            Optional<RevisionRecord> copy =
                    source.revision(revision).map(record -> RevisionRecord.decode(revision, record.encode()));
            copy.ifPresent(
                    record -> record.changes().forEach(change -> decodedKeys.add(new WeakReference<>(change.key()))));
            return copy;
        }

        @Override
        public StateStore.Position position() {
            return source.position();
        }

        @Override
        public UUID store() {
            return source.store();
        }

        @Override
        public void close() {
            openViews.addAndGet(isClosed ? 0 : -1);
            isClosed = true;
            source.close();
        }
    }
}
