package dev.parley.http.node;

import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Stale reads of what is on disk, for a node that has started while no ZooKeeper answers. How old it is cannot be known,
 * so its age counts from the start of the process and is a lower bound.
 */
final class OfflineReplica implements Replica {
    private final StateStore store;
    private final LongSupplier nanos;
    private final long sinceNanos;

    OfflineReplica(StateStore store, LongSupplier nanos, long sinceNanos) {
        this.store = store;
        this.nanos = nanos;
        this.sinceNanos = sinceNanos;
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        answered.accept(new Result.NotApplied(Refusal.NO_QUORUM));
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        StateView view = store.view();
        if (stale && view.position().revision() >= revisionMin) {
            answered.accept(new Reading.Ready(view, (nanos.getAsLong() - sinceNanos) / 1_000_000));
        } else {
            view.close();
            answered.accept(new Reading.Unavailable(Refusal.NO_QUORUM));
        }
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        answered.accept(new Change(false, since));
        return Registration.NONE;
    }

    @Override
    public Optional<StateView> view() {
        return Optional.of(store.view());
    }

    @Override
    public Optional<UUID> log() {
        return store.log();
    }

    @Override
    public Status status() {
        var position = store.position();
        return new Status(
                false, false, true, false, 0, position.applied().value(), position.revision(), 0, List.of(), "");
    }
}
