package dev.parley.coordination.gossip.channel;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The publishers that peers have reported, and that this node did not know then. Silence does not prove that a publisher's messages are
 * gone, because a peer may be unable to send to this node long after this node has reached it. Only the peers' reports prove that.
 */
final class PeerHoldings {
    /** By peer and topic. A topic has no entry if this node knew all of its publishers, which is the usual case. */
    private final Map<String, Map<String, Set<Publisher>>> unknown = new HashMap<>();

    /** Replaces what a peer has reported about these topics. */
    void record(String peer, TopicMessage.Newest report, BiPredicate<String, Publisher> isKnown) {
        Map<String, Set<Publisher>> topics = unknown.computeIfAbsent(peer, absent -> new HashMap<>());
        topics.keySet().removeIf(report::includes);
        report.positions().forEach((topic, position) -> {
            Set<Publisher> publishers = position.seen().keySet().stream()
                    .filter(publisher -> !isKnown.test(topic, publisher))
                    .collect(Collectors.toSet());
            if (!publishers.isEmpty()) {
                topics.put(topic, publishers);
            }
        });
    }

    void forget(String peer) {
        unknown.remove(peer);
    }

    boolean haveAllReported(Set<String> peers) {
        return unknown.keySet().containsAll(peers);
    }

    /** Whether a peer may still bring messages of this publisher. */
    boolean isHeld(String topic, Publisher publisher) {
        return unknown.values().stream()
                .anyMatch(topics -> topics.getOrDefault(topic, Set.of()).contains(publisher));
    }
}
