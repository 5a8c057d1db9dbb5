package dev.parley.http.api.read;

import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The replica as a client of the configuration sees it that says who it is, see {@link ClientMap}.
 *
 * @param reader is told which new values the client is shown
 */
public record ClientReplica(Replica replica, ConfigClient client, ClientMap.Reader reader) implements Replica {
    /** @param source what the client sees of the state */
    private record ClientView(StateView state, ClientMap source) implements StateView, ReadThrough {
        /** A large record is decoded within a turn, and must not stay in memory during a wait for the next one. */
        @Override
        public Optional<RevisionRecord> revision(long revision) {
            return state.revision(revision).map(record -> Turns.exempt(() -> source.seen(record)));
        }

        @Override
        public StateStore.Position position() {
            return state.position();
        }

        @Override
        public UUID store() {
            return state.store();
        }

        @Override
        public long configUnchangedSince() {
            return state.configUnchangedSince();
        }

        @Override
        public void close() {
            state.close();
        }
    }

    private StateView seen(StateView state) {
        return new ClientView(state, new ClientMap(state, client, reader));
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        replica.submit(submission, timeout, answered);
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        replica.read(
                stale,
                revisionMin,
                timeout,
                reading -> answered.accept(
                        reading instanceof Reading.Ready(var view, var ageMillis)
                                ? new Reading.Ready(seen(view), ageMillis)
                                : reading));
    }

    /** Who waits for a path's trail is told of its stable value, too. */
    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        Keyspace awaited = keyspace == Keyspace.CONFIG ? Keyspace.CONFIG_TRAIL : keyspace;
        return replica.awaitFirstChange(awaited, range, since, timeout, answered);
    }

    @Override
    public Optional<StateView> view() {
        return replica.view().map(this::seen);
    }

    @Override
    public Optional<UUID> log() {
        return replica.log();
    }

    @Override
    public Status status() {
        return replica.status();
    }
}
