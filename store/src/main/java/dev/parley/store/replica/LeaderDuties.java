package dev.parley.store.replica;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.log.LogIndex;
import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.LogSize;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.RevisionAges;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * What the leader does for the cluster: it moves the agreed clock, trims the log, compacts old history, raises the format
 * level, counts for new quotas and {@linkplain LeaseExpiry expires leases}. It only proposes; whether this node still leads is decided when a
 * command is applied. At most one command of a kind is in flight, except for the ends of leases. Confined to the owner
 * thread.
 */
final class LeaderDuties {
    private static final long TICK_NANOS = Duration.ofSeconds(1).toNanos();

    /** The same while there are no new revisions, whose age the clock measures, and no roll-outs, whose stages end by it. Below {@link Limits#AGE_PER_TICK_MAX}. */
    private static final long IDLE_TICK_NANOS = Duration.ofSeconds(8).toNanos();

    /** How often to look for what only time makes due, while no entry is applied. */
    private static final long LOOK_NANOS = Duration.ofSeconds(1).toNanos();

    /** Trimming fewer entries is not worth the entry that it takes. */
    private static final long TRIM_ENTRIES_MIN = 256;

    /** The same while the log is at least half full. */
    private static final long TRIM_ENTRIES_MIN_PRESSED = 32;

    /** When so many entries follow one, it can be trimmed, and no longer counts. */
    private static final int ENTRIES_PASSING =
            (int) (Limits.ENTRIES_KEPT_MIN + LogSize.BLOCK_ENTRIES + TRIM_ENTRIES_MIN_PRESSED);

    /** Every compaction has all nodes look through their tables, so it must not happen more often. */
    private static final long COMPACTION_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * A new cluster stays at the lowest served format level for so long while it waits for the nodes that the configuration names. One of
     * them may read less than those that have registered, and would be locked out.
     */
    private static final long REGISTERED_WITHIN_NANOS = Duration.ofMinutes(1).toNanos();

    private final LeaseExpiry leases;
    private final TrimPolicy trimPolicy = new TrimPolicy();
    private final NodeDuties.Proposer proposer;
    private final IntConsumer padLog;
    private final ReplicatedLog log;
    private final long logBytesPressed;
    private final ReplicaConfig.History history;
    private final int expectedNodes;

    private long epoch;
    private long leadsSinceNanos;
    private long tickedNanos;
    private long tickedRevision = -1;
    private long lookedNanos;
    private long lookedAtIndex = -1;
    private long nextCompactionNanos;
    private long collectedUpTo;
    private boolean ticking;
    private boolean trimming;
    private boolean compacting;
    private boolean raising;
    private boolean counting;

    /** @param padLog appends that many empty entries */
    LeaderDuties(NodeDuties.Proposer proposer, IntConsumer padLog, ReplicatedLog log, ReplicaConfig config) {
        this.padLog = padLog;
        this.leases = new LeaseExpiry(proposer);
        this.proposer = proposer;
        this.log = log;
        this.logBytesPressed = config.logBytesMax() / 2;
        this.history = config.history();
        this.expectedNodes = config.expectedNodes();
    }

    LeaseExpiry leases() {
        return leases;
    }

    /**
     * Proposes what is due.
     *
     * @param currentEpoch in which this node leads; another one than before starts the measurements anew
     * @param appliedIndex last entry that this node has applied
     * @param wallMillis wall clock, Unix
     */
    void perform(MapView state, long currentEpoch, long appliedIndex, long nowNanos, long wallMillis) {
        if (epoch != currentEpoch) {
            epoch = currentEpoch;
            leadsSinceNanos = nowNanos;
            leases.start(state, epoch, nowNanos);
        }
        tick(state, nowNanos, wallMillis);
        leases.perform(nowNanos);
        if (appliedIndex != lookedAtIndex || nowNanos - lookedNanos >= LOOK_NANOS) {
            lookedAtIndex = appliedIndex;
            lookedNanos = nowNanos;
            trim(state, appliedIndex, nowNanos);
            compact(state, nowNanos);
            raiseFormatLevel(state, nowNanos);
            countQuotas(state);
            collect(ClusterState.trimPoint(state));
        }
    }

    /** This node does not lead, so what it measured as a leader is out of date. */
    void stop() {
        epoch = 0;
        leases.stop();
        trimPolicy.clear();
    }

    private void tick(MapView state, long nowNanos, long wallMillis) {
        if (ticking || tickedRevision >= 0 && nowNanos - tickedNanos < TICK_NANOS) {
            return;
        }
        long revision = ClusterState.revision(state);
        boolean idle = revision == tickedRevision && Rollouts.underWay(state).isEmpty();
        if (!idle || nowNanos - tickedNanos >= IDLE_TICK_NANOS) {
            ticking = true;
            tickedNanos = nowNanos;
            tickedRevision = revision;
            proposer.propose(new LeaderCommand.Tick(epoch, wallMillis), result -> ticking = false);
        }
    }

    private void trim(MapView state, long appliedIndex, long nowNanos) {
        long trimmed = ClusterState.trimPoint(state);
        boolean pressed = ClusterState.logBytes(state) >= logBytesPressed;
        long allowed = trimPolicy.upTo(Members.all(state), Members.trimmable(state), pressed, nowNanos);
        long upTo = Math.min(allowed, appliedIndex - Limits.ENTRIES_KEPT_MIN);
        long entriesMin = pressed ? TRIM_ENTRIES_MIN_PRESSED : TRIM_ENTRIES_MIN;
        if (!trimming && upTo - trimmed >= entriesMin) {
            trimming = true;
            proposer.propose(new LeaderCommand.Trim(epoch, upTo), result -> trimming = false);
        }
        // A few dozen large entries fill the log, but the newest entries are never trimmed. Without padding behind
        // them, they would
        // keep the log full for good.
        if (pressed && appliedIndex - trimmed < ENTRIES_PASSING) {
            padLog.accept((int) (ENTRIES_PASSING - (appliedIndex - trimmed)));
        }
    }

    /** Deletes the entries that the applied state no longer needs. */
    private void collect(long trimPoint) {
        if (trimPoint > collectedUpTo) {
            collectedUpTo = trimPoint;
            log.collect(new LogIndex(trimPoint));
        }
    }

    private void compact(MapView state, long nowNanos) {
        if (compacting || nowNanos < nextCompactionNanos) {
            return;
        }
        nextCompactionNanos = nowNanos + COMPACTION_NANOS;
        long tooOld = history.age().isZero() ? 0 : RevisionAges.newestAt(state, history.age());
        long tooMany = history.revisions() == 0
                ? 0
                : RevisionGap.back(state, ClusterState.revision(state), history.revisions());
        long upTo = Math.max(tooOld, tooMany);
        if (upTo > ClusterState.compactionRevision(state)) {
            compacting = true;
            proposer.propose(new LeaderCommand.ForgetHistory(epoch, upTo), result -> compacting = false);
        }
    }

    private void countQuotas(MapView state) {
        if (!counting
                && Quotas.progress(state).stream().anyMatch(one -> one.next().isPresent())) {
            countOn();
        }
    }

    /** One command after the other, each in a batch with what others write, until all is counted. */
    private void countOn() {
        counting = true;
        proposer.propose(new LeaderCommand.CountQuotas(epoch), result -> {
            counting = false;
            if (result instanceof Result.Decided(Outcome.Acknowledged done, long revision)) {
                countOn();
            }
        });
    }

    private void raiseFormatLevel(MapView state, long nowNanos) {
        List<Member> members = Members.all(state);
        int readByAll = members.stream().mapToInt(Member::formatLevel).min().orElse(0);
        boolean isComplete = members.size() >= expectedNodes || nowNanos - leadsSinceNanos >= REGISTERED_WITHIN_NANOS;
        int level = isComplete ? readByAll : Math.min(readByAll, EntryCodec.LOWEST_SERVED_LEVEL);
        if (!raising && level > ClusterState.formatLevel(state)) {
            raising = true;
            proposer.propose(new LeaderCommand.RaiseFormatLevel(epoch, level), result -> raising = false);
        }
    }
}
