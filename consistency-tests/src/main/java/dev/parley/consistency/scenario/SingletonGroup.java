package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.SingletonChecker;
import dev.parley.consistency.checker.SingletonChecker.Write;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.workload.Heartbeats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Many singletons that send heartbeats, and where they run. Used by one thread. */
final class SingletonGroup {
    /** Whatever happened, every singleton runs where it belongs after so long. */
    static final Duration SETTLED_WITHIN = Duration.ofSeconds(90);

    private final int size;
    private final Duration interval;
    private final Map<String, Write> lastHeartbeats = new HashMap<>();
    private Map<String, String> homes = Map.of();

    /** @param interval between two heartbeats of a singleton */
    SingletonGroup(int size, Duration interval) {
        this.size = size;
        this.interval = interval;
    }

    int size() {
        return size;
    }

    /**
     * Where a singleton runs.
     *
     * @param token of the instance: the revision at which it was placed
     */
    record Place(String node, long token) {}

    /** Registers the singletons, unless that was done in an earlier round, and waits until they run on all nodes. */
    void register(TestContext context) {
        if (!homes.isEmpty()) {
            return;
        }
        NodeClient node = context.nodes().getFirst();
        for (int i = 0; i < size; i++) {
            String name = "s" + i;
            context.await(
                    () -> Heartbeats.register(node, name, interval), SETTLED_WITHIN, name + " was not registered");
        }
        context.await(() -> running(node).size() == size, SETTLED_WITHIN, "not all singletons started");
        homes = nodes(running(node));
        if (Set.copyOf(homes.values()).size() != context.nodes().size()) {
            throw new ClusterException("not every node runs singletons: " + homes);
        }
    }

    /** Returns the singletons that run, by name, as a node shows them; none when it does not answer. */
    Map<String, Place> running(NodeClient node) {
        Map<String, Place> places = new TreeMap<>();
        Reply reply = node.send("GET", "/v1/processes?state=running&limit=1000");
        for (Json process : reply.member("items").items()) {
            if (process.get("kind").asText().equals("heartbeat")) {
                places.put(
                        process.get("name").asText(),
                        new Place(
                                process.get("node").asText(),
                                process.get("token").asLong(0)));
            }
        }
        return places;
    }

    /** Whether all singletons run, and none of them on this node. */
    boolean runsWithout(String node, NodeClient through) {
        Map<String, Place> places = running(through);
        return places.size() == size && countOn(node, places) == 0;
    }

    static long countOn(String node, Map<String, Place> places) {
        return places.values().stream()
                .filter(place -> place.node().equals(node))
                .count();
    }

    private static Map<String, String> nodes(Map<String, Place> places) {
        Map<String, String> nodes = new TreeMap<>();
        places.forEach((name, place) -> nodes.put(name, place.node()));
        return nodes;
    }

    /** Waits until every singleton runs where it ran at first, and reports heartbeats that were accepted after another instance had been placed. */
    void verify(TestContext context) {
        NodeClient node = context.nodes().getFirst();
        context.await(
                () -> nodes(running(node)).equals(homes),
                SETTLED_WITHIN,
                "not all singletons returned to their original nodes");
        for (String name : homes.keySet()) {
            List<Write> heartbeats = new ArrayList<>();
            Optional.ofNullable(lastHeartbeats.get(name)).ifPresent(heartbeats::add);
            heartbeats.addAll(Heartbeats.since(
                            node,
                            name,
                            heartbeats.isEmpty() ? 0 : heartbeats.getFirst().revision())
                    .orElseThrow(() -> new ClusterException("the heartbeats of " + name + " could not be read")));
            if (heartbeats.size() < 2) {
                context.reportViolation("not-running", name + " sends no heartbeats.");
            } else {
                lastHeartbeats.put(name, heartbeats.getLast());
            }
            SingletonChecker.overlaps(name, heartbeats)
                    .forEach(finding -> context.reportViolation(finding.kind(), name + ": " + finding.sentence()));
        }
    }
}
