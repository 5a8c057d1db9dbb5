package dev.parley.coordination.config.change;

/** The kinds of {@link ChangeRefusal.Invalid}. */
public enum Flaw {
    BAD_FIELD,
    BAD_PARAMETER,
    MALFORMED_JSON,

    /** The change does not fit into one release. */
    TOO_LARGE,

    /** The stored layers are too large or too many to be read. */
    UNREADABLE,

    PATH_CONFLICT,
    NAME_TAKEN,
    IN_ROLLOUT,
    PRECONDITION_FAILED,
    REJECTED,
    WOULD_UNSEAL,

    /** This node lacks the key of a secret. */
    KEY_MISSING,

    /** The health query of a roll-out does not pass. */
    UNHEALTHY,

    /** The checks did not end within the timeout. */
    TIMED_OUT
}
