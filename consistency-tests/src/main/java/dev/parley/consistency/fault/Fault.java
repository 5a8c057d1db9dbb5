package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.service.WorkerPool;
import java.util.List;
import java.util.Random;

/** One way in which things go wrong. An object serves one run and is used by one thread at a time. */
public interface Fault {
    /** What the cluster must be able to have done to it. */
    Ability needs();

    /** Called before the first {@link #begin}, for faults whose steps depend on the clients' progress. */
    default void attach(FaultJournal journal) {}

    /** Called before the first {@link #begin} if the workload has a service, for faults that hit its workers. */
    default void aimAt(WorkerPool pool) {}

    /**
     * Makes things go wrong. Returns what was done to whom, for people, such as {@code n2} or {@code n1 | n2 n3}.
     *
     * @param random decides everything that is left to chance, so that a seed repeats it
     * @throws dev.parley.consistency.cluster.ClusterException when it could not be done
     */
    String begin(Cluster cluster, Random random);

    /**
     * Looks for proof that the fault took effect, and returns it in a few words; empty when there is none. Called once, before {@link #end}. A run whose
     * fault had no effect is no evidence that the cluster bears it.
     */
    String evidence(Cluster cluster);

    /**
     * Returns the machines that the active fault has taken out of the cluster, provided that all other machines are unharmed and connected to each
     * other. The list is empty for other faults, during which availability is not judged.
     */
    default List<Machine> victims() {
        return List.of();
    }

    /** Returns the running nodes that the active fault certainly keeps from reaching a majority of the voters. */
    default List<Machine> cutOff(Cluster cluster) {
        return List.of();
    }

    /** Repairs everything. May be called when nothing is wrong. */
    void end(Cluster cluster);
}
