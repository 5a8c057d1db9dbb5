package dev.parley.http.server;

import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Counts the work that watches cause at a replica. */
public final class MeteredReplica implements Replica {
    private final Replica replica;
    private final Map<Integer, Keyspace> waiting = new ConcurrentHashMap<>();
    private final AtomicInteger registrations = new AtomicInteger();
    private final AtomicInteger lookups = new AtomicInteger();

    public MeteredReplica(Replica replica) {
        this.replica = replica;
    }

    /** The waits that are neither answered nor canceled. */
    public int waiting(Keyspace keyspace) {
        return Collections.frequency(waiting.values(), keyspace);
    }

    /** All waits so far, plus the revisions and system cells that were read through {@link #view}. */
    public int work() {
        return registrations.get() + lookups.get();
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        int number = registrations.incrementAndGet();
        waiting.put(number, keyspace);
        Registration registration = replica.awaitFirstChange(keyspace, range, since, timeout, change -> {
            answered.accept(change);
            waiting.remove(number);
        });
        return () -> {
            registration.cancel();
            waiting.remove(number);
        };
    }

    @Override
    public Optional<StateView> view() {
        return replica.view().map(view -> new MeteredView(view, lookups));
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        replica.submit(submission, timeout, answered);
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        replica.read(stale, revisionMin, timeout, answered);
    }

    @Override
    public Status status() {
        return replica.status();
    }

    private record MeteredView(StateView source, AtomicInteger lookups) implements StateView, ReadThrough {
        @Override
        public Optional<RevisionRecord> revision(long revision) {
            lookups.incrementAndGet();
            return source.revision(revision);
        }

        @Override
        public Optional<Bytes> cell(Bytes name) {
            lookups.incrementAndGet();
            return source.cell(name);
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
            source.close();
        }
    }
}
