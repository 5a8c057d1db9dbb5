package dev.parley.store.turns;

/** Ends a request that has had no effect so far, because too much work is waiting or because the client has gone. */
public final class TurnDenied extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean clientGone;

    TurnDenied(boolean clientGone) {
        super(clientGone ? "the client has gone" : "too much work is waiting for a turn", null, false, false);
        this.clientGone = clientGone;
    }

    public boolean isClientGone() {
        return clientGone;
    }
}
