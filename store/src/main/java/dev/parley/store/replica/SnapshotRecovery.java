package dev.parley.store.replica;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.log.LogIndex;
import dev.parley.store.proof.HistoryChain;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Replaces a state that the log cannot continue, or that is damaged, by a snapshot from another node. Until that is here,
 * the cluster must know what is durable on this node, because its last report may say more. Confined to the owner thread.
 */
final class SnapshotRecovery {
    private final String node;
    private final UUID log;
    private final StateStore store;
    private final SnapshotSource snapshots;
    private final SessionState session;
    private final Readiness readiness;
    private final Pipeline pipeline;
    private final Consumer<StateStore.Incoming> arrived;
    private boolean declared;

    /** @param arrived takes the snapshot on the owner thread, and calls {@link #install} */
    SnapshotRecovery(
            String node,
            UUID log,
            StateStore store,
            SnapshotSource snapshots,
            SessionState session,
            Readiness readiness,
            Pipeline pipeline,
            Consumer<StateStore.Incoming> arrived) {
        this.node = node;
        this.log = log;
        this.store = store;
        this.snapshots = snapshots;
        this.session = session;
        this.readiness = readiness;
        this.pipeline = pipeline;
        this.arrived = arrived;
    }

    /** The log no longer has the entries up to {@code trimmed}, and this node has not applied them all. */
    void begin(long trimmed, long nowNanos) {
        // The tables may be set aside, and should then hold everything that this node has applied.
        store.requestFlush();
        long applied = store.position().applied().value();
        begin(
                trimmed,
                "the log was trimmed up to entry " + trimmed + ", but this node has only applied entries up to "
                        + applied,
                nowNanos);
    }

    /** Something in the tables does not verify, so nothing is served from them any more. */
    void begin(String damage, long nowNanos) {
        if (readiness.damaged(damage)) {
            declared = false;
            begin(0, "the tables are damaged: " + damage, nowNanos);
        }
    }

    private void begin(long above, String why, long nowNanos) {
        if (session.onBehind(nowNanos)) {
            snapshots.fetch(new SnapshotSource.Wanted(log, new LogIndex(above), why), arrived);
        }
    }

    void sessionEnded() {
        declared = false;
    }

    /**
     * Proposes once in a session to record what is durable here. This node cannot apply the entry, so it learns the
     * outcome, if at all, from the snapshot.
     */
    void declareStore(long nowNanos, long wallMillis) {
        if (declared || !pipeline.isDrained()) {
            return;
        }
        if (!pipeline.hasWriter()) {
            pipeline.sendOpen(nowNanos);
            return;
        }
        declared = true;
        pipeline.resendAll(nowNanos);
        long durable = readiness.isDamaged() ? 0 : store.durable().applied().value();
        Submission declaration = Submission.of(new MemberCommand.DeclareStore(node, store.id(), durable));
        pipeline.sendNew(
                List.of(new PendingRequest(
                        declaration,
                        EntryCodec.encodeSubmission(declaration),
                        PendingRequest.NO_DEADLINE,
                        result -> {})),
                nowNanos,
                wallMillis);
    }

    /** Returns false, and changes nothing, if the snapshot comes from a history that has diverged from this node's history. */
    boolean install(StateStore.Incoming incoming) {
        Optional<StateStore.Replaced> former = judgeOwnState(incoming.history());
        if (former.isEmpty()) {
            return false;
        }
        store.install(incoming, former.get());
        session.onInstalled(readiness.isDamaged());
        readiness.repaired();
        pipeline.stateReplaced();
        declared = false;
        return true;
    }

    private Optional<StateStore.Replaced> judgeOwnState(HistoryChain incoming) {
        if (readiness.isDamaged()) {
            return Optional.of(StateStore.Replaced.DAMAGED);
        }
        if (incoming.isEmpty() || store.position().revision() == 0) {
            // Either the cluster has no chain yet, or this node has nothing to lose.
            return Optional.of(StateStore.Replaced.OUTDATED);
        }
        try {
            return switch (HistoryChain.read(store.map()).relationTo(incoming)) {
                case CONSISTENT -> Optional.of(StateStore.Replaced.OUTDATED);
                case UNKNOWN -> Optional.of(StateStore.Replaced.UNVERIFIED);
                case DIVERGED -> Optional.empty();
            };
        } catch (DamagedTables damage) {
            return Optional.of(StateStore.Replaced.DAMAGED);
        }
    }
}
