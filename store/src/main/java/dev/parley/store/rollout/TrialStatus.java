package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Malformed;

/** How far an instance has got with the value of a roll-out. The ordinals are stored, so new constants go at the end. */
public enum TrialStatus {
    /** A node has sent the value, and the instance has not reported yet. */
    OFFERED,
    /** The instance is alive, but it has no verdict: its program is starting, or has just failed a check. */
    TRYING,
    HEALTHY,
    REJECTED,
    /** The instance has announced its end, which {@linkplain TrialSession#mayHaveCrashed may still be a crash}. */
    LEFT,
    /** The value no longer reaches the program, or only in part, so whatever the session has reported is no evidence. */
    HIDDEN,
    /** Occurs only in reports: as {@link #TRYING}, after a failure that was blamed on another change. The session's time starts again. */
    RETRYING,
    /** Occurs only in reports: as {@link #HEALTHY}, but the program would use some of the value only after a restart. */
    NEEDS_RESTART;

    /** The status of a session after this report. */
    public TrialStatus stored() {
        return switch (this) {
            case RETRYING -> TRYING;
            case NEEDS_RESTART -> HEALTHY;
            case OFFERED, TRYING, HEALTHY, REJECTED, LEFT, HIDDEN -> this;
        };
    }

    public boolean isFinal() {
        return this == REJECTED || this == LEFT;
    }

    public static TrialStatus read(BinaryReader in) {
        int ordinal = in.u8();
        if (ordinal >= values().length) {
            throw new Malformed("unknown trial status " + ordinal);
        }
        return values()[ordinal];
    }
}
