package dev.parley.client.failover;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A request that did not succeed. The Java client and the command line translate this into their own exceptions. */
public final class RequestFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why no further attempt was made. */
    public enum Reason {
        /** A node refused the request, as every other node would. */
        REFUSED,
        /** No node could serve the request. */
        UNAVAILABLE,
        /** The node in use did not even respond to a probe, and no other node could take over. */
        SILENT,
        /** The thread was interrupted, or the request could not be prepared. */
        LOCAL
    }

    /** An error response. @param problem the body, or a missing node if the body is not JSON */
    public record Rejection(int status, byte[] body, JsonNode problem) {
        String summary() {
            return status + " " + problem.path("title").asString("(no reason given)") + ": "
                    + problem.path("detail").asString("");
        }
    }

    private final Reason reason;
    private final boolean inDoubt;
    private final String otherCauses;
    private final transient @Nullable Rejection rejection;

    RequestFailure(Reason reason, String message, boolean inDoubt, @Nullable Rejection rejection) {
        this(reason, message, inDoubt, rejection, "");
    }

    RequestFailure(Reason reason, String message, boolean inDoubt, @Nullable Rejection rejection, String otherCauses) {
        super(message);
        this.otherCauses = otherCauses;
        this.reason = reason;
        this.inDoubt = inDoubt;
        this.rejection = rejection;
    }

    static RequestFailure interrupted(boolean inDoubt) {
        return new RequestFailure(Reason.LOCAL, "the thread was interrupted", inDoubt, null);
    }

    public Reason reason() {
        return reason;
    }

    public boolean isTemporary() {
        return reason == Reason.UNAVAILABLE || reason == Reason.SILENT;
    }

    /** Whether the request is a write that may have been applied. */
    public boolean isInDoubt() {
        return inDoubt;
    }

    /** The last error response, if any attempt got one. */
    public Optional<Rejection> rejection() {
        return Optional.ofNullable(rejection);
    }

    /** What went wrong at the nodes that did not send the {@link #rejection}; empty if that does not matter. */
    public String otherCauses() {
        return otherCauses;
    }

    /** Whether a node refused the request with one of these problem types, such as {@code lock-held}. */
    public boolean is(String... types) {
        String type = rejection == null ? "" : rejection.problem().path("type").asString("");
        return List.of(types).contains(type.substring(type.lastIndexOf(':') + 1));
    }
}
