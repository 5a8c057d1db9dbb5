package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.Durations;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LeaseIds;
import dev.parley.http.message.LimitProblems;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Shortage;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Turns the outcome of a command into an answer. Every status of a command is decided here. */
public final class Outcomes {
    public static final String REPLAY = "Idempotent-Replay";

    private Outcomes() {}

    /**
     * The request, as far as the answer depends on it.
     *
     * @param base64 whether the client wants values as base64
     * @param readable the paths of the configuration that a refusal may name as being in the way
     */
    public record Asked(Command command, boolean base64, Predicate<Key> readable) {
        /** For callers that need only a revision or a problem. */
        public static final Asked NOTHING = of(new Command.Delete(Key.of("-"), Precondition.NONE));

        public static Asked of(Command command) {
            return of(command, false);
        }

        public static Asked of(Command command, boolean base64) {
            return new Asked(command, base64, path -> false);
        }

        /** The same, by a user who may read these paths. */
        public Asked byReaderOf(Predicate<Key> paths) {
            return new Asked(command, base64, paths);
        }

        /** The command without its precondition. */
        Command unconditional() {
            return command.unconditional();
        }
    }

    public static Answer answer(Result result, Asked asked) {
        return switch (result) {
            case Result.Decided(Outcome outcome, long revision) -> answer(outcome, revision, asked);
            case Result.NotApplied(Refusal why) -> throw refusal(why);
            case Result.Unknown unknown -> throw unknown();
        };
    }

    private static Answer answer(Outcome outcome, long revision, Asked asked) {
        return switch (outcome) {
            case Outcome.Stored stored -> stored(stored, asked);
            case Outcome.Deleted(long at, long deleted) ->
                Answer.of(204).revision(at).header("Parley-Deleted", deleted);
            case Outcome.DeletedSome(long at, long deleted) ->
                Answer.of(204).revision(at).header("Parley-Deleted", deleted);
            case Outcome.TransactionDone done ->
                Answer.json(200, TransactionAnswer.of(done, asked)).revision(revision);
            case Outcome.EtcdTransactionDone done -> throw notAsked(done);
            case Outcome.LeaseGranted granted ->
                Answer.json(201, lease(granted.lease(), granted.ttl()))
                        .header("Location", "/v1/leases/" + granted.lease())
                        .revision(revision);
            case Outcome.LeaseKept kept ->
                Answer.json(200, lease(kept.lease(), kept.ttl())).revision(revision);
            case Outcome.LeadershipResigned resigned -> Answer.of(204).revision(revision);
            case Outcome.LeaseEnded ended -> Answer.of(204).revision(ended.revision());
            case Outcome.EntryAppended appended -> LedgerJson.appended(appended);
            case Outcome.EntriesLoaded loaded -> Answer.of(204).revision(loaded.revision());
            case Outcome.Compacted compacted ->
                Answer.json(200, Compaction.answer(compacted.revision())).revision(revision);
            case Outcome.Restored part -> throw new IllegalStateException("a partial restore has no response");
            case Outcome.Proposed proposed -> throw new IllegalStateException("a proposal has no response");
            case Outcome.ReviewStored stored -> Answer.of(204).revision(revision);
            case Outcome.SchemaStored stored ->
                ConfigAnswers.schemaStored(stored, (ConfigCommand.PutSchema) asked.unconditional());
            case Outcome.HookStored stored -> HookAnswers.stored(stored, (HookCommand.Save) asked.unconditional());
            case Outcome.QuotaStored stored ->
                QuotaAnswers.stored(stored, (QuotaCommand.PutQuota) asked.unconditional());
            case Outcome.ConfigReported reported ->
                ConfigAnswers.reported(reported, reported.revision(), (ConfigCommand.ReportConfig) asked.command());
            case Outcome.ProcessDone done -> ProcessAnswers.answer(done);
            case Outcome.LockDone done -> LockAnswers.answer(done, revision, asked.command());
            case Outcome.AccessStored stored -> AccessAnswers.stored(stored);
            case Outcome.Acknowledged acknowledged -> Answer.of(204).revision(revision);
            case Outcome.Replayed(long at, Outcome first) -> again(() -> answer(first, at, asked));
            case Outcome.Refused refused -> throw problem(refused, revision, asked);
        };
    }

    private static IllegalStateException notAsked(Outcome outcome) {
        return new IllegalStateException("only the etcd API has commands with this outcome: " + outcome);
    }

    private static Answer stored(Outcome.Stored stored, Asked asked) {
        Key key = ((Command.Put) asked.command()).key();
        JsonWriter json = new JsonWriter(key.bytes().size() + 128);
        put(json, key, stored.revision(), stored.version(), stored.created(), stored.lease());
        Answer answer = Answer.json(stored.created() ? 201 : 200, json)
                .revision(stored.revision())
                .etag(stored.revision());
        if (stored.created()) {
            answer.header("Location", "/v1/kv/" + Percent.encodePath(key.bytes().unsafeArray()));
        }
        stored.lease().ifPresent(lease -> answer.header("Parley-Lease", lease));
        return answer;
    }

    /** Writes the result of a put, which is the same by itself and inside a transaction. */
    static void put(JsonWriter json, Key key, long revision, long version, boolean created, Optional<Long> lease) {
        KeyJson.key(json.object(), key);
        json.name("revision").number(revision);
        json.name("version").number(version);
        json.name("created").bool(created);
        lease.filter(id -> id != LeaseId.NONE)
                .ifPresent(id -> json.name("lease").text(Long.toString(id)));
        json.end();
    }

    private static JsonWriter lease(long lease, java.time.Duration ttl) {
        JsonWriter json = new JsonWriter(64);
        json.object().name("id").text(Long.toString(lease));
        json.name("ttl").text(Durations.format(ttl));
        return json.end();
    }

    /** Marks the answer to a request that was repeated with its Idempotency-Key. Refusals are marked too. */
    public static Answer again(Supplier<Answer> answer) {
        try {
            return answer.get().header(REPLAY, "true");
        } catch (Problem refusal) {
            throw refusal.withHeader(REPLAY, "true");
        }
    }

    public static boolean isReplay(Result result) {
        return result instanceof Result.Decided(Outcome.Replayed again, long at);
    }

    /** The outcome of the first request, when this one was a repetition. */
    public static Result first(Result result) {
        return result instanceof Result.Decided(Outcome.Replayed(long revision, Outcome first), long at)
                ? new Result.Decided(first, revision)
                : result;
    }

    /** The problem of an outcome that is no {@link Outcome.Done}. */
    public static Problem refusal(Result.Decided decided, Asked asked) {
        return switch (decided.outcome()) {
            case Outcome.Refused refused -> problem(refused, decided.revision(), asked);
            case Outcome.Replayed(long at, Outcome.Refused first) ->
                problem(first, at, asked).withHeader(REPLAY, "true");
            case Outcome.Done done -> throw new IllegalStateException("the outcome is not a refusal: " + done);
        };
    }

    /** The problem of a command that was refused when it was applied. */
    public static Problem problem(Outcome.Refused refused, long revision, Asked asked) {
        return reason(refused, asked).header(Answer.REVISION, revision);
    }

    private static Problem reason(Outcome.Refused refused, Asked asked) {
        return switch (refused) {
            case Outcome.PreconditionFailed(Key key, long actual) -> preconditionFailed(actual, asked);
            case Outcome.LeaseNotFound(long lease) ->
                Problem.of(
                        ProblemType.LEASE_NOT_FOUND,
                        asked.command() instanceof LockCommand ? "/lease" : "lease",
                        LeaseIds.whyUnknown(Long.toString(lease)));
            case Outcome.LeaseUnknown(long lease) -> noSuchLease(Long.toString(lease));
            case Outcome.Fenced fenced ->
                Problem.of(
                        ProblemType.FENCED,
                        "Parley-Fence",
                        fenced.fence().kind() + "/" + fenced.fence().name() + " is not held with token "
                                + fenced.fence().token() + ".");
            case Outcome.EtcdRefused refusal -> throw notAsked(refusal);
            case Outcome.KeyReused reused ->
                rule(
                        Problem.of(
                                ProblemType.IDEMPOTENCY_KEY_REUSED,
                                "Idempotency-Key",
                                "This Idempotency-Key was already used for a different request. Use a"
                                        + " new key for each request."),
                        "Idempotency-Key",
                        "must be unique for each request");
            case Outcome.RevisionGone(long compacted) -> Compaction.problem(revisionField(asked), compacted);
            case Outcome.RevisionAhead(long newest) -> Compaction.ahead(revisionField(asked), newest);
            case Outcome.ConfigChanged(Key path, long revision) ->
                Problem.of(
                                ProblemType.PRECONDITION_FAILED,
                                "/unchanged",
                                path + " was changed at revision " + revision
                                        + ", after this change was planned. Check the new value and try again.")
                        .with(json -> json.name("path").text(path.toString()))
                        .with("revision", revision);
            case Outcome.RangeTooLarge(long max) ->
                rule(
                        Problem.of(
                                ProblemType.RANGE_TOO_LARGE,
                                "A transaction can delete at most " + max
                                        + " keys, and fewer if their values are large. Delete the range outside a"
                                        + " transaction."),
                        "/success",
                        "must delete at most " + max + " keys");
            case Outcome.AnswerTooLarge(long max) ->
                rule(
                        Problem.of(
                                ProblemType.ANSWER_TOO_LARGE,
                                "The response would be larger than " + max
                                        + " bytes. Read fewer keys in each request."),
                        "/success",
                        "must return at most " + max + " bytes");
            case Outcome.LimitReached reached -> limitReached(reached);
            case Outcome.PathConflict(Key path, Key other)
            when !asked.readable().test(other) ->
                Problem.of(
                        ProblemType.PATH_CONFLICT,
                        path + " conflicts with a path that you may not read. A path cannot be both an entry and a"
                                + " directory.");
            case Outcome.PathConflict(Key path, Key other) ->
                Problem.of(
                                ProblemType.PATH_CONFLICT,
                                path + " conflicts with " + other + ". A path cannot be both an entry and a directory.")
                        .with(json -> json.name("path").text(other.toString()));
            case Outcome.QuorumImpossible(int required, int voters) ->
                rule(
                        Problem.of(
                                ProblemType.QUORUM_TOO_LARGE,
                                "quorum",
                                "The quorum of " + required + " exceeds the number of members, which is " + voters
                                        + "."),
                        "quorum",
                        "must not exceed the number of members");
            case Outcome.SchemaUnknown(Key prefix) ->
                Problem.of(ProblemType.NO_SUCH_SCHEMA, "There is no schema for " + prefix + ".");
            case Outcome.InRollout(Key path, long rollout)
            when !asked.readable().test(path) ->
                Problem.of(
                                ProblemType.IN_ROLLOUT,
                                "This change conflicts with roll-out " + rollout
                                        + ", which is changing a path that you may not read. Wait for the roll-out to end.")
                        .with(json -> json.name("rollout").text(Long.toString(rollout)));
            case Outcome.InRollout(Key path, long rollout) ->
                Problem.of(
                                ProblemType.IN_ROLLOUT,
                                "Roll-out " + rollout + " is still changing " + path
                                        + ". Wait for the roll-out to end, or abort it.")
                        .with(json -> json.name("path").text(path.toString()))
                        .with(json -> json.name("rollout").text(Long.toString(rollout)));
            case Outcome.RolloutUnknown(long rollout) ->
                Problem.of(
                        ProblemType.NO_SUCH_ROLLOUT,
                        "Roll-out " + rollout + " does not exist, or its record is no longer kept.");
            case Outcome.ProtectionRefused protection -> ProtectionAnswers.problem(protection, asked);
            case Outcome.ProcessNameTaken(String name)
            when asked.unconditional() instanceof ProcessCommand.UpdateProcess -> ProcessAnswers.kindDiffers(name);
            case Outcome.RunRefused run -> ProcessAnswers.problem(run);
            case Outcome.ProcessRefused process -> ProcessAnswers.problem(process);
            case Outcome.HookUnknown(String id) -> Problem.of(ProblemType.NO_SUCH_HOOK, "There is no hook " + id + ".");
            case Outcome.QuotaUnknown(var prefix) -> QuotaAnswers.unknown(prefix);
            case Outcome.QuotaExceeded quota -> QuotaAnswers.exceeded(quota);
            case Outcome.LockRefused lock -> LockAnswers.problem(lock, asked.command());
            case Outcome.AccessUnknown unknown -> AccessAnswers.unknown(unknown);
            case Outcome.AccessRefused(String why) ->
                Problem.of(ProblemType.ACCESS_REFUSED, StoredReasons.explain(why));
            case Outcome.Denied(String missing) -> PermissionProblems.ofCommand(missing);
            case Outcome.MemberUnknown(String node) ->
                Problem.of(ProblemType.NO_SUCH_MEMBER, "The cluster has no member " + node + ".");
            case Outcome.StampTooFar(long stamp, long stampMax) ->
                Problem.of(
                                ProblemType.STAMP_TOO_FAR,
                                "/stamp",
                                "The entry's stamp is too far ahead. The highest stamp that the ledger currently accepts is "
                                        + stampMax + ".")
                        .with(json -> {
                            json.name("errors").array().object();
                            json.name("field").text("/stamp").name("rule").text("at most " + stampMax);
                            json.end().endArray();
                        });
            case Outcome.LedgerMoved(String ledger, long count) ->
                Problem.of(
                        ProblemType.SUPERSEDED,
                        "The ledger " + ledger + " was changed by another request, and now has " + count + " entries.");
            case Outcome.Superseded(String why) -> Problem.of(ProblemType.SUPERSEDED, StoredReasons.explain(why) + ".");
        };
    }

    private static String revisionField(Asked asked) {
        return asked.command() instanceof ConfigCommand.ProposeIfUnchanged ? "/unchanged/since" : "/revision";
    }

    /** @param actual revision of what the request is about; 0 when it does not exist */
    public static Problem preconditionFailed(String header, long actual) {
        return Problem.of(ProblemType.PRECONDITION_FAILED, header, found(actual))
                .with("revision", actual);
    }

    /**
     * How a command is refused, whatever its precondition, when there is nothing that it could change; empty when it would be done. That
     * comes before a failed precondition, RFC 9110 section 13.2.1.
     */
    private static Optional<Outcome.Refused> missing(Asked asked) {
        return switch (asked.unconditional()) {
            case HookCommand.DeleteHook delete -> Optional.of(new Outcome.HookUnknown(delete.id()));
            case QuotaCommand.DeleteQuota delete -> Optional.of(new Outcome.QuotaUnknown(delete.prefix()));
            case ConfigCommand.DeleteSchema delete -> Optional.of(new Outcome.SchemaUnknown(delete.prefix()));
            case ProcessCommand.DeleteProcess delete -> Optional.of(new Outcome.ProcessUnknown(delete.name()));
            case ProcessCommand.UpdateProcess update -> Optional.of(new Outcome.ProcessUnknown(update.name()));
            case ProcessCommand.SteerProcess steer -> Optional.of(new Outcome.ProcessUnknown(steer.name()));
            default -> Optional.empty();
        };
    }

    private static Problem preconditionFailed(long actual, Asked asked) {
        Optional<Outcome.Refused> missing = actual == 0 ? missing(asked) : Optional.empty();
        if (missing.isPresent()) {
            return reason(missing.get(), asked);
        }
        return failedHeader(asked.command())
                .map(header -> preconditionFailed(header, actual))
                .orElseGet(() -> Problem.of(ProblemType.PRECONDITION_FAILED, found(actual))
                        .with("revision", actual));
    }

    private static String found(long actual) {
        return actual == 0
                ? "The precondition failed because the resource does not exist."
                : "The precondition failed because the resource is at revision " + actual + ".";
    }

    private static Optional<String> failedHeader(Command command) {
        Precondition precondition = command.precondition();
        boolean ifMatch = !(precondition.ifMatch() instanceof Match.Absent);
        boolean ifNoneMatch = !(precondition.ifNoneMatch() instanceof Match.Absent);
        return ifMatch == ifNoneMatch ? Optional.empty() : Optional.of(ifMatch ? "If-Match" : "If-None-Match");
    }

    private static Problem rule(Problem problem, String field, String rule) {
        return problem.with(json -> {
            json.name("errors").array().object();
            json.name("field").text(field).name("rule").text(rule);
            json.end().endArray();
        });
    }

    public static Problem noSuchLease(String lease) {
        return Problem.of(ProblemType.NO_SUCH_LEASE, LeaseIds.whyUnknown(lease));
    }

    /** The problem of a request that this node did not accept. Nothing was changed. */
    public static Problem refusal(Refusal why) {
        return switch (why) {
            case NOT_READY -> Problem.of(ProblemType.NOT_READY, "The node is not ready. GET /readyz shows the reason.");
            case NO_QUORUM -> Problem.of(ProblemType.NO_QUORUM, "ZooKeeper is unreachable or has no quorum.");
            case QUEUE_FULL ->
                Problem.of(
                        ProblemType.QUEUE_FULL,
                        "Too many requests are waiting on this node. Try again later. The setting"
                                + " requests.queue-max limits the number of queued writes.");
            case LEASES_FULL ->
                LimitProblems.naming(
                        Problem.of(
                                ProblemType.NODE_FULL,
                                "The cluster has as many leases as fit into this node's memory. Revoke leases, share one lease"
                                        + " among several keys, or give the nodes more memory."),
                        CountedLimit.LEASES,
                        false);
            case LEASE_SHARE_USED ->
                LimitProblems.naming(
                        Problem.of(
                                ProblemType.NODE_FULL,
                                "You have used up your share of the leases that fit into this node's memory, and the rest is"
                                        + " reserved for other users. The leases of a deleted user with your name count as"
                                        + " yours. Revoke leases, or share one lease among several keys."),
                        CountedLimit.LEASES,
                        true);
            case LOG_FULL ->
                Problem.of(
                        ProblemType.LOG_FULL,
                        "The replicated log has reached its size limit (log.bytes-max). The field"
                                + " trim_held_by in /v1/status lists the lagging nodes that prevent trimming.");
            case DISK_FULL ->
                Problem.of(
                        ProblemType.DISK_FULL,
                        "This node's disk is nearly full, so the node refuses writes that need more space.");
            case ENSEMBLE_QUOTA ->
                Problem.of(
                        ProblemType.ZOOKEEPER_QUOTA,
                        "ZooKeeper's hard quota for this cluster is used up. Space is freed when the"
                                + " log is trimmed. If the problem persists, ask ZooKeeper's administrator to"
                                + " raise the quota.");
            case TOO_LARGE ->
                Problem.of(
                        ProblemType.BODY_TOO_LARGE,
                        "The write exceeds the maximum size of a log entry. Split it into smaller writes.");
            case UPGRADE_UNFINISHED ->
                Problem.of(
                        ProblemType.NOT_READY,
                        "This feature is not available until all members have been upgraded. The field"
                                + " format_level in /v1/members shows which members are older, or are held by"
                                + " cluster.format-level-max.");
            case NO_RIGHT ->
                Problem.of(ProblemType.FORBIDDEN, "A permission was revoked while the request was waiting.");
            case ENFORCEMENT_BEGAN ->
                Problem.of(
                        ProblemType.NOT_READY,
                        "Access control was turned on while the request was waiting; send the request again.");
            case TIMED_OUT ->
                Problem.of(ProblemType.TIMED_OUT, "The request's timeout expired before the node could process it.");
            case STOPPING ->
                Problem.of(ProblemType.STOPPING, "The node is shutting down; send the request to another node.");
            case BROKEN ->
                Problem.of(ProblemType.BROKEN, "The node has detected an internal inconsistency; see /v1/status.");
        };
    }

    public static Problem limitReached(Shortage shortage) {
        return LimitProblems.of(ProblemType.LIMIT_REACHED, shortage);
    }

    public static Problem limitReached(Outcome.LimitReached reached) {
        return LimitProblems.of(ProblemType.LIMIT_REACHED, reached);
    }

    public static Problem unknown() {
        return unknown(
                "The write may have been applied, or may be applied later. Retry it only with the same Idempotency-Key.");
    }

    public static Problem unknown(String detail) {
        return Problem.of(ProblemType.UNKNOWN_OUTCOME, detail);
    }
}
