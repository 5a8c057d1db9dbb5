package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.service.WorkerPool;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** What clients do, and how the history of it is judged. An object serves one run; {@link #next} is called by many threads. */
public interface Workload extends AutoCloseable {

    /** Called once before anything else, for workloads that need more of the cluster than its API. The nodes may not be ready yet. */
    default void attach(Cluster cluster) {}

    /** Returns the service that the nodes call in this workload, if there is one. */
    default Optional<WorkerPool> service() {
        return Optional.empty();
    }

    /**
     * Brings the cluster into the state that the operations need. Called before clients work, until it returns true.
     *
     * @param nodes all nodes of the cluster
     */
    default boolean prepare(List<NodeClient> nodes) {
        return true;
    }

    /**
     * Returns the next operation of a client.
     *
     * @param client its number, from 0
     */
    Call next(int client, Random random);

    /** Prepares what {@link #duringOutage} needs. It is called while all nodes are ready, before a fault whose victims are still unknown. */
    default void beforeOutage() {}

    /** Returns operations that judge the outage of one node while the majority accepts writes. The fault lasts until they have ended. */
    default List<OutageCheck> duringOutage(NodeClient victim, NodeClient survivor) {
        return List.of();
    }

    /** Returns operations that judge a running node from the moment at which it loses its quorum. The fault lasts until they have ended. */
    default List<Call> whileCutOff(NodeClient node) {
        return List.of();
    }

    /** An operation, and the node to which the suite sends it. */
    record OutageCheck(Call call, NodeClient node) {}

    /** Returns what is read through every node after all faults have ended. */
    List<Call> lastReads();

    /** Returns how the history of a key shows a write that was never answered, by its {@code info} event; nothing when no history can show it. */
    default Optional<Trace> trace(HistoryEvent unanswered) {
        return Optional.empty();
    }

    /** Says what the checker verifies, as a clause for the report. */
    default String guarantee() {
        return "the history satisfies the workload's checker";
    }

    /** Returns the workload's writes and reads. A run waits for them after each recovery, so they must be frequent in a healthy cluster. */
    default List<RequiredOperation> requiredOperations() {
        return List.of(new RequiredOperation("any operation", (call, completion) -> true));
    }

    /** Returns the judge of the history. */
    Checker checker();

    /** Removes what the workload left on this machine, and in the cluster where it would disturb later runs. */
    @Override
    default void close() {}
}
