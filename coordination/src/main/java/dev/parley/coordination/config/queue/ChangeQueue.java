package dev.parley.coordination.config.queue;

import dev.parley.store.replica.Replica;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One node's queue of configuration changes. Thread-safe. */
public final class ChangeQueue {
    static final int WAITING_MAX = 1_000;

    final LocalChangeOrder local;
    final ClusterChangeOrder cluster;
    final AbsentVoters absentVoters;
    final Semaphore waitingRoom = new Semaphore(WAITING_MAX);
    final LongSupplier nanos;

    /** @param unreachable the members that do not answer this node's probes */
    public ChangeQueue(Replica replica, String node, Supplier<Set<String>> unreachable, LongSupplier nanos) {
        this.local = new LocalChangeOrder(nanos);
        this.cluster = new ClusterChangeOrder(replica, node, unreachable, nanos);
        this.absentVoters = new AbsentVoters(unreachable);
        this.nanos = nanos;
    }

    /**
     * @param latestStart the time after which the change no longer waits or tries again
     * @param beforeWait runs before each wait, and may refuse the change by throwing
     */
    public ChangeTurn newTurn(ChangedPaths paths, long latestStart, Runnable beforeWait) {
        return new ChangeTurn(this, paths, latestStart, beforeWait);
    }
}
