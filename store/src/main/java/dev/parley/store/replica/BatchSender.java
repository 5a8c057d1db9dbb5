package dev.parley.store.replica;

import dev.parley.store.command.Command.SystemCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import java.util.List;
import java.util.function.Consumer;

/** Decides what goes to the log next, and as which batch. */
final class BatchSender {
    /** After so many commands the owner looks whether they fill a batch. */
    static final int COMMANDS_AWAITED_MAX = 64;

    /** The longest time for which commands are collected for a distant log. */
    private static final long OVERDUE_NANOS = 5_000_000;

    private final ProposeQueue queue;
    private final Pipeline pipeline;
    private final ReadBarriers barriers;
    private final LogLatency latency;
    private final int batchBytesMax;
    private final Rhythm rhythm = new Rhythm();
    private boolean barrierWanted;
    private int padding;

    BatchSender(ProposeQueue queue, Pipeline pipeline, ReadBarriers barriers, LogLatency latency, int batchBytesMax) {
        this.queue = queue;
        this.pipeline = pipeline;
        this.barriers = barriers;
        this.latency = latency;
        this.batchBytesMax = batchBytesMax;
    }

    /** A command of the cluster itself has no deadline; it is answered when its fate is known, or the node stops. */
    void propose(SystemCommand command, Consumer<Result> whenKnown) {
        Submission submission = Submission.of(command);
        PendingRequest proposal = new PendingRequest(
                submission, EntryCodec.encodeSubmission(submission), PendingRequest.NO_DEADLINE, whenKnown);
        queue.offer(proposal).ifPresent(why -> proposal.answer(new Result.NotApplied(why)));
    }

    /** Appends this many empty batches, several at a time. Does nothing while earlier padding is still being sent. */
    void pad(int entries) {
        if (padding == 0) {
            padding = entries;
        }
    }

    /** Has an append sent soon, although no read waits for it: it shows how current this node is. */
    void wantBarrier() {
        barrierWanted = true;
    }

    /**
     * The one append that begins a session: whatever is unresolved serves, otherwise an empty batch does.
     *
     * @return its ticket
     */
    long sendFirstOfSession(long nowNanos, long wallMillis) {
        if (!pipeline.hasWriter()) {
            return pipeline.sendOpen(nowNanos);
        }
        return pipeline.hasUnresolved()
                ? pipeline.resendFirst(nowNanos)
                : pipeline.sendNew(List.of(), nowNanos, wallMillis);
    }

    void sendWhatIsDue(long appliedIndex, long nowNanos, long wallMillis) {
        if (!pipeline.hasWriter()) {
            if (pipeline.isDrained() && (!queue.isEmpty() || isBarrierWanted())) {
                pipeline.sendOpen(nowNanos);
            }
            return;
        }
        if (pipeline.isDisturbed(appliedIndex)) {
            if (pipeline.isDrained()) {
                pipeline.resendAll(nowNanos);
            }
            return;
        }
        if (!pipeline.hasUnresolved()) {
            rhythm.idle(waiting(), nowNanos);
        }
        if (!rhythm.awaitsMore(waiting(), nowNanos) || queue.fillsBatch(batchBytesMax)) {
            sendWhatFits(nowNanos, wallMillis);
        }
    }

    private void sendWhatFits(long nowNanos, long wallMillis) {
        while (queue.hasSendable(isCongested()) && isBatchDue(nowNanos)) {
            send(nowNanos, wallMillis);
        }
        if (!queue.hasSendable(isCongested()) && isBarrierWanted() && pipeline.hasRoomForBarrier()) {
            send(nowNanos, wallMillis);
        }
        for (; padding > 0 && pipeline.hasRoomForPadding(); padding--) {
            pipeline.sendNew(List.of(), nowNanos, wallMillis);
        }
    }

    private boolean isCongested() {
        return pipeline.isCongested(latency.isCertainlyDistant());
    }

    private boolean isBatchDue(long nowNanos) {
        if (nowNanos >= overdueNanos()) {
            return true;
        }
        boolean full = queue.fillsBatch(batchBytesMax);
        return pipeline.hasRoomForBatch(queue.size(), full)
                && (full || rhythm.permitsAnother(pipeline.submissionsUnresolved() + queue.size(), nowNanos));
    }

    /** From when a batch of any size follows those that are under way to a distant log; never for a log that is near. */
    private long overdueNanos() {
        return latency.isDistant() && pipeline.hasRoomForOverdueBatch()
                ? rhythm.sentNanos + OVERDUE_NANOS
                : Long.MAX_VALUE;
    }

    private void send(long nowNanos, long wallMillis) {
        barrierWanted = false;
        rhythm.sent(waiting(), nowNanos);
        pipeline.sendNew(queue.take(batchBytesMax, isCongested()), nowNanos, wallMillis);
    }

    private int waiting() {
        return queue.size() + barriers.unattached();
    }

    /** When {@link #sendWhatIsDue} has something to send although nothing happened, as far as that is known. */
    long dueNanos(long nowNanos) {
        long due = waiting() == 0 ? Long.MAX_VALUE : rhythm.dueNanos(nowNanos);
        long overdue = overdueNanos();
        return !queue.isEmpty() && overdue > nowNanos ? Math.min(due, overdue) : due;
    }

    /** How many more commands, from 1, would have {@link #sendWhatIsDue} send something before it is due, or the log has answered. */
    int commandsAwaited(long nowNanos) {
        if (!queue.isEmpty() && !queue.hasSendable(isCongested())) {
            return 1; // the next command may be allowed to overtake those that wait
        }
        if (!pipeline.hasUnresolved()) {
            return Math.clamp(rhythm.missing(waiting(), nowNanos), 1, COMMANDS_AWAITED_MAX);
        }
        if (queue.isEmpty() && overdueNanos() != Long.MAX_VALUE) {
            return 1;
        }
        int missing = pipeline.submissionsUnresolved() - queue.size();
        boolean isHeldBack = missing <= 0 && !queue.isEmpty();
        return isHeldBack ? COMMANDS_AWAITED_MAX : Math.clamp(missing, 1, COMMANDS_AWAITED_MAX);
    }

    private boolean isBarrierWanted() {
        return barrierWanted || barriers.wantSend();
    }

    /**
     * Makes load enlarge batches instead of adding appends, because an append costs the servers of the log as much as tens of submissions.
     *
     * <p>Most of those who were answered together ask again soon, one after the other. To send the first of them at once would make all
     * others wait for that append, and split them into groups that take turns for good. So as many as are expected are awaited, but no
     * longer than the last append took. Where few are expected nobody waits, because there is nothing to gain.
     */
    private static final class Rhythm {
        /** This is low because clients spread their requests over the nodes, so each node sees only a part of the load. */
        private static final int FEW = 3;

        private static final long AWAITED_NANOS_MAX = 4_000_000;

        /** About as long as an append takes when the log is near. */
        private static final long APART_NANOS = 1_000_000;

        private boolean idle = true;
        private int served;
        private long sentNanos;
        private int expected;
        private long awaitedUntilNanos;

        /** @param requests that the append serves */
        void sent(int requests, long nowNanos) {
            idle = false;
            served = requests;
            sentNanos = nowNanos;
        }

        /** All that was sent is applied. */
        void idle(int waiting, long nowNanos) {
            if (!idle) {
                idle = true;
                expected = served + waiting;
                awaitedUntilNanos = nowNanos + Math.min(nowNanos - sentNanos, AWAITED_NANOS_MAX);
            }
        }

        boolean awaitsMore(int waiting, long nowNanos) {
            return idle && expected >= FEW && waiting < expected && nowNanos < awaitedUntilNanos;
        }

        /** How many more are awaited. The first one is not: only when it has come the wait has an end. */
        int missing(int waiting, long nowNanos) {
            return waiting > 0 && awaitsMore(waiting, nowNanos) ? expected - waiting : 0;
        }

        /** Whether a batch may follow one that is under way. */
        boolean permitsAnother(int requests, long nowNanos) {
            return idle || requests < FEW || nowNanos - sentNanos >= APART_NANOS;
        }

        /** When one of these answers changes by itself. */
        long dueNanos(long nowNanos) {
            long due = idle ? awaitedUntilNanos : sentNanos + APART_NANOS;
            return due > nowNanos ? due : Long.MAX_VALUE;
        }
    }
}
