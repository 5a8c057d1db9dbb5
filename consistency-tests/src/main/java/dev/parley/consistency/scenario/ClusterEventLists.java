package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The events of the cluster, as nodes list them. Each must be there once, on every node, in the same order. */
final class ClusterEventLists {
    private ClusterEventLists() {}

    /** @param subject the node, with the incarnation where the event is about a process */
    record ClusterEvent(String id, String name, String subject) {
        @Override
        public String toString() {
            return id + " " + name + " " + subject;
        }
    }

    /** Returns the events that a node lists, oldest first, up to the first page that it does not answer. */
    static List<ClusterEvent> listedBy(NodeClient node) {
        List<ClusterEvent> listed = new ArrayList<>();
        String after = "";
        while (true) {
            Json page = node.send("GET", "/v1/events?category=cluster&limit=1000" + after)
                    .json();
            if (page.get("events").items().isEmpty() || page.get("next").isNull()) {
                return listed;
            }
            for (Json event : page.get("events").items()) {
                if (event.get("scope").asText().equals("cluster")) {
                    String subject = event.get("node").asText() + " "
                            + event.get("data").get("incarnation").asText();
                    listed.add(new ClusterEvent(
                            event.get("id").asText(), event.get("name").asText(), subject.strip()));
                }
            }
            after = "&after=" + page.get("next").asText();
        }
    }

    /** Removes each event in which a process of one of these nodes left, together with the event in which the same process joined again. */
    static List<ClusterEvent> withoutRejoins(List<ClusterEvent> events, Set<String> nodes) {
        List<ClusterEvent> kept = new ArrayList<>();
        Map<String, ClusterEvent> departures = new HashMap<>();
        for (ClusterEvent event : events) {
            if (event.name().equals("node_joined") && departures.containsKey(event.subject())) {
                kept.remove(departures.remove(event.subject()));
                continue;
            }
            if (event.name().equals("node_left")
                    && nodes.contains(event.subject().split(" ", 2)[0])) {
                departures.put(event.subject(), event);
            }
            kept.add(event);
        }
        return kept;
    }

    /**
     * Returns a sentence for each thing that is wrong.
     *
     * @param lists by node
     * @param alive node and incarnation of the processes that run now
     * @param processes how many have ever run
     */
    static List<String> violations(Map<String, List<ClusterEvent>> lists, List<String> alive, int processes) {
        List<String> violations = new ArrayList<>();
        List<ClusterEvent> first = lists.values().iterator().next();
        lists.forEach((node, list) -> {
            if (!list.equals(first)) {
                violations.add(node + " and " + lists.keySet().iterator().next() + " list different events: " + list
                        + " and " + first);
            }
        });
        Map<String, Integer> times = new TreeMap<>();
        first.forEach(each -> times.merge((each.name() + " " + each.subject()).strip(), 1, Integer::sum));
        Map<String, Integer> byName = new LinkedHashMap<>();
        first.forEach(each -> byName.merge(each.name(), 1, Integer::sum));
        if (byName.getOrDefault("cluster_formed", 0) != 1) {
            violations.add("The cluster formed " + byName.getOrDefault("cluster_formed", 0) + " times.");
        }
        times.forEach((what, count) -> {
            if (count > 1 && !what.startsWith("cluster_formed")) {
                violations.add(what + " is listed " + count + " times.");
            }
        });
        if (byName.getOrDefault("node_joined", 0) != processes) {
            violations.add(processes + " node processes were started, but there are "
                    + byName.getOrDefault("node_joined", 0) + " node_joined events.");
        }
        if (byName.getOrDefault("node_left", 0) != processes - alive.size()) {
            violations.add((processes - alive.size()) + " node processes have exited, but there are "
                    + byName.getOrDefault("node_left", 0) + " node_left events.");
        }
        alive.stream()
                .filter(process -> times.containsKey("node_left " + process))
                .forEach(process -> violations.add(process + " is still running, but has a node_left event."));
        return violations;
    }
}
