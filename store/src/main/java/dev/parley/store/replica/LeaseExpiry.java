package dev.parley.store.replica;

import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.replica.LeaseClocks.RunOut;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.state.StateMachine.Answer;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.view.Leases;
import java.time.Duration;
import java.util.List;

/**
 * Expires leases on the leader: it follows grants and keepalives as they are applied, proposes the end of each lease
 * whose time ran out, and checkpoints how long the others have left, so that the next leader goes on from there.
 * Confined to the owner thread.
 */
final class LeaseExpiry {
    private static final long CHECKPOINT_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int LEASES_PER_CHECKPOINT_MAX = 2_000;

    /** Bounds what is proposed at once, so that the end of many leases does not delay the writes of clients. */
    private static final int EXPIRIES_IN_FLIGHT_MAX = 1_024;

    private final LeaseClocks clocks = new LeaseClocks();
    private final NodeDuties.Proposer proposer;
    private long epoch;
    private long nextCheckpointNanos;
    private boolean checkpointing;
    private int expiriesInFlight;

    LeaseExpiry(NodeDuties.Proposer proposer) {
        this.proposer = proposer;
    }

    /** This node leads in a new epoch, so the clocks start from the last checkpoint. It soon writes down what it gives each lease. */
    void start(MapView state, long newEpoch, long nowNanos) {
        epoch = newEpoch;
        clocks.start(state, nowNanos);
        nextCheckpointNanos = nowNanos;
    }

    void stop() {
        clocks.clear();
    }

    /** Proposes what is due. */
    void perform(long nowNanos) {
        expire(nowNanos);
        checkpoint(nowNanos);
    }

    private void expire(long nowNanos) {
        List<RunOut> due = clocks.runOut(nowNanos, EXPIRIES_IN_FLIGHT_MAX - expiriesInFlight);
        for (RunOut runOut : due) {
            proposer.propose(new LeaderCommand.ExpireLease(epoch, runOut.lease(), runOut.keepalives()), result -> {
                expiriesInFlight--;
                if (!(result instanceof Result.Decided)) {
                    clocks.notEnded(runOut);
                }
            });
            expiriesInFlight++; // only now, because proposing reads the tables, which may throw
        }
    }

    private void checkpoint(long nowNanos) {
        if (checkpointing || nowNanos < nextCheckpointNanos) {
            return;
        }
        nextCheckpointNanos = nowNanos + CHECKPOINT_NANOS;
        if (!clocks.isEmpty()) {
            checkpointing = true;
            proposer.propose(
                    new LeaderCommand.CheckpointLeases(epoch, clocks.checkpoint(nowNanos, LEASES_PER_CHECKPOINT_MAX)),
                    result -> checkpointing = false);
        }
    }

    /** An entry was applied while this node leads; {@code state} holds its changes. */
    void applied(Applier.Step.Done done, MapView state, long nowNanos) {
        for (RevisionRecord record : done.revisions()) {
            for (RevisionRecord.Change change : record.changes()) {
                if (change.keyspace() == Keyspace.LEASE) {
                    leaseChanged(Long.parseLong(change.key().toString()), state, nowNanos);
                } else if (change.keyspace() == Keyspace.LOCK) {
                    lockGranted(LockName.leaseOf(change.key()), state, nowNanos);
                }
            }
        }
        if (done.applied() instanceof Applied.Batch(long writer, long number, List<Answer> answers, var revisions)) {
            answers.forEach(answer -> answer.kept().ifPresent(outcome -> keptAlive(outcome, nowNanos)));
        }
    }

    private void leaseChanged(long id, MapView state, long nowNanos) {
        Leases.find(state, id).ifPresentOrElse(lease -> clocks.granted(lease, nowNanos), () -> clocks.ended(id));
    }

    /** The time of a lease that was made for one lock begins anew when the lock is granted. */
    private void lockGranted(long id, MapView state, long nowNanos) {
        Leases.find(state, id).filter(Leases.Lease::own).ifPresent(lease -> clocks.granted(lease, nowNanos));
    }

    private void keptAlive(Outcome outcome, long nowNanos) {
        if (outcome instanceof Outcome.LeaseKept kept) {
            clocks.kept(kept.lease(), kept.ttl(), kept.keepalives(), nowNanos);
        }
    }
}
