package dev.parley.client.instance;

import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.Set;

/**
 * The response to a {@link PollRequest}.
 *
 * @param isLegacy whether the values come from a watch, which takes no verdict and needs separate reports
 * @param rollouts those whose values a legacy response contains
 * @param config empty if the values have not changed, or were not asked for
 */
public record PollReply<T>(String etag, boolean isLegacy, boolean isStable, Set<Long> rollouts, Optional<T> config) {
    public static final String NODE_TOO_OLD =
            "the response lacks the header Parley-Stable; check the endpoint, and that the node runs version 1.5 or newer";

    public static <T> PollReply<T> legacy(String etag, Set<Long> rollouts) {
        return new PollReply<>(etag, true, rollouts.isEmpty(), rollouts, Optional.empty());
    }

    /** Empty if the response does not show that a node has taken the verdict. Its values must not be used then. */
    public static <T> Optional<PollReply<T>> of(HttpHeaders headers) {
        String etag = headers.firstValue("ETag").orElse("");
        return headers.firstValue("Parley-Stable")
                .map(stable -> new PollReply<>(etag, false, stable.equals("true"), Set.of(), Optional.empty()));
    }

    public PollReply<T> with(T values) {
        return new PollReply<>(etag, isLegacy, isStable, rollouts, Optional.of(values));
    }
}
