package dev.parley.store.turns;

/** Ends a request that has had no effect so far, and has not begun its response. */
public final class TurnDenied extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Reason {
        QUEUE_FULL,
        TIMED_OUT,
        COMPUTED_TOO_LONG,
        CLIENT_GONE
    }

    private final Reason reason;

    TurnDenied(Reason reason) {
        super("the request got no turn: " + reason, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    public boolean isClientGone() {
        return reason == Reason.CLIENT_GONE;
    }
}
