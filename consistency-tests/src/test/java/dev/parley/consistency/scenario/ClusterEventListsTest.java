package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.scenario.ClusterEventLists.ClusterEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClusterEventListsTest {
    private static final List<String> ALIVE = List.of("n1 a", "n2 c");

    private static List<ClusterEvent> listed(String... events) {
        List<ClusterEvent> listed = new ArrayList<>();
        for (String event : events) {
            int space = event.indexOf(' ');
            listed.add(new ClusterEvent(
                    "c-" + listed.size(),
                    space < 0 ? event : event.substring(0, space),
                    space < 0 ? "" : event.substring(space + 1)));
        }
        return listed;
    }

    private static List<String> violations(List<ClusterEvent> one, List<ClusterEvent> other) {
        return ClusterEventLists.violations(new TreeMap<>(Map.of("n1", one, "n2", other)), ALIVE, 3);
    }

    private static final List<ClusterEvent> RIGHT =
            listed("node_joined n1 a", "node_joined n2 b", "cluster_formed", "node_left n2 b", "node_joined n2 c");

    @Test
    void onceEverywhereIsRight() {
        assertEquals(List.of(), violations(RIGHT, RIGHT));
    }

    @Test
    void eventsThatAreMissingRepeatedOrAboutTheWrongProcessAreFound() {
        List<ClusterEvent> other = RIGHT.subList(0, 4);
        assertEquals(1, violations(RIGHT, other).size());
        List<ClusterEvent> twice = new ArrayList<>(RIGHT);
        twice.add(new ClusterEvent("c-9", "cluster_formed", ""));
        assertEquals(List.of("The cluster formed 2 times."), violations(twice, twice));
        List<ClusterEvent> again = new ArrayList<>(RIGHT);
        again.add(new ClusterEvent("c-9", "node_left", "n2 b"));
        assertEquals(
                List.of(
                        "node_left n2 b is listed 2 times.",
                        "1 node processes have exited, but there are 2 node_left events."),
                violations(again, again));
        List<ClusterEvent> wrong =
                listed("node_joined n1 a", "node_joined n2 b", "cluster_formed", "node_left n1 a", "node_joined n2 c");
        assertEquals(List.of("n1 a is still running, but has a node_left event."), violations(wrong, wrong));
        assertEquals(
                List.of(
                        "3 node processes were started, but there are 2 node_joined events.",
                        "1 node processes have exited, but there are 0 node_left events."),
                violations(RIGHT.subList(0, 3), RIGHT.subList(0, 3)));
    }
}
