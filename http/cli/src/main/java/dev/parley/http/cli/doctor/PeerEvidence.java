package dev.parley.http.cli.doctor;

import dev.parley.coordination.failure.FailureCause;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** What speaks against a step that can lose data, when the node that was asked does not serve. */
enum PeerEvidence {
    NONE,
    /** A peer is running, but a closed port, a secret or a certificate keeps the node from it. */
    PEER_IS_BLOCKED,
    ANOTHER_NODE_SERVES;

    private static final Set<String> REJECTIONS = Stream.of(FailureCause.values())
            .filter(cause -> !cause.occursInRestarts())
            .map(FailureCause::label)
            .collect(Collectors.toUnmodifiableSet());

    /** Whether a failed connection shows that its peer is running. */
    static boolean isRejection(JsonNode failure) {
        return REJECTIONS.contains(failure.path("cause").asString(""));
    }

    /** @param diagnosis the response to {@code GET /v1/diagnosis}, or a problem */
    static PeerEvidence of(JsonNode status, JsonNode diagnosis) {
        List<JsonNode> peers = diagnosis.path("peers").valueStream().toList();
        if (peers.stream().anyMatch(peer -> peer.path("ready").asBoolean(false))) {
            return ANOTHER_NODE_SERVES;
        }
        List<JsonNode> failures = status.path("failures").valueStream().toList();
        long silentPeers = peers.stream()
                .filter(peer -> !peer.path("reachable").asBoolean(false))
                .count();
        long closedPorts = failures.stream()
                .filter(failure -> List.of("election", "quorum")
                        .contains(failure.path("port").asString("")))
                .count();
        boolean isRejected = failures.stream().anyMatch(PeerEvidence::isRejection);
        return isRejected || closedPorts > silentPeers ? PEER_IS_BLOCKED : NONE;
    }
}
