package dev.parley.coordination.process.callback;

import dev.parley.coordination.process.Assignment;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.view.Workers.Worker;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the kind {@code callback} keeps in the replicated state about its {@linkplain dev.parley.store.view.Workers workers}. Any thread. */
public interface WorkerLog {
    /**
     * Records that a start request is about to be sent, and returns its fencing token. Blocks until then, or until it is interrupted.
     *
     * @throws dev.parley.coordination.process.Kind.StartFault if the request must not be sent
     */
    long begin(Assignment assignment, String url);

    /** The workers of a process whose nodes have left the cluster, and that nobody has asked to stop since. */
    List<Worker> orphans(String name);

    /** Completes with whether the command was applied, and never exceptionally. */
    CompletableFuture<Boolean> write(WorkerCommand command);

    /** Whether the lease exists, as far as this node knows. True while the node has no state. */
    boolean isLeaseLive(long lease);
}
