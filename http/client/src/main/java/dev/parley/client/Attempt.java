package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.client.ParleyException.Outcome;
import java.util.Set;

/** How it went to send a request once. */
sealed interface Attempt {
    /** A node answered. */
    record Answered(NodeReply reply) implements Attempt {}

    /** No node has seen the request. */
    record Unreached(String why) implements Attempt {}

    /** The request was sent, and no answer came. */
    record Broken(String why) implements Attempt {}

    /** What follows for the request. */
    sealed interface Next {
        record Done(NodeReply reply) implements Next {}

        record Failed(ParleyException because) implements Next {}

        /** @param mayHaveHappened after this attempt or one before it */
        record Again(boolean mayHaveHappened, String why) implements Next {}
    }

    /**
     * Refusals that are decided together with the {@code Idempotency-Key}. After an attempt that may have succeeded they say that it did not,
     * or its success would be the answer. All other refusals say only that this attempt changed nothing.
     */
    Set<Integer> DECIDED_WITH_THE_KEY = Set.of(404, 409, 412, 428);

    /** @param doubt whether an attempt before this one may have changed something */
    default Next next(boolean changes, boolean doubt) {
        if (this instanceof Unreached unreached) {
            return new Next.Again(doubt, unreached.why());
        }
        if (this instanceof Broken broken) {
            return new Next.Again(changes, broken.why());
        }
        return next(((Answered) this).reply(), changes, doubt);
    }

    private static Next next(NodeReply reply, boolean changes, boolean doubt) {
        int status = reply.status();
        if (status < 400) {
            return new Next.Done(reply);
        }
        JsonNode problem = reply.problem();
        String said = status + " " + problem.path("title").asText("without a reason") + ": "
                + problem.path("detail").asText("");
        return switch (status) {
            // Another node may be able to, or this one a little later.
            case 408, 429, 503, 507 -> new Next.Again(doubt, said);
            default -> {
                if (status >= 500) {
                    yield new Next.Again(changes, said);
                }
                boolean unknown = doubt && !DECIDED_WITH_THE_KEY.contains(status);
                yield new Next.Failed(
                        new ParleyException(unknown ? Outcome.UNKNOWN : Outcome.NOT_APPLIED, said, problem, status));
            }
        };
    }
}
