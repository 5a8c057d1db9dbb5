package dev.parley.coordination.config.edit;

/** The requested change cannot be planned. The message is a sentence that names paths, never values. */
public final class PlanRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        UNKNOWN_NAME,
        PATH_CONFLICT,
        TOO_LARGE,
        WOULD_UNSEAL
    }

    private final Reason reason;

    PlanRefusal(Reason reason, String sentence) {
        super(sentence, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
