package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.StallChecker.Observation;
import dev.parley.consistency.checker.StallChecker.Probe;
import dev.parley.consistency.client.NodeClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the {@link Observation} of one stall: it writes through each healthy node, and asks every node for {@code /livez}. */
final class StallProbes {
    /** With a longer timeout, one lost request would hide for how long the node has accepted writes again. */
    private static final String WRITE = NodeClient.key("consistency/availability") + "?timeout=1s";

    private final long fromMillis = Prober.nowMillis();
    private final Map<String, Prober> writers = new HashMap<>();
    private final List<Prober> liveness = new ArrayList<>();
    private final Prober victimLiveness;

    StallProbes(NodeClient victim, List<NodeClient> healthy) {
        victimLiveness = Prober.start(() -> victim.send("GET", "/livez"));
        for (NodeClient node : healthy) {
            writers.put(node.name(), Prober.start(() -> node.send("PUT", WRITE, Map.of(), "1")));
            liveness.add(Prober.start(() -> node.send("GET", "/livez")));
        }
    }

    boolean haveAllWrittenSince(long millis) {
        return writers.values().stream().allMatch(writer -> writer.hasSucceededSince(millis));
    }

    /** This must be called before the stall ends, because a request that hangs would then succeed. */
    void stopProbingVictim() throws InterruptedException {
        victimLiveness.stop();
    }

    Observation stop(String stall) throws InterruptedException {
        long toMillis = Prober.nowMillis();
        Map<String, List<Probe>> writes = new HashMap<>();
        for (Map.Entry<String, Prober> writer : writers.entrySet()) {
            writes.put(writer.getKey(), writer.getValue().stop());
        }
        List<List<Probe>> live = new ArrayList<>();
        for (Prober prober : liveness) {
            live.add(prober.stop());
        }
        return new Observation(stall, fromMillis, toMillis, writes, live, victimLiveness.stop());
    }
}
