package dev.parley.http.message;

/**
 * Every type of problem. When a request has several, the first in this order is reported. The name is the end of
 * {@code urn:parley:problem:<name>}, on which clients rely.
 */
public enum ProblemType {
    MALFORMED_REQUEST(400, "malformed-request", "The request is not well-formed HTTP"),
    MALFORMED_PATH(400, "malformed-path", "The path is malformed"),
    MALFORMED_KEY(400, "malformed-key", "The key is malformed"),
    UNKNOWN_PARAMETER(400, "unknown-parameter", "Unknown query parameter"),
    MALFORMED_PARAMETER(400, "malformed-parameter", "A query parameter is malformed"),
    MALFORMED_HEADER(400, "malformed-header", "A header is malformed"),
    MALFORMED_JSON(400, "malformed-json", "The body is not well-formed JSON"),
    UNKNOWN_FIELD(400, "unknown-field", "Unknown JSON field"),
    MALFORMED_FIELD(400, "malformed-field", "A JSON field is malformed"),
    REVISION_ABOVE_NEWEST(400, "revision-above-newest", "The revision does not exist yet"),
    MISDIRECTED_REQUEST(421, "misdirected-request", "The node does not know this host name"),
    UNAUTHENTICATED(401, "unauthenticated", "The request is not authenticated"),
    CERTIFICATE_REQUIRED(403, "certificate-required", "A client certificate is required"),
    ORIGIN_NOT_ALLOWED(403, "origin-not-allowed", "Cross-origin access is not allowed"),
    SENT_BY_HOOK(403, "sent-by-hook", "Hooks may not call a node"),
    WRONG_SECRET(403, "wrong-secret", "The request lacks the cluster's secret"),
    FORBIDDEN(403, "forbidden", "The user lacks a permission"),
    NOT_AN_APPROVER(403, "not-an-approver", "The user may not approve or reject this review"),
    SIGN_IN_REFUSED(403, "sign-in-refused", "The sign-in was refused"),
    NO_SUCH_ROUTE(404, "no-such-route", "The API has no such path"),
    METHOD_NOT_ALLOWED(405, "method-not-allowed", "The path does not support this method"),
    REQUEST_TIMEOUT(408, "request-timeout", "The rest of the request did not arrive in time"),
    BODY_TOO_LARGE(413, "body-too-large", "The body is too large"),
    REQUEST_LINE_TOO_LONG(414, "request-line-too-long", "The request line is too long"),
    UNSUPPORTED_TYPE(415, "unsupported-type", "The body's content type is not supported"),
    EXPECTATION_FAILED(417, "expectation-failed", "The Expect header cannot be met"),
    HEADERS_TOO_LARGE(431, "headers-too-large", "The headers are too large"),
    NOT_IMPLEMENTED(501, "not-implemented", "The request needs an unsupported HTTP feature"),
    VERSION_NOT_SUPPORTED(505, "version-not-supported", "This HTTP version is not supported"),
    IDEMPOTENCY_KEY_REUSED(422, "idempotency-key-reused", "The Idempotency-Key belongs to another request"),
    RANGE_TOO_LARGE(422, "range-too-large", "The range has too many keys"),
    ANSWER_TOO_LARGE(422, "answer-too-large", "The response would be too large"),
    STAMP_TOO_FAR(422, "stamp-too-far", "The ledger entry's stamp is too far ahead"),
    SNAPSHOT_DAMAGED(422, "snapshot-damaged", "The snapshot is damaged"),
    SPECIFICATION_FAULTY(422, "specification-faulty", "The process specification is invalid"),
    REJECTED(422, "rejected", "The configuration change was rejected"),
    HEALTH_QUERY_FAILED(422, "health-query-failed", "The roll-out's health query failed"),
    HOST_NOT_ALLOWED(422, "host-not-allowed", "The node is not allowed to call this host"),
    QUORUM_TOO_LARGE(422, "quorum-too-large", "The quorum exceeds the number of members"),
    TOO_MANY_LOGINS(429, "too-many-logins", "Too many logins have failed"),
    TOO_MANY_OPEN(429, "too-many-open", "The user has too many connections or watches"),
    NOT_READY(503, "not-ready", "The node is not ready"),
    NO_LEADER(503, "no-leader", "The cluster has no leader"),
    NO_QUORUM(503, "no-quorum", "The cluster has no quorum"),
    NODE_FULL(503, "node-full", "The node has reached its limit of connections or leases"),
    QUEUE_FULL(503, "queue-full", "The node has too many requests in progress"),
    LOG_FULL(503, "log-full", "The replicated log is full"),
    AUDIT_LOG_FULL(503, "audit-log-full", "The audit log cannot be written"),
    TIMED_OUT(503, "timed-out", "The request timed out"),
    STOPPING(503, "stopping", "The node is stopping"),
    TOO_FEW_VOTES(503, "too-few-votes", "Too few members voted in time"),
    ISSUER_UNAVAILABLE(503, "issuer-unavailable", "The identity provider is unavailable"),
    NOT_SECURED(503, "not-secured", "The node does not serve other machines without TLS and access control"),
    KEY_MISSING(503, "key-missing", "The node lacks the key for a secret"),
    BROKEN(503, "broken", "The node has a fault that needs an operator"),
    ZOOKEEPER_QUOTA(507, "zookeeper-quota", "ZooKeeper's quota is used up"),
    DISK_FULL(507, "disk-full", "The disk is nearly full"),
    GUARDED(428, "guarded", "The write needs a fencing token"),
    FENCED(409, "fenced", "The fencing token is not valid"),
    LEASE_NOT_FOUND(409, "lease-not-found", "The lease does not exist"),
    LOCK_HELD(409, "lock-held", "Another client holds the lock"),
    NOT_HOLDER(409, "not-holder", "The lock is not held with this token"),
    NAME_TAKEN(409, "name-taken", "The name is already in use"),
    RUN_REFUSED(409, "run-refused", "The process cannot be run now"),
    PROCESS_IMMOVABLE(409, "process-immovable", "The process cannot be moved"),
    ROLLED_BACK(409, "rolled-back", "The whole batch was rolled back"),
    PATH_CONFLICT(409, "path-conflict", "A configuration entry cannot be below another one"),
    IN_ROLLOUT(409, "in-rollout", "A roll-out is changing this path"),
    WOULD_UNSEAL(409, "would-unseal", "Plain text would replace a secret"),
    DOUBTFUL_CHANGE(409, "doubtful-change", "The change is probably not what was meant"),
    MISTYPED_NAME(409, "mistyped-name", "The service or environment is unknown, and resembles a known one"),
    FROZEN(409, "frozen", "The configuration is frozen"),
    NEEDS_REVIEW(409, "needs-review", "The change needs a review"),
    NEEDS_ROLLOUT(409, "needs-rollout", "The change needs a staged roll-out"),
    REVIEW_CLOSED(409, "review-closed", "The review is no longer open"),
    REVIEW_OUTDATED(409, "review-outdated", "The review is outdated"),
    NOT_ENFORCED(409, "not-enforced", "Access control is not enforced"),
    NOT_IN_TRIAL(409, "not-in-trial", "The roll-out has not reached this instance"),
    SCHEMA_VIOLATED(409, "schema-violated", "Existing values violate the schema"),
    LIMIT_REACHED(409, "limit-reached", "A limit of the cluster has been reached"),
    QUOTA_EXCEEDED(409, "quota-exceeded", "The write would exceed a quota"),
    MEMBER_ALIVE(409, "member-alive", "The member is still running"),
    VOTER_CHANGE_REFUSED(409, "voter-change-refused", "The voters were not changed"),
    ACCESS_REFUSED(409, "access-refused", "This change to access control is not allowed"),
    SUPERSEDED(409, "superseded", "The state changed during the request"),
    PRECONDITION_FAILED(412, "precondition-failed", "A precondition failed"),
    NO_SUCH_KEY(404, "no-such-key", "There is no such key"),
    NO_SUCH_LEASE(404, "no-such-lease", "There is no such lease"),
    NO_SUCH_PATH(404, "no-such-path", "There is no such configuration entry"),
    NO_SUCH_PROPOSAL(404, "no-such-proposal", "There is no such proposal"),
    NO_SUCH_ROLLOUT(404, "no-such-rollout", "There is no such roll-out"),
    NO_SUCH_REVIEW(404, "no-such-review", "There is no such review"),
    NO_SUCH_PROTECTION(404, "no-such-protection", "There is no such protection"),
    NO_SUCH_FREEZE(404, "no-such-freeze", "There is no such freeze"),
    NO_SUCH_SCHEMA(404, "no-such-schema", "There is no such schema"),
    NO_SUCH_GUARD(404, "no-such-guard", "There is no such guard"),
    NO_SUCH_HOOK(404, "no-such-hook", "There is no such hook"),
    NO_SUCH_QUOTA(404, "no-such-quota", "There is no such quota"),
    NO_SUCH_MEMBER(404, "no-such-member", "There is no such member"),
    NO_SUCH_PROCESS(404, "no-such-process", "There is no such process"),
    NO_SUCH_USER(404, "no-such-user", "There is no such user"),
    NO_SUCH_ROLE(404, "no-such-role", "There is no such role"),
    NO_SUCH_TOKEN(404, "no-such-token", "There is no such token"),
    NO_SUCH_ISSUER(404, "no-such-issuer", "There is no such issuer"),
    NO_SUCH_LEDGER(404, "no-such-ledger", "There is no such ledger"),
    NO_SUCH_ENTRY(404, "no-such-entry", "There is no such entry"),
    COMPACTED(410, "compacted", "The revision has been compacted"),
    UNKNOWN_OUTCOME(504, "unknown-outcome", "The outcome of the write is unknown"),
    INTERNAL(500, "internal", "The node had an internal error");

    public static final String URN = "urn:parley:problem:";

    private final int status;
    private final String typeName;
    private final String title;

    ProblemType(int status, String typeName, String title) {
        this.status = status;
        this.typeName = typeName;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String typeName() {
        return typeName;
    }

    public String title() {
        return title;
    }
}
