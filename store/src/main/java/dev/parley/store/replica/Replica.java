package dev.parley.store.replica;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.log.LogTail;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One node's copy of the replicated state, as the code that serves requests sees it. Methods block the calling thread, which
 * should be a virtual one, at most for the given timeout and {@link #ANSWER_LATE_MAX}. Any thread.
 */
public interface Replica {
    /** By how much an answer may come after the timeout. */
    Duration ANSWER_LATE_MAX = Duration.ofMillis(500);

    /** Proposes the command, waits until it is applied here, and says what became of it. */
    default Result submit(Submission submission, Duration timeout) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        submit(submission, timeout, result::complete);
        return await(result).orElseGet(Result.Unknown::new);
    }

    /**
     * As {@link #submit(Submission, Duration)} but does not wait. Submissions of one thread are proposed in the order of
     * the calls if they have the same user, except that renewals and votes may overtake other commands, and that any
     * command may overtake one that reads or changes many keys.
     *
     * @param answered called exactly once, on any thread, perhaps before this returns; must return at once
     */
    void submit(Submission submission, Duration timeout, Consumer<Result> answered);

    /**
     * The same for a client's request, whose answer counts against a limit. A command that is expected to have a large answer waits for that
     * memory. If an answer is unexpectedly large and finds no memory, the result is {@link Result.Unknown}.
     */
    default void submit(Submission submission, Duration timeout, AnswerMemory memory, Consumer<Result> answered) {
        submit(submission, timeout, answered);
    }

    /**
     * A state that reflects everything acknowledged anywhere before this call, and at least {@code revisionMin}.
     *
     * @param revisionMin 0 when there is none
     */
    default Reading readLinearizable(long revisionMin, Duration timeout) {
        return read(false, revisionMin, timeout);
    }

    /** The state that this node has, as soon as it has reached {@code revisionMin}. It may lack recent writes. */
    default Reading readStale(long revisionMin, Duration timeout) {
        return read(true, revisionMin, timeout);
    }

    private Reading read(boolean stale, long revisionMin, Duration timeout) {
        CompletableFuture<Reading> result = new CompletableFuture<>();
        read(stale, revisionMin, timeout, result::complete);
        return await(result).orElseGet(() -> {
            result.thenAccept(Reading::close);
            return new Reading.Unavailable(Refusal.TIMED_OUT);
        });
    }

    /**
     * As {@link #readStale} or {@link #readLinearizable(long, Duration)}, but does not wait.
     *
     * @param answered called exactly once, on any thread, perhaps before this returns; must return at once, and closes the view
     */
    void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered);

    /** @return empty when the thread was interrupted */
    private static <T> Optional<T> await(CompletableFuture<T> answer) {
        try {
            return Optional.of(answer.get());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /**
     * Waits until this node has applied a revision above {@code since} that changed something in the range. To wait again, read
     * the state and give its revision.
     *
     * @return false when the time ran out
     */
    default boolean awaitChange(Keyspace keyspace, KeyRange range, long since, Duration timeout) {
        return awaitFirstChange(keyspace, range, since, timeout).found();
    }

    /** As {@link #awaitChange}, and says which revisions did not change the range, so that the caller need not read them. */
    default Change awaitFirstChange(Keyspace keyspace, KeyRange range, long since, Duration timeout) {
        Change none = new Change(false, since);
        CompletableFuture<Change> change = new CompletableFuture<>();
        Registration registration = awaitFirstChange(keyspace, range, since, timeout, change::complete);
        long patience = timeout.plus(ANSWER_LATE_MAX).toNanos();
        Optional<Change> answer = await(change.completeOnTimeout(none, patience, TimeUnit.NANOSECONDS));
        registration.cancel();
        return answer.orElse(none);
    }

    /**
     * As {@link #awaitFirstChange(Keyspace, KeyRange, long, Duration)} but does not block. Every wait for a change ends up here, so
     * that no caller has to poll.
     *
     * @param answered called exactly once unless the wait is canceled, on any thread, perhaps before this returns; must return at once. It
     *     gets a negative answer before the timeout only if this replica has ended
     */
    Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered);

    /** The newest state that this node has, however old; empty while it has none. Does not block. The caller closes the view. */
    Optional<StateView> view();

    Status status();

    /** Whether the state follows the log and has caught up. Unlike readiness, this does not depend on the cluster's format level. */
    default boolean isCaughtUp() {
        return status().ready();
    }

    /** The entries that this node applied last; empty while it does not follow the log. */
    default Optional<LogTail> logTail() {
        return Optional.empty();
    }

    /** The identity of the log that the state comes from. A new cluster has another log, and so does a restored or recovered one. */
    default Optional<UUID> log() {
        return logTail().map(LogTail::log);
    }

    /**
     * The result of a wait for a change.
     *
     * @param found whether there is a change, or may be one; false when the time ran out
     * @param unchangedUpTo no revision above the one given, up to this one, changed the range
     */
    record Change(boolean found, long unchangedUpTo) {}

    /** A wait for a change that the replica has accepted. */
    @FunctionalInterface
    interface Registration {
        /** For a wait that holds nothing. */
        Registration NONE = () -> {};

        /** Frees the wait, unless it is over. An answer that is already on its way may still arrive. Does not block. */
        void cancel();
    }

    /** The result of a submission. */
    sealed interface Result {
        /** The command was applied; {@code revision} is that of the state after it. */
        record Decided(Outcome outcome, long revision) implements Result {}

        /** The command was not applied and never will be. */
        record NotApplied(Refusal why) implements Result {}

        /** The command may have been applied, or may still be. */
        record Unknown() implements Result {}
    }

    /** The result of a read. */
    sealed interface Reading {
        /**
         * @param view to be closed by the caller
         * @param ageMillis milliseconds since this node last knew that its state was current; 0 for a linearizable read
         */
        record Ready(StateView view, long ageMillis) implements Reading {}

        record Unavailable(Refusal why) implements Reading {}

        /** Closes the view, if there is one. */
        default void close() {
            if (this instanceof Ready ready) {
                ready.view().close();
            }
        }
    }

    /** Why a node refuses a request now. */
    enum Refusal {
        /** The node has not joined the log yet, or is catching up. */
        NOT_READY,
        /** ZooKeeper does not answer, or has no quorum. */
        NO_QUORUM,
        QUEUE_FULL,
        /** The log has as many untrimmed bytes as it may, or nearly so. */
        LOG_FULL,
        /** The command would create a lease, and this node's heap has no room for another one. */
        LEASES_FULL,
        /** The command would create a lease, and the remaining room is reserved for users who hold fewer. */
        LEASE_SHARE_USED,
        /** The disk is nearly full, and the command takes space. */
        DISK_FULL,
        /** An external ZooKeeper's hard quota has no room for the entry. */
        ENSEMBLE_QUOTA,
        /** The command is larger than one log entry may be. */
        TOO_LARGE,
        /** The command is newer than what all members read; those that do not must be upgraded first. */
        UPGRADE_UNFINISHED,
        /** The timeout ended first. */
        TIMED_OUT,
        STOPPING,
        /** The user lost a right while the request waited. */
        NO_RIGHT,
        /** The request came while nobody had to say who asks, and rights were enforced before its turn. */
        ENFORCEMENT_BEGAN,
        /** An invariant is broken on this node, see {@link Status#problem}. */
        BROKEN
    }

    /**
     * What a node says of itself.
     *
     * @param ready whether linearizable reads and writes are served
     * @param accepting whether they are accepted, though they may have to wait for the end of a short absence of the log
     * @param staleReady whether stale reads are served
     * @param leader whether this node leads, according to what it has applied
     * @param epoch in which it leads; 0 when it does not
     * @param appliedIndex last log entry that it has applied
     * @param logBytesLive untrimmed bytes of the log
     * @param trimHeldBy nodes for which the log is kept longer than the others need it, most behind first
     * @param problem the broken invariant; empty when there is none
     */
    record Status(
            boolean ready,
            boolean accepting,
            boolean staleReady,
            boolean leader,
            long epoch,
            long appliedIndex,
            long revision,
            long logBytesLive,
            List<String> trimHeldBy,
            String problem) {}
}
