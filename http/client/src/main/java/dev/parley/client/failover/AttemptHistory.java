package dev.parley.client.failover;

import dev.parley.client.failover.RequestFailure.Reason;
import dev.parley.client.failover.RequestFailure.Rejection;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The failed attempts of one request: what went wrong at each node, and whether a write may have been applied. */
final class AttemptHistory {
    private final ClientRequest request;
    private final NodeTransport transport;
    private final Map<URI, String> causes = new LinkedHashMap<>();
    private @Nullable Rejection rejection;
    private @Nullable URI rejectedBy;
    private boolean inDoubt;

    AttemptHistory(ClientRequest request, NodeTransport transport) {
        this.request = request;
        this.transport = transport;
    }

    /** @throws RequestFailure if the request must not be sent again */
    void add(URI node, Attempt attempt) {
        inDoubt |= request.changes() && attempt.isInDoubt();
        if (attempt instanceof Attempt.Answered answered) {
            // In etcd's API, 503 also stands for a write that has timed out and may still be applied.
            inDoubt |= request.changes()
                    && request.target().startsWith("/v3/")
                    && answered.response().status() == 503;
            byte[] body = answered.response().body();
            rejection = new Rejection(answered.response().status(), body, transport.parse(body));
            rejectedBy = node;
            // All attempts share one proposal, so its defeat is final, and a retry would only replay the response.
            boolean isDefeated = rejection.problem().has("proposal") && !answered.isInDoubt();
            inDoubt &= !isDefeated;
            if (!answered.isTemporary()) {
                throw new RequestFailure(
                        Reason.REFUSED, rejection.summary(), inDoubt && !answered.coversEarlierAttempts(), rejection);
            }
            causes.put(node, node + " responded with " + rejection.summary());
            if (isDefeated) {
                throw failure(Reason.UNAVAILABLE);
            }
        } else if (attempt instanceof Attempt.Unanswered unanswered) {
            causes.put(node, unanswered.description());
        }
        if (inDoubt && !request.isRepeatable()) {
            throw failure(Reason.UNAVAILABLE);
        }
    }

    boolean isInDoubt() {
        return inDoubt;
    }

    boolean includes(URI node) {
        return causes.containsKey(node);
    }

    RequestFailure failure(Reason reason) {
        Map<URI, String> others = new LinkedHashMap<>(causes);
        others.remove(rejectedBy);
        return new RequestFailure(
                reason, String.join("; ", causes.values()), inDoubt, rejection, String.join("; ", others.values()));
    }
}
