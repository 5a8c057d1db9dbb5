package dev.parley.http.server;

import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** A replica whose answers a test sets. */
public final class FixedReplica implements Replica {
    private final Function<Submission, Result> results;
    private final Reading reading;
    private final BooleanSupplier ready;

    public FixedReplica(Function<Submission, Result> results, Reading reading) {
        this(results, reading, () -> true);
    }

    public FixedReplica(Function<Submission, Result> results, Reading reading, BooleanSupplier ready) {
        this.results = results;
        this.reading = reading;
        this.ready = ready;
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        answered.accept(results.apply(submission));
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        answered.accept(reading);
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        answered.accept(new Change(false, since));
        return Registration.NONE;
    }

    @Override
    public Optional<StateView> view() {
        return reading instanceof Reading.Ready(StateView view, long age) ? Optional.of(view) : Optional.empty();
    }

    @Override
    public Status status() {
        return new Status(ready.getAsBoolean(), ready.getAsBoolean(), true, true, 1, 7, 77, 0, List.of(), "");
    }
}
