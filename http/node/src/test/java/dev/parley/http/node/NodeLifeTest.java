package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.node.NodeLife.Seen;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class NodeLifeTest {
    /** Draws the whole machine: from each state, everything that can be seen of a node, and where it leads. */
    @Test
    void aNodeStartsServesFallsBehindDrainsAndStops() {
        Map<NodeLife, TreeSet<NodeLife>> drawn = new TreeMap<>();
        for (NodeLife from : NodeLife.values()) {
            drawn.put(from, new TreeSet<>());
            for (int bits = 0; bits < 16; bits++) {
                var seen = new Seen((bits & 1) > 0, (bits & 2) > 0, (bits & 4) > 0, (bits & 8) > 0);
                NodeLife to = from.after(seen);
                if (to != from) {
                    drawn.get(from).add(to);
                }
            }
        }

        assertEquals("""
                {STARTING=[SERVING, BEHIND, DRAINING, STOPPING], \
                SERVING=[BEHIND, DRAINING, STOPPING], \
                BEHIND=[SERVING, DRAINING, STOPPING], \
                DRAINING=[STOPPING], \
                STOPPING=[]}""", drawn.toString());
    }

    @Test
    void aNodeThatLosesItsQuorumIsBehindUntilItHasCaughtUp() {
        NodeLife life = NodeLife.STARTING;
        life = life.after(new Seen(true, false, false, false));
        assertEquals(NodeLife.BEHIND, life);
        life = life.after(new Seen(true, true, false, false));
        assertEquals(NodeLife.SERVING, life);
        life = life.after(new Seen(false, false, false, false));
        assertEquals(NodeLife.SERVING, life, "whoever has joined stays joined");
        life = life.after(new Seen(true, false, false, false));
        assertEquals(NodeLife.BEHIND, life);
    }
}
