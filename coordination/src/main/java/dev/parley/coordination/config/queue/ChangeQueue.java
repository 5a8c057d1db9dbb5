package dev.parley.coordination.config.queue;

import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Reserve;
import dev.parley.store.replica.Replica;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One node's queue of configuration changes. Thread-safe. */
public final class ChangeQueue {
    static final Reserve WAITING = Reserve.above(CountedLimit.WAITING_CHANGES);

    final LocalChangeOrder local;
    final ClusterChangeOrder cluster;
    final AbsentVoters absentVoters;
    final HolderAccount waiting = new HolderAccount();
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
    public ChangeTurn newTurn(Claimant claimant, ChangedPaths paths, long latestStart, Runnable beforeWait) {
        return new ChangeTurn(this, claimant, paths, latestStart, beforeWait);
    }

    public long waitingCount() {
        return waiting.total();
    }

    public List<Holding> largestHolders() {
        return waiting.largestUsers();
    }

    /** How many changes may wait for one service, which must leave room in the queue for the others. */
    static long aheadMax(Claimant claimant, long held) {
        return WAITING.maxFor(claimant, held + 1) / 2;
    }
}
