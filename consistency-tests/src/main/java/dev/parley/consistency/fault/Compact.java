package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Compacts the store. Old versions and deleted keys are removed by the next merges, and reads below the revision are refused. */
final class Compact implements Fault {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private long compacted;

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        compacted = 0;
        Machine machine =
                cluster.machines().get(random.nextInt(cluster.machines().size()));
        try (NodeClient node = new NodeClient(machine, TIMEOUT)) {
            String newest = node.send("GET", "/v1/kv?count_only=true")
                    .member("revision")
                    .text();
            Map<String, String> json = Map.of("Content-Type", "application/json");
            Reply reply = node.send("POST", "/v1/compact", json, "{\"revision\":" + newest + "}");
            if (!reply.success()) {
                throw new ClusterException(machine.name() + " did not compact: " + reply.describe());
            }
            compacted = reply.member("compacted_revision").asLong(0);
            return "to revision " + compacted + " through " + machine.name();
        }
    }

    /** Every node that answers must refuse to read below the revision. */
    @Override
    public String evidence(Cluster cluster) {
        String names = compacted < 2
                ? ""
                : cluster.machines().stream()
                        .filter(machine -> machine.state() == Machine.State.RUNNING)
                        .filter(machine -> MachineProbe.status(
                                        machine, "GET", "/v1/kv?count_only=true&revision=" + (compacted - 1))
                                == 410)
                        .map(Machine::name)
                        .collect(Collectors.joining(" "));
        return names.isEmpty() ? "" : "revisions before " + compacted + " compacted on " + names;
    }

    /** A compaction cannot be undone. */
    @Override
    public void end(Cluster cluster) {
        compacted = 0;
    }
}
