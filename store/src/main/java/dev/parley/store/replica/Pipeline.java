package dev.parley.store.replica;

import dev.parley.store.command.EncodedSubmission;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.ReplicatedLog;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.state.Recipients;
import dev.parley.store.state.StateMachine.Answer;
import dev.parley.store.state.StateMachine.Applied;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * This process's writer: numbers batches, sends them, sends them again, and learns from apply what became of them.
 *
 * <p>Apply takes batch n of a writer only when n is one above the last. So when one send is lost or refused, all later
 * ones may be refused as a gap. The pipeline then is <em>disturbed</em>: nothing new is sent, the answers of all sends
 * in flight are awaited, and everything unresolved is sent again in order. A batch that is applied twice over is a
 * duplicate, without effect.
 *
 * <p>A writer may be closed under the pipeline: the node was removed from the members, or a copy of an {@code open} that
 * was given up as lost is stored after all, because a node has one writer and the latest open counts. The pipeline
 * learns it at the index of that open, or from a batch that apply refused because its writer is unknown. Either way
 * every batch up to the writer's last was applied, and resolved here, at an earlier index. Whatever is unresolved was
 * never applied and, since a closed writer stays closed, never will be: it is handed back and may go out again under
 * another writer.
 */
final class Pipeline implements Recipients {
    /** With one batch every 5 ms, this keeps a log busy that takes a third of a second to answer. */
    private static final int SMALL_BATCHES_UNRESOLVED_MAX = 64;

    private static final int DISTANT_BYTES_FACTOR = 8;

    /** A batch from its numbering to its application. Its bytes never change while a copy of it may be applied. */
    private static final class NumberedBatch {
        private final long number;
        private Bytes content;
        private List<PendingRequest> proposals;

        /** Whether a copy may be in the log at an unknown index. */
        private boolean mayBeStored;

        private int sends;
        private long lastTicket;
        private int sendsInFlight;
        private long storedAt;

        NumberedBatch(long number, Bytes content, List<PendingRequest> proposals) {
            this.number = number;
            this.content = content;
            this.proposals = proposals;
        }

        long number() {
            return number;
        }

        Bytes content() {
            return content;
        }

        /** Empty when the batch only serves reads. */
        List<PendingRequest> proposals() {
            return proposals;
        }

        boolean isBarrier() {
            return proposals.isEmpty();
        }

        void sent(long ticket) {
            sends++;
            lastTicket = ticket;
            sendsInFlight++;
        }

        /** The send that this batch came into the log by; empty when it may have been one of several. */
        OptionalLong onlySend() {
            return sends == 1 ? OptionalLong.of(lastTicket) : OptionalLong.empty();
        }

        void stored(long index) {
            sendsInFlight--;
            storedAt = Math.max(storedAt, index);
        }

        void failed() {
            sendsInFlight--;
        }

        /** Whether a copy that was not applied yet is, or may still turn out to be, in the log. */
        boolean isUnderWay(long appliedIndex) {
            return sendsInFlight > 0 || storedAt > appliedIndex;
        }
    }

    /** What a send was for. */
    private sealed interface Send {
        long sentNanos();

        record OfOpen(long sentNanos) implements Send {}

        record OfBatch(long sentNanos, NumberedBatch batch) implements Send {}
    }

    /** A send that the log answered with an index. */
    record Stored(long index, long sentNanos) {}

    private final ReplicatedLog log;
    private final ReadBarriers barriers;
    private final ReplicaConfig.Pipelining bounds;
    private final String node;
    private final UUID nonce;

    private final Deque<NumberedBatch> unresolved = new ArrayDeque<>();
    private final Map<Long, Send> inFlight = new HashMap<>();
    private long nextTicket = 1;
    private long writer;
    private long nextNumber = 1;
    private int batchesInFlight;
    private long earliestDeadline = PendingRequest.NO_DEADLINE;

    /** @param nonce of this process; lets it recognise its own writer in the log */
    Pipeline(ReplicatedLog log, ReadBarriers barriers, ReplicaConfig.Pipelining bounds, String node, UUID nonce) {
        this.log = log;
        this.barriers = barriers;
        this.bounds = bounds;
        this.node = node;
        this.nonce = nonce;
    }

    boolean hasWriter() {
        return writer != 0;
    }

    /** The command that ends this writer for good; empty when there is none. */
    Optional<MemberCommand.CloseWriter> closeWriter() {
        return writer == 0 ? Optional.empty() : Optional.of(new MemberCommand.CloseWriter(writer));
    }

    /** Whether every send was answered by the log. */
    boolean isDrained() {
        return inFlight.isEmpty();
    }

    boolean hasUnresolved() {
        return !unresolved.isEmpty();
    }

    /** Whether something unresolved has no copy left that could still be applied. */
    boolean isDisturbed(long appliedIndex) {
        for (NumberedBatch batch : unresolved) {
            if (!batch.isUnderWay(appliedIndex)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether what waits should go out now. A batch beyond the first must be worth an append of its own: as large as
     * what is unresolved already, or full. So load makes batches larger instead of more; an append costs three servers
     * far more than a submission does.
     */
    boolean hasRoomForBatch(int waiting, boolean full) {
        return batchesInFlight < bounds.batchesInFlightMax()
                && unresolved.size() < bounds.batchesUnresolvedMax()
                && (full || waiting >= submissionsUnresolved());
    }

    /**
     * Whether a batch that has waited long enough may go out although {@link #hasRoomForBatch} refuses it. Many small batches can be under
     * way to a distant log, as long as they hold no more data than the few full ones that are allowed anyway.
     */
    boolean hasRoomForOverdueBatch() {
        return unresolved.size() < SMALL_BATCHES_UNRESOLVED_MAX
                && bytesUnresolved() + bounds.batchBytesMax() <= bytesOfFullBatches();
    }

    /**
     * Whether so many bytes are under way that callers which load data have to wait. The log keeps its order, so every later write and
     * linearizable read waits for these bytes.
     *
     * @param isDistant whether the log is far away, and would be idle most of the time under the usual bound
     */
    boolean isCongested(boolean isDistant) {
        return bytesUnresolved() >= bytesOfFullBatches() * (isDistant ? DISTANT_BYTES_FACTOR : 1);
    }

    private long bytesOfFullBatches() {
        return (long) bounds.batchesInFlightMax() * bounds.batchBytesMax();
    }

    private long bytesUnresolved() {
        long bytes = 0;
        for (NumberedBatch batch : unresolved) {
            bytes += batch.content().size();
        }
        return bytes;
    }

    int submissionsUnresolved() {
        int count = 0;
        for (NumberedBatch batch : unresolved) {
            count += batch.proposals().size();
        }
        return count;
    }

    boolean hasRoomForBarrier() {
        int barriers = 0;
        for (NumberedBatch batch : unresolved) {
            barriers += batch.isBarrier() ? 1 : 0;
        }
        return barriers < bounds.barriersUnresolvedMax() && unresolved.size() < bounds.batchesUnresolvedMax();
    }

    /** Padding leaves room for the batches that carry commands. */
    boolean hasRoomForPadding() {
        return unresolved.size() < Math.max(1, bounds.batchesUnresolvedMax() - bounds.batchesInFlightMax());
    }

    /** Asks for a writer. */
    long sendOpen(long nowNanos) {
        Bytes content = EntryCodec.encode(new LogEntry.Open(nonce, node));
        return send(new Send.OfOpen(nowNanos), content);
    }

    /** Numbers a batch, for good, and sends it. No proposals: a barrier. */
    long sendNew(List<PendingRequest> proposals, long nowNanos, long wallMillis) {
        List<EncodedSubmission> encoded = new ArrayList<>(proposals.size());
        for (PendingRequest proposal : proposals) {
            encoded.add(proposal.encoded());
            earliestDeadline = Math.min(earliestDeadline, proposal.deadlineNanos());
        }
        Bytes content = EntryCodec.encodeBatch(writer, nextNumber, wallMillis, encoded);
        NumberedBatch batch = new NumberedBatch(nextNumber, content, proposals);
        nextNumber++;
        unresolved.add(batch);
        return sendBatch(batch, nowNanos);
    }

    /** Sends the oldest unresolved batch again. */
    long resendFirst(long nowNanos) {
        return sendBatch(unresolved.getFirst(), nowNanos);
    }

    /** Sends everything unresolved again, in order. */
    void resendAll(long nowNanos) {
        unresolved.forEach(batch -> sendBatch(batch, nowNanos));
    }

    private long sendBatch(NumberedBatch batch, long nowNanos) {
        batch.sent(nextTicket);
        count(batch, 1);
        return send(new Send.OfBatch(nowNanos, batch), batch.content());
    }

    private long send(Send send, Bytes content) {
        long ticket = nextTicket++;
        inFlight.put(ticket, send);
        barriers.sent(ticket);
        log.append(ticket, content);
        return ticket;
    }

    /** The log answered a send with an index. */
    Stored stored(long ticket, long index) {
        Send send = answered(ticket);
        switch (send) {
            case Send.OfOpen open -> {
                if (writer == 0) {
                    writer = index;
                }
            }
            case Send.OfBatch(long sent, NumberedBatch batch) -> {
                batch.stored(index);
                count(batch, -1);
            }
        }
        barriers.stored(ticket, index);
        return new Stored(index, send.sentNanos());
    }

    /** The send is lost, or was refused: in either case the batch has to go out again. */
    void failed(long ticket) {
        if (answered(ticket) instanceof Send.OfBatch(long sent, NumberedBatch batch)) {
            batch.failed();
            batch.mayBeStored = true;
            count(batch, -1);
        }
        barriers.failed(ticket);
    }

    /**
     * The log has no room for a send. If no other copy of its batch can be applied, the batch is emptied: it keeps its number, so that later
     * batches find no gap, and no longer stands in the way of the entries that trim the log.
     *
     * @return the proposals that were withdrawn, and will never be applied
     */
    List<PendingRequest> withdraw(long ticket, long appliedIndex, long wallMillis) {
        Send send = answered(ticket);
        barriers.failed(ticket);
        if (!(send instanceof Send.OfBatch(long sent, NumberedBatch batch))) {
            return List.of();
        }
        batch.failed();
        count(batch, -1);
        if (batch.mayBeStored || batch.isUnderWay(appliedIndex) || !unresolved.contains(batch)) {
            return List.of();
        }
        List<PendingRequest> withdrawn = batch.proposals;
        batch.proposals = List.of();
        batch.content = EntryCodec.encodeBatch(writer, batch.number(), wallMillis, List.of());
        return withdrawn;
    }

    private Send answered(long ticket) {
        Send send = inFlight.remove(ticket);
        if (send == null) {
            throw new IllegalStateException("the log responded to ticket " + ticket + ", which is not in flight");
        }
        return send;
    }

    private void count(NumberedBatch batch, int change) {
        if (!batch.isBarrier()) {
            batchesInFlight += change;
        }
    }

    @Override
    public boolean claim(LogEntry.Batch applying, int position, long bytes) {
        NumberedBatch batch = unresolved.peekFirst();
        return applying.writer() == writer
                && batch != null
                && position < batch.proposals().size()
                && batch.proposals().get(position).claimAnswer(bytes);
    }

    /**
     * Takes notice of an applied entry.
     *
     * @param index where it is in the log
     * @return what was sent under a writer that this entry proves to be closed, in order: it was not applied and never
     *     will be, so it may be proposed anew
     */
    List<PendingRequest> applied(long index, Applied applied) {
        return switch (applied) {
            case Applied.Opened(long opened, LogEntry.Open open) -> opened(opened, open);
            case Applied.Batch(long of, long number, List<Answer> answers, var revisions) -> {
                if (of == writer) {
                    resolve(index, number, answers);
                }
                yield List.of();
            }
            case Applied.UnknownWriter(long of, long number) -> of == writer ? replaceWriter(0) : List.of();
            // The copy had no effect. Whether another one is under way decides what happens, see isDisturbed.
            case Applied.Duplicate ignored -> List.of();
            case Applied.Gap ignored -> List.of();
        };
    }

    /**
     * The state was replaced by one that other nodes made. What became of the batches is in it, but not their outcomes,
     * so their fate is unknown; what comes will be sent under another writer.
     */
    void stateReplaced() {
        replaceWriter(0).forEach(proposal -> proposal.answer(new Result.Unknown()));
    }

    /** A node has one writer: this entry closed those of an earlier one. */
    private List<PendingRequest> opened(long opened, LogEntry.Open open) {
        if (!open.node().equals(node) || opened <= writer) {
            return List.of();
        }
        return replaceWriter(open.nonce().equals(nonce) ? opened : 0);
    }

    private List<PendingRequest> replaceWriter(long next) {
        List<PendingRequest> unapplied = new ArrayList<>();
        unresolved.forEach(batch -> unapplied.addAll(batch.proposals()));
        unresolved.clear();
        writer = next;
        nextNumber = 1;
        return unapplied;
    }

    private void resolve(long index, long number, List<Answer> answers) {
        NumberedBatch batch = unresolved.pollFirst();
        if (batch == null || batch.number() != number || batch.proposals().size() != answers.size()) {
            throw new IllegalStateException("batch " + number + " of writer " + writer + " was applied out of order");
        }
        // The log's own answer may still be on its way.
        batch.onlySend().ifPresent(ticket -> barriers.stored(ticket, index));
        for (int i = 0; i < answers.size(); i++) {
            Answer answer = answers.get(i);
            batch.proposals()
                    .get(i)
                    .answer(
                            answer.kept().isPresent()
                                    ? new Result.Decided(answer.outcome(), answer.revision())
                                    : new Result.Unknown());
        }
    }

    /** Those whose time ran out are told that nobody knows; the batch goes on without them. */
    void expire(long nowNanos) {
        if (nowNanos < earliestDeadline) {
            return;
        }
        earliestDeadline = PendingRequest.NO_DEADLINE;
        for (NumberedBatch batch : unresolved) {
            for (PendingRequest proposal : batch.proposals()) {
                if (proposal.deadlineNanos() <= nowNanos) {
                    proposal.answer(new Result.Unknown());
                } else if (!proposal.answered()) {
                    earliestDeadline = Math.min(earliestDeadline, proposal.deadlineNanos());
                }
            }
        }
    }

    /** The node stops before it learns the outcomes of the unresolved batches, so their requests are answered as unknown. */
    void abandon() {
        unresolved.forEach(batch -> batch.proposals().forEach(proposal -> proposal.answer(new Result.Unknown())));
    }
}
