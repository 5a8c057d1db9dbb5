package dev.parley.http.etcd;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.QuotaAnswers;
import dev.parley.http.message.LimitProblems;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Outcome;
import dev.parley.store.replica.Replica.Refusal;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a call of the etcd API fails. Clients compare the whole text, so the texts are those of etcd. */
public final class EtcdFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The codes of gRPC, and the HTTP status that the JSON form gives them. */
    public enum Code {
        UNKNOWN(2, 500, "Internal Server Error"),
        INVALID_ARGUMENT(3, 400, "Bad Request"),
        DEADLINE_EXCEEDED(4, 504, "Gateway Timeout"),
        NOT_FOUND(5, 404, "Not Found"),
        PERMISSION_DENIED(7, 403, "Forbidden"),
        RESOURCE_EXHAUSTED(8, 429, "Too Many Requests"),
        FAILED_PRECONDITION(9, 400, "Bad Request"),
        OUT_OF_RANGE(11, 400, "Bad Request"),
        UNIMPLEMENTED(12, 501, "Not Implemented"),
        INTERNAL(13, 500, "Internal Server Error"),
        UNAVAILABLE(14, 503, "Service Unavailable"),
        DATA_LOSS(15, 500, "Internal Server Error"),
        UNAUTHENTICATED(16, 401, "Unauthorized");

        private final int number;
        private final int status;
        private final String reason;

        Code(int number, int status, String reason) {
            this.number = number;
            this.status = status;
            this.reason = reason;
        }

        public int number() {
            return number;
        }

        public int status() {
            return status;
        }

        /** The phrase of the status. */
        public String reason() {
            return reason;
        }
    }

    private final Code code;
    private final boolean passing;

    private EtcdFailure(Code code, String text, boolean passing) {
        super(text, null, false, false);
        this.code = code;
        this.passing = passing;
    }

    public static EtcdFailure of(Code code, String text) {
        return new EtcdFailure(code, text, false);
    }

    /** The same, of a call that did nothing and may succeed a second later. */
    private EtcdFailure passes() {
        return new EtcdFailure(code, text(), true);
    }

    /** A failure whose text begins as all of etcd's own do. */
    static EtcdFailure etcd(Code code, String text) {
        return of(code, "etcdserver: " + text);
    }

    static EtcdFailure invalid(String text) {
        return etcd(Code.INVALID_ARGUMENT, text);
    }

    static EtcdFailure tooLarge() {
        return invalid("request is too large");
    }

    static EtcdFailure leaseNotFound() {
        return etcd(Code.NOT_FOUND, "requested lease not found");
    }

    static EtcdFailure compacted() {
        return etcd(Code.OUT_OF_RANGE, "mvcc: required revision has been compacted");
    }

    static EtcdFailure ahead() {
        return etcd(Code.OUT_OF_RANGE, "mvcc: required revision is a future revision");
    }

    static EtcdFailure timedOut() {
        return etcd(Code.UNAVAILABLE, "request timed out");
    }

    public static EtcdFailure stopped() {
        return etcd(Code.UNAVAILABLE, "server stopped");
    }

    /** Ends a stream at a stopping node. etcd's Go client repeats a single renewal only if it does not recognize the text as etcd's. */
    public static EtcdFailure leaving() {
        return of(Code.UNAVAILABLE, "the node is stopping; continue at another node");
    }

    public static EtcdFailure noLeader() {
        return etcd(Code.UNAVAILABLE, "no leader");
    }

    static EtcdFailure unimplemented(String text) {
        return of(Code.UNIMPLEMENTED, text);
    }

    /** This node did not accept the request. */
    public static EtcdFailure of(Refusal why) {
        return switch (why) {
            case NOT_READY, STOPPING -> stopped().passes();
            case NO_QUORUM -> noLeader().passes();
            case LEASES_FULL -> of(Outcomes.refusal(Refusal.LEASES_FULL));
            case LEASE_SHARE_USED -> of(Outcomes.refusal(Refusal.LEASE_SHARE_USED));
            case QUEUE_FULL, LOG_FULL ->
                etcd(Code.RESOURCE_EXHAUSTED, "too many requests").passes();
            case DISK_FULL, ENSEMBLE_QUOTA -> noSpace();
            case TOO_LARGE -> tooLarge();
            case UPGRADE_UNFINISHED -> etcd(Code.UNAVAILABLE, "not capable");
            case TIMED_OUT -> timedOut();
            case NO_RIGHT -> denied();
            case ENFORCEMENT_BEGAN ->
                of(
                                Code.UNAVAILABLE,
                                "access control was turned on while the request was waiting; send the request again")
                        .passes();
            case BROKEN -> etcd(Code.DATA_LOSS, "corrupt cluster");
        };
    }

    /** The command was refused when it was applied. */
    static EtcdFailure of(Outcome.Refused refused) {
        return switch (refused) {
            case Outcome.LeaseNotFound lease -> leaseNotFound();
            case Outcome.LeaseUnknown lease -> leaseNotFound();
            case Outcome.RevisionGone gone -> compacted();
            case Outcome.RevisionAhead ahead -> ahead();
            case Outcome.LockRefused guarded -> denied();
            case Outcome.Fenced fenced -> denied();
            case Outcome.Denied denied -> denied();
            case Outcome.AccessUnknown(String what, String name) ->
                etcd(Code.FAILED_PRECONDITION, what + " name not found");
            case Outcome.AccessRefused(String why) -> of(Code.FAILED_PRECONDITION, why);
            case Outcome.RangeTooLarge large -> tooLarge();
            case Outcome.AnswerTooLarge large -> tooLarge();
            // etcd's "database space exceeded" would make operators compact and defragment, which does not help here.
            case Outcome.LimitReached reached ->
                of(Code.FAILED_PRECONDITION, "the " + LimitProblems.statement(reached));
            case Outcome.QuotaExceeded quota -> of(Code.RESOURCE_EXHAUSTED, QuotaAnswers.sentence(quota));
            case Outcome.LeaseExists exists -> etcd(Code.FAILED_PRECONDITION, "lease already exists");
            case Outcome.KeyMissing missing -> invalid("key not found");
            case Outcome.MemberUnknown unknown -> etcd(Code.NOT_FOUND, "member not found");
            default -> etcd(Code.UNKNOWN, "refused: " + refused); // of commands that this API does not send
        };
    }

    /** What the parts that serve other APIs, too, find wrong. */
    public static EtcdFailure of(Problem problem) {
        if (problem.type() == ProblemType.AUDIT_LOG_FULL || problem.type() == ProblemType.ISSUER_UNAVAILABLE) {
            return of(Code.UNAVAILABLE, problem.detail()).passes();
        }
        if (problem.type() == ProblemType.NODE_FULL) {
            return of(Code.RESOURCE_EXHAUSTED, problem.detail()).passes();
        }
        if (problem.type() == ProblemType.NOT_READY) {
            return of(Refusal.NOT_READY); // so that clients turn to another node
        }
        return switch (problem.type().status()) {
            case 401 -> invalid("user name is empty");
            case 403 -> denied();
            case 413 -> of(Code.RESOURCE_EXHAUSTED, problem.detail());
            case 429 -> of(Code.RESOURCE_EXHAUSTED, problem.detail()).passes();
            case 421 -> of(Code.PERMISSION_DENIED, problem.detail());
            case 503 -> etcd(Code.RESOURCE_EXHAUSTED, "too many requests").passes();
            default -> of(Code.INVALID_ARGUMENT, problem.detail());
        };
    }

    /** A write exceeds what this node is configured to take. */
    static EtcdFailure ofLimit(Problem exceeded) {
        return switch (exceeded.type()) {
            case BODY_TOO_LARGE -> tooLarge();
            case MALFORMED_FIELD -> tooManyOperations();
            default -> of(Code.INVALID_ARGUMENT, exceeded.detail());
        };
    }

    static EtcdFailure tooManyOperations() {
        return invalid("too many operations in txn request");
    }

    public static EtcdFailure denied() {
        return etcd(Code.PERMISSION_DENIED, "permission denied");
    }

    static EtcdFailure wrongToken() {
        return etcd(Code.UNAUTHENTICATED, "invalid auth token");
    }

    private static EtcdFailure noSpace() {
        return etcd(Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded");
    }

    public Code code() {
        return code;
    }

    /** Whether the client should be told to try again in a second. */
    public boolean isPassing() {
        return passing;
    }

    /** As Go writes a failed call. Clients of etcd compare the reason why a watch was canceled with that. */
    String asReason() {
        String name = Stream.of(code.name().split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return "rpc error: code = " + name + " desc = " + text();
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
