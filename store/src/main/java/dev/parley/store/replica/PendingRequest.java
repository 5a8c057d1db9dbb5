package dev.parley.store.replica;

import dev.parley.store.command.EncodedSubmission;
import dev.parley.store.command.Submission;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.replica.CostEstimate.Cost;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.turns.Party;
import dev.parley.store.turns.Turns;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A submission from its arrival at this node to its answer: the same object waits for the owner thread, in the queue and with its batch.
 * It is answered once, by whatever learns its fate first, on any thread; a later answer is dropped.
 */
final class PendingRequest {
    static final long NO_DEADLINE = Long.MAX_VALUE;

    /**
     * The requests that keep their order in the queue, and share one caller's part of it.
     *
     * @param party empty for the node's own requests, and for the small ones that are submitted by threads which serve many connections
     */
    record Source(String user, Optional<Party> party) {}

    private final Source source;
    private final Submission submission;
    private final EncodedSubmission encoded;
    private final long deadlineNanos;
    private final Consumer<Result> whenKnown;
    private final AnswerMemory memory;
    private final AtomicBoolean answered = new AtomicBoolean();

    private volatile Runnable release = () -> {};

    // Only the owner thread changes these two, and no other thread answers a request that the owner has taken.
    private Cost cost = Cost.NONE;
    private long reservedBytes;

    /** A command of the node itself. */
    PendingRequest(Submission submission, EncodedSubmission encoded, long deadlineNanos, Consumer<Result> whenKnown) {
        this(submission, encoded, deadlineNanos, AnswerMemory.UNLIMITED, whenKnown);
    }

    /** @param encoded the submission as a batch holds it */
    PendingRequest(
            Submission submission,
            EncodedSubmission encoded,
            long deadlineNanos,
            AnswerMemory memory,
            Consumer<Result> whenKnown) {
        this.memory = memory;
        this.source = new Source(submission.user(), Turns.party());
        this.submission = submission;
        this.encoded = encoded;
        this.deadlineNanos = deadlineNanos;
        this.whenKnown = whenKnown;
    }

    Source source() {
        return source;
    }

    Submission submission() {
        return submission;
    }

    EncodedSubmission encoded() {
        return encoded;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    Cost cost() {
        return cost;
    }

    void estimated(Cost estimate) {
        cost = estimate;
    }

    /** Takes memory for the estimated answer, and returns whether there was enough. */
    boolean reserveAnswer() {
        if (cost.answerBytes() > 0 && !memory.reserve(cost.answerBytes())) {
            return false;
        }
        reservedBytes = cost.answerBytes();
        return true;
    }

    /** Takes memory for the actual answer, first from the reservation. Returns false if there is too little, or nobody waits any more. */
    boolean claimAnswer(long bytes) {
        if (answered() || (bytes > reservedBytes && !memory.take(bytes - reservedBytes))) {
            return false;
        }
        reservedBytes = Math.max(0, reservedBytes - bytes);
        return true;
    }

    boolean answered() {
        return answered.get();
    }

    /** Runs an idempotent action once the request is answered. A request has at most one such action. */
    void releaseWhenAnswered(Runnable action) {
        release = action;
        if (answered()) {
            action.run();
        }
    }

    void answer(Result result) {
        if (answered.compareAndSet(false, true)) {
            release.run();
            if (reservedBytes > 0) {
                memory.release(reservedBytes);
            }
            whenKnown.accept(result);
        }
    }
}
