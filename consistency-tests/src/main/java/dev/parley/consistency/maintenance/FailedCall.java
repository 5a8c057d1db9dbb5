package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Reply;
import io.grpc.Status;

/** A call ended with an error that its client passes on to the application. */
final class FailedCall extends RuntimeException {
    private static final long serialVersionUID = 1;

    enum Reason {
        /** The node asks its caller to slow down, or to come back later. */
        BUSY,
        /** gRPC's UNAVAILABLE, with one of etcd's own errors. */
        SERVER_UNAVAILABLE,
        /** gRPC's UNAVAILABLE for any other cause, such as a broken connection. */
        TRANSPORT,
        OTHER
    }

    private final Reason reason;

    FailedCall(String message) {
        this(Reason.OTHER, message);
    }

    private FailedCall(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    static FailedCall of(Status status) {
        String description = String.valueOf(status.getDescription());
        Reason reason =
                switch (status.getCode()) {
                    case RESOURCE_EXHAUSTED -> Reason.BUSY;
                    case UNAVAILABLE ->
                        description.startsWith("etcdserver:") ? Reason.SERVER_UNAVAILABLE : Reason.TRANSPORT;
                    default -> Reason.OTHER;
                };
        // The description of a missed deadline is different each time, which would keep the report from grouping them.
        boolean late = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
        return new FailedCall(reason, status.getCode() + (late ? "" : " " + description));
    }

    /** Returns the reply if it is a success, and throws otherwise. */
    static Reply unlessSuccess(Reply reply) {
        if (reply.success()) {
            return reply;
        }
        boolean busy =
                reply.status() == 429 || reply.status() == 503 || reply instanceof Reply.Lost lost && !lost.sent();
        throw new FailedCall(busy ? Reason.BUSY : Reason.OTHER, reply.describe());
    }

    static FailedCall interrupted() {
        Thread.currentThread().interrupt();
        return new FailedCall("interrupted");
    }

    Reason reason() {
        return reason;
    }

    boolean isUnavailable() {
        return reason == Reason.SERVER_UNAVAILABLE || reason == Reason.TRANSPORT;
    }

    String error() {
        return String.valueOf(getMessage());
    }
}
