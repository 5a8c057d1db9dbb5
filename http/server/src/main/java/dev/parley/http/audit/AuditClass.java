package dev.parley.http.audit;

/** What a request is about, as far as the audit log is concerned. Every route declares one, and {@link AuditLevel} selects by it. */
public enum AuditClass {
    /** Probes, metrics and traffic between nodes. They are recorded only when they are refused. */
    NONE,
    /** The data of applications, such as keys, leases, locks and messages. */
    DATA,
    /** What affects how the cluster works for others, such as the configuration, processes, hooks and members. */
    CONTROL,
    /** Users, roles and tokens. Changes are recorded even while access control is off. */
    ACCESS,
    /** Reads that can disclose a secret. A disclosure is recorded even while access control is off. */
    SECRETS,
    /** Requests that change nothing although they have a body. They are recorded like reads of secrets. */
    PLANS;

    /** Whether a request needs an audit trail although access control is off. */
    public boolean isAlwaysTraced(boolean changes) {
        return this == SECRETS || this == PLANS || (this == ACCESS && changes);
    }
}
