package dev.parley.coordination.process.callback;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Kind.StartFault;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Workers;
import dev.parley.store.view.Workers.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Records workers through this node's replica. */
public record ReplicaWorkerLog(Replica replica) implements WorkerLog {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    @Override
    public long begin(Assignment assignment, String url) {
        long previous = workerToken(assignment);
        var command = new WorkerCommand.BeginWorker(assignment.name(), assignment.token(), previous, url);
        while (!(replica.submit(Submission.of(command), TIMEOUT) instanceof Result.Decided)) {
            if (!Pauses.pause(RETRY_PAUSE)) {
                throw new StartFault("the cluster did not issue a fencing token in time");
            }
        }
        long token = workerToken(assignment);
        if (token == previous) {
            throw displaced();
        }
        return token;
    }

    private long workerToken(Assignment assignment) {
        return read(view -> Processes.placement(view, assignment.name(), assignment.node()))
                .flatMap(Function.identity())
                .filter(placement -> placement.token() == assignment.token())
                .orElseThrow(ReplicaWorkerLog::displaced)
                .workerToken();
    }

    private static StartFault displaced() {
        return new StartFault("the process is no longer placed on this node");
    }

    @Override
    public List<Worker> orphans(String name) {
        return read(view -> Workers.of(view, name).stream()
                        .filter(worker -> !worker.isUnconfirmed() && !worker.isNodeLive(view))
                        .toList())
                .orElse(List.of());
    }

    @Override
    public CompletableFuture<Boolean> write(WorkerCommand command) {
        var applied = new CompletableFuture<Boolean>();
        replica.submit(Submission.of(command), TIMEOUT, result -> applied.complete(result instanceof Result.Decided));
        return applied;
    }

    @Override
    public boolean isLeaseLive(long lease) {
        return read(view -> Leases.find(view, lease).isPresent()).orElse(true);
    }

    /** Empty while the node has no state. */
    <T> Optional<T> read(Function<StateView, T> query) {
        return replica.view().map(view -> {
            try (view) {
                return query.apply(view);
            }
        });
    }
}
