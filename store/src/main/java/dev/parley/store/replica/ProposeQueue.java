package dev.parley.store.replica;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.SystemCommand;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateStore;
import dev.parley.store.view.ClusterState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Submissions that were not sent yet: whatever happens to one in here, it definitely did not happen. Those of the
 * cluster itself go first, then renewals and votes, and then the other commands of all callers in turn. {@link CostlyCommands}
 * join them a few at a time.
 */
final class ProposeQueue {
    private static final int SYSTEM_COMMANDS_MAX = 4_096;
    private static final long URGENT_BYTES_MAX = 1 << 20;

    private final Deque<PendingRequest> ofCluster = new ArrayDeque<>();
    private final FairQueue urgent;
    private final FairQueue ordinary;
    private final CostlyCommands costly;
    private final KeySampling sampling = new KeySampling();
    private final int entryBytesMax;
    private final StateStore store;
    private final LeaseAdmission leases = new LeaseAdmission(LeaseAdmission.FITTING);
    private final LogQuota quota;

    /** Whether urgent commands left no room for the next ordinary one, which then goes first once so that it cannot starve. */
    private boolean isOrdinaryOverdue;

    /** The agreed format level when it was last read. It never falls, so what is taken may also be sent. */
    private int writableLevel = EntryCodec.LOWEST_LEVEL;

    private long earliestDeadline = PendingRequest.NO_DEADLINE;

    /** @param entryBytesMax largest entry that the log takes */
    ProposeQueue(ReplicaConfig.Waiting bounds, int entryBytesMax, StateStore store, LogQuota quota) {
        this.urgent = new FairQueue(bounds.submissionsMax(), URGENT_BYTES_MAX);
        this.ordinary = new FairQueue(bounds.submissionsMax(), bounds.submissionBytesMax());
        this.costly =
                new CostlyCommands(bounds.submissionsMax(), Math.max(bounds.submissionBytesMax() / 4, entryBytesMax));
        this.entryBytesMax = entryBytesMax;
        this.store = store;
        this.quota = quota;
    }

    boolean isEmpty() {
        return size() == 0;
    }

    /** Whether no costly command waits for its turn either. */
    boolean isDrained() {
        return isEmpty() && costly.isEmpty();
    }

    /** Whether there is something that may be sent now. @param isCongested see {@link Pipeline#isCongested} */
    boolean hasSendable(boolean isCongested) {
        if (!ofCluster.isEmpty() || (urgent.size() > 0 && !quota.holdsBackUrgent())) {
            return true;
        }
        return ordinary.size() > 0 && !quota.holdsBackLight() && (!isLightOnly(isCongested) || ordinary.hasLightLane());
    }

    private boolean isLightOnly(boolean isCongested) {
        return isCongested || quota.holdsBack() || quota.throttle().holdsBack();
    }

    /** Takes a request that somebody waits for, or says why not. */
    Optional<Refusal> admit(PendingRequest request) {
        Command command = request.submission().command();
        if (EntryCodec.batchBytes(1, request.encoded().size()) > entryBytesMax) {
            return Optional.of(Refusal.TOO_LARGE);
        }
        if (command instanceof ClientCommand && quota.refusesClients()) {
            return Optional.of(Refusal.LOG_FULL);
        }
        return leases.admit(
                request, store.map(), () -> hasRoom(command) ? offer(request) : Optional.of(Refusal.DISK_FULL));
    }

    /**
     * What may be proposed while the disk is nearly full: what the cluster needs to go on, always; what frees room, though it takes a
     * little of it first, down to half of the reserve; what takes room, not at all.
     */
    private boolean hasRoom(Command command) {
        return switch (store.room()) {
            case ENOUGH -> true;
            case SHORT -> command.space() != Command.Space.LASTING;
            case SPENT -> command.space() == Command.Space.NONE;
        };
    }

    /** Takes the proposal, or says why not. */
    Optional<Refusal> offer(PendingRequest proposal) {
        if (!isWritable(proposal.encoded().level())) {
            return Optional.of(Refusal.UPGRADE_UNFINISHED);
        }
        proposal.estimated(CostEstimate.of(
                proposal.submission().command(), store.map(), store.position().revision(), sampling));
        if (!CostlyCommands.isCostly(proposal.cost())) {
            return enqueue(proposal);
        }
        earliestDeadline = Math.min(earliestDeadline, proposal.deadlineNanos());
        return costly.offer(proposal) ? Optional.empty() : Optional.of(Refusal.QUEUE_FULL);
    }

    /** Queues the costly commands whose turn has come. The disk is checked again, because their predecessors may have filled it. */
    void releaseCostly() {
        for (var next = costly.next(); next.isPresent(); next = costly.next()) {
            PendingRequest request = next.get();
            Optional<Refusal> refusal =
                    hasRoom(request.submission().command()) ? enqueue(request) : Optional.of(Refusal.DISK_FULL);
            refusal.ifPresent(why -> request.answer(new Result.NotApplied(why)));
        }
    }

    private Optional<Refusal> enqueue(PendingRequest proposal) {
        if (isSystem(proposal)) {
            if (ofCluster.size() >= SYSTEM_COMMANDS_MAX) {
                return Optional.of(Refusal.QUEUE_FULL);
            }
            ofCluster.add(proposal);
            return Optional.empty();
        }
        earliestDeadline = Math.min(earliestDeadline, proposal.deadlineNanos());
        return queueOf(proposal).offer(proposal) ? Optional.empty() : Optional.of(Refusal.QUEUE_FULL);
    }

    private FairQueue queueOf(PendingRequest proposal) {
        Command command = proposal.submission().command();
        return command instanceof LeaseCommand.KeepLeaseAlive || command instanceof ConfigCommand.CastVote
                ? urgent
                : ordinary;
    }

    private boolean isWritable(int level) {
        if (level > writableLevel) {
            writableLevel = ClusterState.formatLevel(store.map());
        }
        return level <= writableLevel;
    }

    /** Puts back, ahead of the same callers' other requests and in order, what was sent and then proved never to be applied. */
    void putBack(List<PendingRequest> proposals) {
        for (PendingRequest proposal : proposals.reversed()) {
            if (!proposal.answered()) {
                earliestDeadline = Math.min(earliestDeadline, proposal.deadlineNanos());
                if (isSystem(proposal)) {
                    ofCluster.addFirst(proposal);
                } else {
                    queueOf(proposal).putBack(proposal);
                }
            }
        }
    }

    int size() {
        return ofCluster.size() + urgent.size() + ordinary.size();
    }

    boolean fillsBatch(int batchBytesMax) {
        return urgent.bytes() + ordinary.bytes() >= batchBytesMax || size() >= Limits.SUBMISSIONS_PER_BATCH_MAX;
    }

    /** The next batch: as much as fits, at least one when there is any that may be sent now. */
    List<PendingRequest> take(int batchBytesMax, boolean isCongested) {
        Batch batch = new Batch(batchBytesMax);
        while (!ofCluster.isEmpty() && batch.add(ofCluster.getFirst())) {
            ofCluster.removeFirst();
        }
        boolean lightOnly = isLightOnly(isCongested);
        addClientCommands(batch, lightOnly);
        if (!lightOnly) {
            quota.throttle().sent(batch.bytes);
        }
        return batch.requests;
    }

    private void addClientCommands(Batch batch, boolean lightOnly) {
        if (isOrdinaryOverdue && !lightOnly) {
            isOrdinaryOverdue = false;
            ordinary.drainTo(batch::add, false);
            urgent.drainTo(batch::add, false);
            return;
        }
        if (!quota.holdsBackUrgent()) {
            urgent.drainTo(batch::add, false);
        }
        if (!quota.holdsBackLight()) {
            isOrdinaryOverdue |= ordinary.drainTo(batch::add, lightOnly);
        }
    }

    private static final class Batch {
        private final List<PendingRequest> requests = new ArrayList<>();
        private final int bytesMax;
        private long bytes;

        Batch(int bytesMax) {
            this.bytesMax = bytesMax;
        }

        /** Adds the request if it fits. The first one always does. */
        boolean add(PendingRequest request) {
            long sum = bytes + request.encoded().size();
            if (requests.size() == Limits.SUBMISSIONS_PER_BATCH_MAX
                    || (!requests.isEmpty() && EntryCodec.batchBytes(requests.size() + 1, sum) > bytesMax)) {
                return false;
            }
            bytes = sum;
            return requests.add(request);
        }
    }

    /** Refuses the client commands that were waiting for a trim, once it is clear that none is coming. */
    void refuseIfLogFull() {
        if (quota.refusesClients()) {
            refuseIf(proposal -> proposal.submission().command() instanceof ClientCommand, Refusal.LOG_FULL);
        }
    }

    void expire(long nowNanos) {
        if (nowNanos < earliestDeadline) {
            return;
        }
        refuseIf(proposal -> proposal.deadlineNanos() <= nowNanos, Refusal.TIMED_OUT);
    }

    private void refuseIf(Predicate<PendingRequest> refused, Refusal why) {
        earliestDeadline = PendingRequest.NO_DEADLINE;
        Predicate<PendingRequest> filter = proposal -> {
            if (refused.test(proposal)) {
                return true;
            }
            earliestDeadline = Math.min(earliestDeadline, proposal.deadlineNanos());
            return false;
        };
        Stream.of(urgent.removeIf(filter), ordinary.removeIf(filter), costly.removeIf(filter))
                .flatMap(List::stream)
                .forEach(proposal -> proposal.answer(new Result.NotApplied(why)));
    }

    /** Refuses what clients wait for. */
    void refuseClients(Refusal why) {
        refuseIf(proposal -> true, why);
    }

    void refuseAll(Refusal why) {
        refuse(ofCluster, why);
        refuseClients(why);
    }

    private static void refuse(Deque<PendingRequest> proposals, Refusal why) {
        List<PendingRequest> all = List.copyOf(proposals);
        proposals.clear();
        all.forEach(proposal -> proposal.answer(new Result.NotApplied(why)));
    }

    private static boolean isSystem(PendingRequest proposal) {
        return proposal.submission().command() instanceof SystemCommand;
    }
}
