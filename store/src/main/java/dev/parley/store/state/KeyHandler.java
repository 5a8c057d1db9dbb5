package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version.Live;
import dev.parley.store.state.PendingChanges.Numbers;
import java.util.List;
import java.util.Optional;

/** Puts and deletes of single keys and ranges. Conflicts with leases are named before failed preconditions. */
final class KeyHandler {
    private KeyHandler() {}

    static Outcome put(BatchContext run, String author, Command.Put put) {
        if (!(put.lease() instanceof LeaseChoice.None) || run.quotas().appliesTo(put.key())) {
            return putCounted(run, author, put);
        }
        Numbers former = Numbers.of(run.map().liveAt(Keyspace.KV, put.key(), run.revision()));
        if (former.lease() != LeaseId.NONE) {
            return putCounted(run, author, put);
        }
        Optional<Outcome> refusal = preconditionRefusal(put.key(), former.modRevision(), put.precondition());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Live stored = former.next(run.nextRevision(), LeaseId.NONE, put.contentType(), put.value());
        run.map().put(Keyspace.KV, put.key(), stored);
        run.commit(author, List.of(new Change(Keyspace.KV, put.key())));
        return new Outcome.Stored(run.revision(), stored.version(), !former.exists(), Optional.empty());
    }

    /** A lease or a quota may count the key. Most puts need none of this bookkeeping. */
    private static Outcome putCounted(BatchContext run, String author, Command.Put put) {
        PendingChanges pending = new PendingChanges(run);
        Optional<Outcome> refusal = LeaseHandler.choiceRefusal(run, put.lease());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        long lease = leaseOf(pending, put.lease());
        Live stored = pending.put(put.key(), put.value(), put.contentType(), lease);
        refusal = pending.refusal().or(() -> preconditionRefusal(pending, put.key(), put.precondition()));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return new Outcome.Stored(
                pending.commit(author),
                stored.version(),
                stored.version() == 1,
                lease == LeaseId.NONE ? Optional.empty() : Optional.of(lease));
    }

    private static long leaseOf(PendingChanges pending, LeaseChoice choice) {
        return switch (choice) {
            case LeaseChoice.None none -> LeaseId.NONE;
            case LeaseChoice.Existing existing -> existing.lease();
            case LeaseChoice.Own own -> pending.grant(own.ttl(), true);
        };
    }

    static Outcome delete(BatchContext run, String author, Command.Delete delete) {
        PendingChanges pending = new PendingChanges(run);
        Optional<Outcome> refusal = preconditionRefusal(pending, delete.key(), delete.precondition());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        boolean deleted = pending.delete(delete.key());
        return new Outcome.Deleted(pending.commit(author), deleted ? 1 : 0);
    }

    static Outcome deleteRange(BatchContext run, String author, Command.DeleteRange delete) {
        return RangeDeletion.of(run, delete.range())
                .map(deletion -> deletion.commit(author, delete.partial()))
                .orElseGet(() -> deleteLeased(run, author, delete));
    }

    /** Some of the keys leave a lease. */
    private static Outcome deleteLeased(BatchContext run, String author, Command.DeleteRange delete) {
        PendingChanges pending = new PendingChanges(run);
        PendingChanges.Cleared cleared = pending.delete(delete.range());
        if (!cleared.more()) {
            return new Outcome.Deleted(pending.commit(author), cleared.keys());
        }
        return delete.partial()
                ? new Outcome.DeletedSome(pending.commit(author), cleared.keys())
                : new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX);
    }

    private static Optional<Outcome> preconditionRefusal(PendingChanges pending, Key key, Precondition precondition) {
        return preconditionRefusal(key, pending.before(key).modRevision(), precondition);
    }

    /** @param modRevision 0 when it is missing */
    static Optional<Outcome> preconditionRefusal(Key key, long modRevision, Precondition precondition) {
        boolean ifMatchHolds =
                precondition.ifMatch() instanceof Match.Absent || matches(precondition.ifMatch(), modRevision);
        return ifMatchHolds && !matches(precondition.ifNoneMatch(), modRevision)
                ? Optional.empty()
                : Optional.of(new Outcome.PreconditionFailed(key, modRevision));
    }

    private static boolean matches(Match match, long modRevision) {
        return switch (match) {
            case Match.Absent absent -> false;
            case Match.Any any -> modRevision > 0;
            case Match.OneOf oneOf -> modRevision > 0 && oneOf.revisions().contains(modRevision);
        };
    }
}
