package dev.parley.store.log;

/** Why a replica stops serving until an operator intervenes. Operators and other nodes read the codes, so they never change. */
public enum ReplicaFault {
    LOG_BEHIND_REPLICA("log-behind-replica"),
    STORE_OF_ANOTHER_LOG("store-of-another-log"),
    HISTORY_CONFLICT("history-conflict"),
    ENTRY_OF_NEWER_FORMAT("entry-of-newer-format"),
    ENTRY_DAMAGED("entry-damaged"),
    ENTRY_MISSING("entry-missing"),
    ENTRY_TOO_LARGE("entry-too-large"),
    LOG_OUT_OF_ORDER("log-out-of-order"),
    SEGMENT_MISSING("segment-missing"),
    SEGMENT_SHORT("segment-short"),
    CANNOT_ROLL("cannot-roll"),
    BAD_ROOT("bad-root"),
    BAD_NAME("bad-name"),
    NO_ACCESS("no-access"),
    INTERNAL_ERROR("internal-error");

    private final String code;

    ReplicaFault(String code) {
        this.code = code;
    }

    /** Returns the code, as {@code /readyz} shows it. */
    @Override
    public String toString() {
        return code;
    }
}
