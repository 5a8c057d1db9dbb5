package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.consistency.scenario.ClusterEventLists.ClusterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which repeated events the soak {@code restart} accepts for a process that still runs. */
final class RejoinedNodeTest {
    private static List<String> violations(Set<String> lostASession, String... names) {
        List<ClusterEvent> events = new ArrayList<>(List.of(new ClusterEvent("c-0", "cluster_formed", "")));
        for (String name : names) {
            events.add(new ClusterEvent("c-" + events.size(), name, "n1 first"));
        }
        return ClusterEventLists.violations(
                Map.of("n1", ClusterEventLists.withoutRejoins(events, lostASession)), List.of("n1 first"), 1);
    }

    @Test
    void onlyANodeThatLostItsSessionMayLeaveAndJoinAgain() {
        assertEquals(List.of(), violations(Set.of("n1"), "node_joined", "node_left", "node_joined"));
        assertFalse(violations(Set.of("n2"), "node_joined", "node_left", "node_joined")
                .isEmpty());
    }

    @Test
    void aLostSessionExcusesNeitherADuplicateNorAMissingJoin() {
        assertFalse(violations(Set.of("n1"), "node_joined", "node_joined").isEmpty());
        assertFalse(violations(Set.of("n1"), "node_joined", "node_left", "node_left", "node_joined")
                .isEmpty());
        assertFalse(violations(Set.of("n1"), "node_joined", "node_left").isEmpty());
    }
}
