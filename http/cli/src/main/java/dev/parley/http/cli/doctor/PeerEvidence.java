package dev.parley.http.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.failure.FailureCause;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        return REJECTIONS.contains(failure.path("cause").asText());
    }

    /** @param diagnosis the response to {@code GET /v1/diagnosis}, or a problem */
    static PeerEvidence of(JsonNode status, JsonNode diagnosis) {
        List<JsonNode> peers = diagnosis.path("peers").valueStream().toList();
        if (peers.stream().anyMatch(peer -> peer.path("ready").asBoolean())) {
            return ANOTHER_NODE_SERVES;
        }
        List<JsonNode> failures = status.path("failures").valueStream().toList();
        long silentPeers = peers.stream()
                .filter(peer -> !peer.path("reachable").asBoolean())
                .count();
        long closedPorts = failures.stream()
                .filter(failure -> List.of("election", "quorum")
                        .contains(failure.path("port").asText()))
                .count();
        boolean isRejected = failures.stream().anyMatch(PeerEvidence::isRejection);
        return isRejected || closedPorts > silentPeers ? PEER_IS_BLOCKED : NONE;
    }
}
