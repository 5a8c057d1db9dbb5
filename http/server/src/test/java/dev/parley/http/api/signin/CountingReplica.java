package dev.parley.http.api.signin;

import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Counts the commands and the linearizable reads of servers, since both can append to the log. The log's own position would also count the
 * leader's ticks, and the keys that the servers fetch in the background.
 */
record CountingReplica(Replica replica, AtomicInteger logRequests) implements Replica {
    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        if (!(submission.command() instanceof IssuerCommand.StoreKeys)) {
            logRequests.incrementAndGet();
        }
        replica.submit(submission, timeout, answered);
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        if (!stale) {
            logRequests.incrementAndGet();
        }
        replica.read(stale, revisionMin, timeout, answered);
    }

    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        return replica.awaitFirstChange(keyspace, range, since, timeout, answered);
    }

    @Override
    public Optional<StateView> view() {
        return replica.view();
    }

    @Override
    public Status status() {
        return replica.status();
    }
}
