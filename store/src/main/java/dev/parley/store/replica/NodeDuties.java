package dev.parley.store.replica;

import dev.parley.store.command.Command.SystemCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateStore;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Runs what a node does for the cluster without a request: it keeps its {@linkplain MemberRegistration registration}
 * true, {@linkplain LeaderElection claims leadership} when it should, and performs the {@linkplain LeaderDuties duties of
 * the leader} while it leads. Confined to the owner thread.
 */
final class NodeDuties {
    /** How often the agreed state is polled while the log is half full, so that a fast load is slowed in time. */
    private static final long PRESSED_POLL_NANOS = Duration.ofMillis(10).toNanos();

    /** How often the agreed state is polled while no entry is applied, so that an idle node costs next to nothing. */
    private static final long IDLE_POLL_NANOS = Duration.ofMillis(500).toNanos();

    /** While writes wait for the log to be trimmed, this many unflushed entries are worth a flush ahead of schedule. */
    private static final long EARLY_FLUSH_ENTRIES = 16;

    /** Proposes commands of the cluster itself. */
    @FunctionalInterface
    interface Proposer {
        /** @param whenKnown called once, on the owner thread, perhaps before this returns */
        void propose(SystemCommand command, Consumer<Result> whenKnown);
    }

    /**
     * What the agreed state said at the last poll.
     *
     * @param epoch in which this node leads; 0 when it does not
     * @param logBytes untrimmed bytes of the log
     * @param trimHeldBy nodes for which the log is kept longer than the others need it, most behind first
     */
    record Status(long epoch, long logBytes, List<String> trimHeldBy) {}

    private final long pollNanos;
    private final StateStore store;
    private final LogQuota quota;
    private final Proposer proposer;
    private final MemberRegistration registration;
    private final LeaderElection election;
    private final LeaderDuties leaderDuties;
    private Status status = new Status(0, 0, List.of());
    private long nextPollNanos;
    private long nextIdlePollNanos;
    private long polledAtIndex = -1;
    private boolean couldLead;
    private int formatLevel;

    NodeDuties(
            ReplicaConfig config,
            ReplicatedLog log,
            StateStore store,
            LogQuota quota,
            Supplier<UUID> ids,
            Proposer proposer,
            IntConsumer padLog) {
        this.pollNanos = config.timing().dutiesEvery().toNanos();
        this.store = store;
        this.quota = quota;
        this.proposer = proposer;
        this.registration = new MemberRegistration(config, store::id, quota, this::propose);
        this.election = new LeaderElection(config.node(), ids, this::propose);
        this.leaderDuties = new LeaderDuties(this::propose, padLog, log, config);
    }

    private void propose(SystemCommand command, Consumer<Result> whenKnown) {
        if (quota.admits(command)) {
            proposer.propose(command, whenKnown);
        } else {
            whenKnown.accept(new Result.NotApplied(Refusal.LOG_FULL));
        }
    }

    Status status() {
        return status;
    }

    MemberRegistration registration() {
        return registration;
    }

    /** Keeps the log's entries above an index until the log is half full. */
    void retainLog(OptionalLong above) {
        registration.retainLog(above);
    }

    /** Says whether this node should seek, and hold, the leadership. */
    void seekLeadership(boolean wanted) {
        if (election.seek(wanted)) {
            nextIdlePollNanos = nextPollNanos;
        }
    }

    /** Whether this node leaves the leadership to others for a while, because it was asked to resign. */
    boolean isCoolingDown(long nowNanos) {
        return election.isCoolingDown(nowNanos);
    }

    /** A new cluster serves nothing until its leader has raised the format level, so the steps up to that do not wait for the next poll. */
    boolean isUrgent() {
        return election.isWanted() && formatLevel < EntryCodec.LOWEST_SERVED_LEVEL;
    }

    /** Ends the leadership of this node: its connection to the log broke, or its state cannot be used. */
    void interrupted() {
        election.abandonClaim();
        status = new Status(0, status.logBytes(), status.trimHeldBy());
    }

    /** The state was replaced by one from another node. */
    void stateReplaced() {
        interrupted();
        registration.stateReplaced();
    }

    /**
     * Performs what is due.
     *
     * @param serving whether the node can propose at all
     * @param fitToLead whether its state is recent enough for a leader
     * @param wallMillis wall clock, Unix
     */
    void perform(boolean serving, boolean fitToLead, long nowNanos, long wallMillis) {
        if (nowNanos < nextPollNanos && !isUrgent()) {
            return;
        }
        nextPollNanos = nowNanos + (quota.isHalfFull() ? PRESSED_POLL_NANOS : pollNanos);
        long applied = store.position().applied().value();
        boolean canLead = serving && fitToLead;
        if (applied == polledAtIndex && canLead == couldLead && nowNanos < nextIdlePollNanos && !isUrgent()) {
            if (canLead && status.epoch() != 0) {
                leaderDuties.leases().perform(nowNanos);
            }
            return;
        }
        polledAtIndex = applied;
        couldLead = canLead;
        nextIdlePollNanos = nowNanos + IDLE_POLL_NANOS;
        MapView state = store.map();
        formatLevel = ClusterState.formatLevel(state);
        if (serving) {
            registration.perform(state, store.durable().applied().value(), nowNanos);
            if (fitToLead) {
                lead(state, applied, nowNanos, wallMillis);
            }
        }
        List<Member> members = Members.all(state);
        long trimmed = ClusterState.trimPoint(state);
        status = new Status(
                election.epoch(state).orElse(0L), ClusterState.logBytes(state), trimHeldBy(members, trimmed));
        quota.throttle().update(members, trimmed, nowNanos);
        quota.update(status.logBytes(), Leadership.in(state).isPresent() ? Members.trimmable(state) : 0, nowNanos);
        if (quota.holdsBack() && applied - store.durable().applied().value() >= EARLY_FLUSH_ENTRIES) {
            store.requestFlush();
        }
    }

    private void lead(MapView state, long applied, long nowNanos, long wallMillis) {
        election.perform(state, nowNanos);
        Optional<Long> epoch = election.epoch(state);
        if (epoch.isPresent()) {
            leaderDuties.perform(state, epoch.get(), applied, nowNanos, wallMillis);
        } else {
            leaderDuties.stop();
        }
    }

    /** Leaves out members whose next entry is trimmed already: they need a snapshot, not the log. */
    private static List<String> trimHeldBy(List<Member> members, long trimmed) {
        long mostDurable = members.stream().mapToLong(Member::durable).max().orElse(0);
        long neededByAll = mostDurable - Limits.ENTRIES_KEPT_MIN;
        return members.stream()
                .filter(member -> member.durable() < neededByAll && member.durable() >= trimmed)
                .sorted(Comparator.comparingLong(Member::durable))
                .map(Member::node)
                .toList();
    }

    /** An entry was applied, and its changes are in the store's map. */
    void applied(Applier.Step.Done done, long nowNanos) {
        election.applied(done.applied(), nowNanos);
        if (status.epoch() != 0) {
            leaderDuties.leases().applied(done, store.map(), nowNanos);
        }
    }
}
