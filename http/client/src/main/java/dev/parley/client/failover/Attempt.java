package dev.parley.client.failover;

import java.util.Set;

/** The result of sending a request to one node. */
sealed interface Attempt {
    /** Whether this attempt may have changed something although it did not succeed. */
    boolean isInDoubt();

    /** The connection failed, or the node was too slow. */
    record Unanswered(String description, boolean isInDoubt, SilenceDetector.Verdict verdict) implements Attempt {}

    /** A node or a proxy responded. */
    record Answered(NodeResponse response) implements Attempt {
        @Override
        public boolean isInDoubt() {
            return response.status() >= 500 && response.status() != 503 && response.status() != 507;
        }

        /** Whether another node, or this node a little later, may be able to serve the request. */
        boolean isTemporary() {
            return response.status() >= 500 || response.status() == 408 || response.status() == 429;
        }

        /**
         * These refusals are decided together with the idempotency key. They prove that no earlier attempt succeeded, because its
         * response would have been replayed. Other refusals say nothing about earlier attempts.
         */
        boolean coversEarlierAttempts() {
            return Set.of(404, 409, 412, 428).contains(response.status());
        }
    }
}
