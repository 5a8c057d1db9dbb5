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
import java.util.function.Consumer;

/** Shows a store as it is; nothing can be written through it. */
public record ReadyReplica(StateStore store) implements Replica {
    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        answered.accept(new Result.NotApplied(Refusal.NOT_READY));
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        answered.accept(new Reading.Ready(store.view(), 0));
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
    public Status status() {
        long applied = store.position().applied().value();
        return new Status(true, true, true, false, 0, applied, store.position().revision(), 0, List.of(), "");
    }
}
