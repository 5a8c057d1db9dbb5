package dev.parley.store.state;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.SystemCommand;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.EtcdFirstRevision;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeSize;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.RenewLogin;
import dev.parley.store.command.ReservationCommand;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.command.Submission.Idempotency;
import dev.parley.store.command.WithCensus;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Locks;
import dev.parley.store.view.LogSize;
import dev.parley.store.view.LogWriters;
import dev.parley.store.view.LogWriters.Writer;
import dev.parley.store.view.Logins;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The one place where entries become state. Total and deterministic: live traffic, restart and a fresh copy all run
 * this code. Everything it knows is in the map (see {@link SystemKeys}), so there is nothing else to recover.
 *
 * <p>Of several reasons to refuse a command the first of these is the answer: a right is missing; the Idempotency-Key answers (a replay,
 * or its reuse); a guard misses a fence; a fence is not held; the epoch is not current; a lease is missing or a limit reached; a
 * precondition fails; what the command is about is missing; an answer or a range is too large.
 */
public final class StateMachine {
    private StateMachine() {}

    /** What the node must know of an applied entry. */
    public sealed interface Applied {
        /** A writer began. */
        record Opened(long writer, LogEntry.Open open) implements Applied {}

        /**
         * @param answers in the order of the batch's submissions
         * @param revisions that the batch made, in order; valid until the next entry is applied
         */
        record Batch(long writer, long number, List<Answer> answers, List<RevisionRecord> revisions)
                implements Applied {}

        /** Applied before; nothing changed. */
        record Duplicate(long writer, long number) implements Applied {}

        /** Batches before it are missing; nothing changed. The writer sends again from {@code expected}. */
        record Gap(long writer, long number, long expected) implements Applied {}

        /** The writer was closed or never opened; nothing changed and nothing of it ever will. */
        record UnknownWriter(long writer, long number) implements Applied {}
    }

    /**
     * @param kept the outcome; empty if it was large and no {@linkplain Recipients recipient} claimed it
     * @param revision of the store after the command
     */
    public record Answer(Optional<Outcome> kept, long revision) {
        public Answer(Outcome outcome, long revision) {
            this(Optional.of(outcome), revision);
        }

        /** @throws java.util.NoSuchElementException if the outcome was not kept */
        public Outcome outcome() {
            return kept.orElseThrow();
        }
    }

    /**
     * Applies the entry at {@code index}; {@code entryBytes} is what it takes in the log. Entries must come in the
     * order of the log, each once. On the thread that owns the map. Whatever the map throws comes through, and then
     * the map is not to be used any more.
     */
    public static Applied apply(StateMap map, long index, int entryBytes, LogEntry entry) {
        return apply(map, index, entryBytes, entry, new ApplyCache());
    }

    /** The same, and sooner when each entry of a log is applied with the same cache. */
    public static Applied apply(StateMap map, long index, int entryBytes, LogEntry entry, ApplyCache cache) {
        return apply(map, index, entryBytes, entry, cache, Recipients.EVERYBODY);
    }

    /** The same in bounded memory, whatever the entry's commands read or change. */
    public static Applied apply(
            StateMap map, long index, int entryBytes, LogEntry entry, ApplyCache cache, Recipients recipients) {
        LogSize.add(map, index, entryBytes);
        return switch (entry) {
            case LogEntry.Open open -> {
                LogWriters.open(map, index, open.node());
                yield new Applied.Opened(index, open);
            }
            case LogEntry.Batch batch ->
                LogWriters.find(map, batch.writer())
                        .map(writer -> applyInTurn(map, index, writer, batch, cache, recipients))
                        .orElseGet(() -> new Applied.UnknownWriter(batch.writer(), batch.number()));
        };
    }

    private static Applied applyInTurn(
            StateMap map, long index, Writer writer, LogEntry.Batch batch, ApplyCache cache, Recipients recipients) {
        long expected = writer.applied() + 1;
        if (batch.number() < expected) {
            return new Applied.Duplicate(writer.id(), batch.number());
        }
        if (batch.number() > expected) {
            return new Applied.Gap(writer.id(), batch.number(), expected);
        }
        // Before the commands: one of them may close this very writer.
        LogWriters.applied(map, writer, batch.number());
        BatchContext run = new BatchContext(
                map, index, writer.node(), ClusterClock.advance(map, batch.atMillis()), batch.atMillis(), cache);
        List<Answer> answers = new ArrayList<>(batch.submissions().size());
        for (Submission submission : batch.submissions()) {
            if (!answers.isEmpty()) {
                map.betweenCommands();
            }
            Outcome outcome = answer(run, submission);
            long bytes = OutcomeSize.of(outcome);
            boolean isKept = bytes <= Recipients.SMALL_BYTES || recipients.claim(batch, answers.size(), bytes);
            answers.add(new Answer(isKept ? Optional.of(outcome) : Optional.empty(), run.revision()));
        }
        run.end();
        return new Applied.Batch(writer.id(), batch.number(), List.copyOf(answers), run.revisions());
    }

    private static Outcome answer(BatchContext run, Submission submission) {
        Optional<Outcome> denied = run.enforcesRights() ? AccessHandler.refusal(run, submission) : Optional.empty();
        if (denied.isPresent()) {
            return denied.get();
        }
        run.begin(submission);
        Optional<Idempotency> idempotency = submission.idempotency();
        return idempotency.isPresent()
                ? IdempotencyHandler.decideOnce(run, idempotency.get(), () -> decide(run, submission))
                : decide(run, submission);
    }

    private static Outcome decide(BatchContext run, Submission submission) {
        return fenceRefusal(run, submission).orElseGet(() -> switch (submission.command()) {
            case ClientCommand command -> decide(run, submission, command, Precondition.NONE);
            case SystemCommand command -> decide(run, submission.author(), command);
        });
    }

    private static Optional<Outcome> fenceRefusal(BatchContext run, Submission submission) {
        List<Fence> fences = submission.fences();
        Optional<Outcome> missing = submission.command() instanceof ClientCommand command
                ? Guards.refusal(run, command, fences)
                : Optional.empty();
        return missing.isPresent() || fences.isEmpty() ? missing : Locks.fenceRefusal(run.map(), fences);
    }

    private static Outcome decide(
            BatchContext run, Submission submission, ClientCommand command, Precondition precondition) {
        String author = submission.author();
        return switch (command) {
            case Command.Put put -> KeyHandler.put(run, author, put);
            case Command.Delete delete -> KeyHandler.delete(run, author, delete);
            case Command.DeleteRange delete -> KeyHandler.deleteRange(run, author, delete);
            case Command.Transaction transaction ->
                TransactionHandler.transact(run, author, transaction, answerBytesMax(submission));
            case EtcdTransaction transaction ->
                EtcdTransactionHandler.transact(run, author, transaction, answerBytesMax(submission));
            case EtcdGrantLease grant -> LeaseHandler.grant(run, author, grant);
            case EtcdFirstRevision first -> {
                if (run.revision() == 0) {
                    run.commit(author, List.of());
                }
                yield new Outcome.Acknowledged();
            }
            case LeaseCommand.GrantLease grant -> LeaseHandler.grant(run, author, grant);
            case LeaseCommand.KeepLeaseAlive keep -> LeaseHandler.keepAlive(run, keep);
            case LeaseCommand.RevokeLease revoke -> LeaseHandler.revoke(run, author, revoke);
            case Command.Restore restore -> RestoreHandler.restore(run, author, restore);
            case LedgerCommand ledger -> LedgerHandler.decide(run, author, ledger);
            case Command.Compact compact -> CompactionHandler.compact(run, compact);
            case LockCommand lock -> LockHandler.decide(run, submission, lock);
            case ConfigCommand config -> ConfigHandler.decide(run, submission, config, precondition);
            case RolloutCommand rollout -> RolloutHandler.decide(run, submission, rollout);
            case ProtectionCommand protection -> ProtectionHandler.decide(run, author, protection);
            case ReviewCommand review -> ReviewHandler.decide(run, submission, review);
            // The handlers find the emergency and the census in the submission.
            case EmergencyOverride override -> decide(run, submission, override.command(), precondition);
            case WithCensus counted -> decide(run, submission, counted.command(), precondition);
            case ComputedChange computed ->
                ComputedChangeHandler.decide(
                        run,
                        computed,
                        () -> decide(
                                run, submission.withCommand(computed.command()), computed.command(), precondition));
            case ProcessCommand process -> ProcessHandler.decide(run, submission, process, precondition);
            case AccessCommand access -> AccessHandler.decide(run, submission, access, precondition);
            case JobCommand job -> JobHandler.decide(run, submission, job);
            case HookCommand hook -> HookHandler.decide(run, author, hook, precondition);
            case QuotaCommand quota -> QuotaHandler.decide(run, author, quota, precondition);
            case Command.WhenMatches when -> decide(run, submission, when.command(), when.precondition());
        };
    }

    private static long answerBytesMax(Submission submission) {
        return submission.idempotency().isPresent()
                ? Limits.REMEMBERED_ANSWER_BYTES_MAX
                : Limits.TRANSACTION_ANSWER_BYTES_MAX;
    }

    private static Outcome decide(BatchContext run, String author, SystemCommand command) {
        return switch (command) {
            case MemberCommand member -> MemberHandler.decide(run, member);
            case PlacementCommand placement -> PlacementHandler.decide(run, placement);
            case WorkerCommand worker -> WorkerHandler.decide(run, worker);
            case RecordHookResult result -> HookHandler.recordResult(run, result);
            case ReservationCommand reservation -> ComputedChangeHandler.decide(run, reservation);
            case RenewLogin renewal -> {
                Logins.renew(run.map(), renewal);
                yield new Outcome.Acknowledged();
            }
            case LivenessCommand liveness -> LivenessHandler.decide(run, liveness);
            case LeaderCommand leader ->
                Leadership.refusal(run.map(), leader.epoch())
                        .orElseGet(() -> LeaderHandler.decide(run, author, leader));
        };
    }
}
