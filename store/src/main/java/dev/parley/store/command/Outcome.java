package dev.parley.store.command;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.Tagged;
import dev.parley.store.data.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What became of a command when it was applied: the same on every node. */
public sealed interface Outcome {
    /** It happened. */
    sealed interface Done extends Outcome {}

    /** It did not happen and never will; nothing changed. */
    sealed interface Refused extends Outcome {}

    /** @param lease present when the key now has one */
    record Stored(long revision, long version, boolean created, Optional<Long> lease) implements Done {}

    /** @param revision of the delete; when nothing was deleted, the store revision */
    @StoredAs(2)
    record Deleted(long revision, long deleted) implements Done {}

    /** A range delete stopped where {@link Limits#KEYS_PER_COMMAND_MAX} has it stop; there are more keys. */
    @StoredAs(3)
    record DeletedSome(long revision, long deleted) implements Done {}

    record TransactionDone(boolean succeeded, long revision, List<Result> results) implements Done {
        public sealed interface Result {
            record Put(long revision, long version, boolean created) implements Result {}

            record Get(Optional<Item> item) implements Result {}

            record Deleted(long deleted) implements Result {}

            record Range(List<Item> items, boolean more) implements Result {}
        }
    }

    /** @param responses one for each request of the branch that was chosen */
    record EtcdTransactionDone(boolean succeeded, long revision, List<Response> responses) implements Done {
        public EtcdTransactionDone {
            responses = List.copyOf(responses);
        }

        /** To a {@link EtcdTransaction.Request}. Its revision is the one that it made, or the newest that it saw. */
        public sealed interface Response {
            /** @param previous empty when the key was new, or nobody asked for it */
            record Put(long revision, Optional<Item> previous) implements Response {}

            /** @param previous empty when nobody asked for them */
            record Deleted(long revision, long deleted, List<Item> previous) implements Response {
                public Deleted {
                    previous = List.copyOf(previous);
                }
            }

            record Range(long revision, RangeRead.Found found) implements Response {}

            record Nested(boolean succeeded, List<Response> responses) implements Response {
                public Nested {
                    responses = List.copyOf(responses);
                }
            }
        }
    }

    /** Refusals that only commands of the etcd API meet. */
    sealed interface EtcdRefused extends Refused {}

    /** The id that a client chose for a lease is in use. */
    @StoredAs(112)
    record LeaseExists(long lease) implements EtcdRefused {}

    /** A put was to keep the value or the lease of a key that does not exist. */
    @StoredAs(111)
    record KeyMissing(Key key) implements EtcdRefused {}

    /** A key with its version, as reads return it. */
    record Item(Key key, Version.Live version) {}

    @StoredAs(5)
    record LeaseGranted(long lease, Duration ttl) implements Done {}

    @StoredAs(6)
    record LeaseKept(long lease, Duration ttl, long keepalives) implements Done {}

    @StoredAs(7)
    record LeaseEnded(long revision, long deletedKeys) implements Done {}

    /** @param revision below which the history is given up now; not lower than the one asked for */
    @StoredAs(20)
    record Compacted(long revision) implements Done {}
    // -- locks ----------------------------------------------------------------------------------------------------

    sealed interface LockDone extends Done {}

    /** @param fresh whether this very request was waiting for it or got it at once */
    record LockGranted(LockName lock, Lock.Holder holder, boolean fresh) implements LockDone {}

    /** It is held; the request waits in its turn. */
    record LockQueued(LockName lock, Lock.Waiter waiter) implements LockDone {}

    record LockReleased(long revision) implements LockDone {}

    /** The request does not wait any more, and has nothing. The rest is as in {@link LockHeld}. */
    record LockAbandoned(
            List<Lock.Holder> holders,
            List<Lock.Waiter> waiting,
            @Tagged(tag = 1, level = 28) String heldAs) implements LockDone {
        public static LockAbandoned by(Lock lock, String heldAs) {
            return new LockAbandoned(told(lock.holders()), told(lock.waiters()), heldAs);
        }
    }

    record GuardStored(long revision, boolean created) implements LockDone {}

    sealed interface LockRefused extends Refused {}

    /**
     * By whom, and who waits: at most {@link Limits#CLAIMS_TOLD_MAX} of each, all of the kind that was asked for.
     *
     * @param heldAs the other kind that holds the name; empty if there is none
     */
    record LockHeld(
            List<Lock.Holder> holders,
            List<Lock.Waiter> waiting,
            @Tagged(tag = 1, level = 28) String heldAs) implements LockRefused {
        public static LockHeld by(Lock lock, String heldAs) {
            return new LockHeld(told(lock.holders()), told(lock.waiters()), heldAs);
        }
    }

    private static <T> List<T> told(List<T> claims) {
        return List.copyOf(claims.subList(0, Math.min(claims.size(), Limits.CLAIMS_TOLD_MAX)));
    }

    /** Nobody holds it with this token (any more). */
    record NotHolder(LockName lock, long token) implements LockRefused {}

    /** It is in use with another limit. */
    record LimitDiffers(LockName lock, int limit) implements LockRefused {}

    /** What is below this prefix is written with a fence of this lock only, and there was none. */
    record Guarded(String lock, Bytes prefix) implements LockRefused {}

    record GuardUnknown(String lock, String id) implements LockRefused {}

    // -- configuration --------------------------------------------------------------------------------------------

    sealed interface ConfigDone extends Done {}

    /** It is in the log; it may be decided already. */
    record Proposed(long proposal) implements ConfigDone {}

    record SchemaStored(long revision, boolean created) implements ConfigDone {}

    /** @param revision of the report; of the former one when it said the same. @param created whether it is the first */
    record ConfigReported(long revision, boolean created) implements ConfigDone {}

    sealed interface ConfigRefused extends Refused {}

    /** An entry cannot be below another. */
    record PathConflict(Key path, Key other) implements ConfigRefused {}

    /** So many votes cannot be had, or the node that proposes is no member. */
    record QuorumImpossible(int required, int voters) implements ConfigRefused {}

    record SchemaUnknown(Key prefix) implements ConfigRefused {}

    /** A roll-out changes the path, or one above or below it, and is not at its end. */
    @StoredAs(140)
    record InRollout(Key path, long rollout) implements Refused {}

    @StoredAs(141)
    record RolloutUnknown(long rollout) implements Refused {}

    /** A path that an {@link UnchangedSince} covers was put or deleted at this revision. */
    @StoredAs(142)
    record ConfigChanged(Key path, long revision) implements Refused {}

    /** A review was opened or rejected, or it received an approval and needs more. */
    @StoredAs(154)
    record ReviewStored(long review) implements Done {}

    /** The refusals that concern protections, freezes and reviews. */
    sealed interface ProtectionRefused extends Refused {}

    /** A freeze or a protection covers the change. */
    sealed interface Restricted extends ProtectionRefused {}

    @StoredAs(155)
    record Frozen(Key path, ProtectedScope scope, String comment) implements Restricted {}

    @StoredAs(156)
    record NeedsReview(Key path, ProtectedScope scope) implements Restricted {}

    @StoredAs(157)
    record NeedsRollout(Key path, ProtectedScope scope, Duration firstStageMin) implements Restricted {}

    /** The command depends on the identity of users, but access control is not enforced. */
    @StoredAs(158)
    record NotEnforced() implements ProtectionRefused {}

    @StoredAs(159)
    record ProtectionUnknown(ProtectedScope scope) implements ProtectionRefused {}

    @StoredAs(160)
    record FreezeUnknown(ProtectedScope scope) implements ProtectionRefused {}

    @StoredAs(161)
    record ReviewUnknown(long review) implements ProtectionRefused {}

    @StoredAs(162)
    record ReviewClosed(long review) implements ProtectionRefused {}

    /** @param authorLostPermission false if the cause is a change of the configuration */
    @StoredAs(163)
    record ReviewOutdated(long review, boolean authorLostPermission) implements ProtectionRefused {}

    /** @param roles the roles from which approvals are missing */
    @StoredAs(164)
    record NotAnApprover(boolean isAuthor, List<String> roles) implements ProtectionRefused {}

    // -- processes ------------------------------------------------------------------------------------------------

    sealed interface ProcessDone extends Done {}

    /**
     * @param revision at which it was registered, or steered last
     * @param created false when the same was registered before
     */
    record ProcessStored(long revision, boolean created) implements ProcessDone {}

    record ProcessDeleted(long revision) implements ProcessDone {}

    /** It is under way, if it was not before. */
    record ProcessSteered(long revision) implements ProcessDone {}

    sealed interface ProcessRefused extends Refused {}

    /** Something else is registered under that name. */
    record ProcessNameTaken(String name) implements ProcessRefused {}

    record ProcessUnknown(String name) implements ProcessRefused {}

    /** @param why for people */
    record ProcessImmovable(String name, String why) implements ProcessRefused {}

    /** @param isJob true if the process is a job that is stopped, false if it is of another kind */
    @StoredAs(230)
    record RunRefused(String name, boolean isJob) implements Refused {}

    // -- hooks ----------------------------------------------------------------------------------------------------

    @StoredAs(54)
    record HookStored(long revision, boolean created) implements Done {}

    @StoredAs(55)
    record HookUnknown(String id) implements Refused {}

    // -- access ---------------------------------------------------------------------------------------------------

    @StoredAs(120)
    record AccessStored(long revision, boolean created) implements Done {}

    /** @param what {@code user}, {@code role} or {@code token} */
    @StoredAs(121)
    record AccessUnknown(String what, String name) implements Refused {}

    /** It would leave access without sense. @param why a sentence for people */
    @StoredAs(122)
    record AccessRefused(String why) implements Refused {}

    /** The user has no right to do it. @param missing the permission that would help, as people write it */
    @StoredAs(123)
    record Denied(String missing) implements Refused {}

    // -- quotas ---------------------------------------------------------------------------------------------------

    @StoredAs(130)
    record QuotaStored(long revision, boolean created) implements Done {}

    @StoredAs(131)
    record QuotaUnknown(Bytes prefix) implements Refused {}

    /**
     * The command would add to what a quota has no room for.
     *
     * @param what {@code keys} or {@code bytes}
     * @param used before the command
     */
    @StoredAs(132)
    record QuotaExceeded(Bytes prefix, String what, long max, long used) implements Refused {}

    // -- the rest -------------------------------------------------------------------------------------------------

    /**
     * @param revision of the restore; when nothing differed, the store revision
     * @param next where the rest of the range begins, when there may be more to restore
     * @param skipped keys that differ, but were left alone because the lease that they had has ended
     */
    record Restored(
            long revision,
            long restored,
            long deleted,
            Optional<Bytes> next,

            @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SAFE_DEFAULTS)
            long skipped)
            implements Done {}

    /** @param hash of the entry's content */
    record EntryAppended(String ledger, long sequence, long stamp, Bytes hash, long revision) implements Done {}

    /** @param last sequence of the ledger's newest entry */
    @StoredAs(31)
    record EntriesLoaded(long revision, long last) implements Done {}
    /** The epoch ended because somebody asked for it. */
    @StoredAs(50)
    record LeadershipResigned(String node, long epoch) implements Done {}

    /** A system command took effect. */
    @StoredAs(8)
    record Acknowledged() implements Done {}

    /** Done before, under the same Idempotency-Key; {@code first} is the answer given then, {@code revision} its own. */
    record Replayed(long revision, Outcome first) implements Done {}

    /** @param actual mod revision of the key, 0 when missing */
    @StoredAs(10)
    record PreconditionFailed(Key key, long actual) implements Refused {}

    /** There is no such lease (any more), and the command wanted to tie a key to it. */
    @StoredAs(11)
    record LeaseNotFound(long lease) implements Refused {}

    /** There is no such lease (any more), and the command was about it. */
    @StoredAs(12)
    record LeaseUnknown(long lease) implements Refused {}

    /** The fence is not held (any more). */
    record Fenced(Submission.Fence fence) implements Refused {}

    /** The sender's stamp would use up too many numbers. @param stampMax the highest that would be taken */
    @StoredAs(32)
    record StampTooFar(long stamp, long stampMax) implements Refused {}

    /** The ledger does not end where the snapshot's next piece begins. @param count of its entries */
    @StoredAs(33)
    record LedgerMoved(String ledger, long count) implements Refused {}

    /** The Idempotency-Key was used for another request. */
    @StoredAs(14)
    record KeyReused(String idempotencyKey) implements Refused {}

    /** The command names a revision that does not exist yet. */
    @StoredAs(21)
    record RevisionAhead(long newest) implements Refused {}

    /** The command names a revision whose history is given up. */
    @StoredAs(23)
    record RevisionGone(long compacted) implements Refused {}

    @StoredAs(15)
    record RangeTooLarge(long keysMax) implements Refused {}

    /**
     * The cluster holds as many of these as it takes.
     *
     * @param limit which bound: {@code leases}, {@code keys-per-lease} or {@code members}
     * @param isOwnShare whether a user who holds nothing would still have found room
     */
    @StoredAs(16)
    record LimitReached(
            String limit,
            long max,

            @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SHARES)
            boolean isOwnShare) implements Refused {
        public LimitReached(String limit, long max) {
            this(limit, max, false);
        }
    }

    @StoredAs(17)
    record AnswerTooLarge(long bytesMax) implements Refused {}

    @StoredAs(18)
    record MemberUnknown(String node) implements Refused {}

    /** A command of the cluster itself whose condition no longer holds; {@code why} is for the log file. */
    @StoredAs(19)
    record Superseded(String why) implements Refused {}
}
