package dev.parley.http.message;

import dev.parley.store.turns.TurnDenied;

/** How all APIs report a request that got no turn. */
public final class TurnFailures {
    private TurnFailures() {}

    /** Returns a {@link Problem}, or {@link Request.ClientGone} if there is nobody to tell. */
    public static RuntimeException of(TurnDenied denied) {
        return switch (denied.reason()) {
            case CLIENT_GONE -> new Request.ClientGone(denied);
            case QUEUE_FULL -> HeapShare.full();
            case COMPUTED_TOO_LONG ->
                Problem.of(
                        ProblemType.TIMED_OUT,
                        "The request could not be checked in time, and nothing was changed; use a longer timeout.");
            case TIMED_OUT ->
                Problem.of(
                        ProblemType.TIMED_OUT,
                        "The request's timeout expired while the node was busy with other long requests.");
        };
    }
}
