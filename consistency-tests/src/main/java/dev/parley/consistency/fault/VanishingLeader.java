package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The machine of ZooKeeper's leader drops all packets, including those of clients, and closes no connection, as after a power cut. Meanwhile the
 * other nodes receive large writes, which fill the send buffers of their connections to that machine.
 */
public final class VanishingLeader implements Fault {
    private static final String LARGE_VALUE = "v".repeat(500_000);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);

    /** Both directions are cut in one step. Otherwise the leader might notice the fault in time to close its connections. */
    private static final String VANISH = """
            iptables-restore -w --noflush <<END
            *filter
            -I INPUT ! -i lo -j DROP
            -I OUTPUT ! -o lo -j DROP
            COMMIT
            END
            """;

    private static final String REAPPEAR =
            "iptables -w -D INPUT ! -i lo -j DROP; iptables -w -D OUTPUT ! -o lo -j DROP; true";
    private static final String COUNT = "iptables -w -L INPUT -v -x -n | awk '/DROP/ {n+=$1} END {print n+0}'";

    private final Duration minimumAbsence;
    private Optional<Machine> vanished = Optional.empty();
    private long vanishedNanos;

    public VanishingLeader(Duration minimumAbsence) {
        this.minimumAbsence = minimumAbsence;
    }

    @Override
    public Ability needs() {
        return Ability.NETWORK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        Machine leader = LeaderFault.Leader.OF_ZOOKEEPER
                .find(cluster)
                .orElseThrow(() -> new ClusterException("ZooKeeper has no leader"));
        List<NodeClient> others = cluster.machines().stream()
                .filter(machine -> machine != leader)
                .map(machine -> new NodeClient(machine, WRITE_TIMEOUT))
                .toList();
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            // The writes must arrive before the nodes notice the silence, so the connections are opened in advance.
            others.forEach(MachineProbe::isReady);
            vanished = Optional.of(leader);
            leader.shell(VANISH);
            vanishedNanos = System.nanoTime();
            others.forEach(node -> writers.execute(
                    () -> node.send("PUT", NodeClient.key("consistency/large-value"), Map.of(), LARGE_VALUE)));
        } finally {
            others.forEach(NodeClient::close);
        }
        return leader.name();
    }

    @Override
    public String evidence(Cluster cluster) {
        Polling.await(() -> System.nanoTime() - vanishedNanos >= minimumAbsence.toNanos(), minimumAbsence);
        long dropped = Long.parseLong(vanished.orElseThrow().shell(COUNT).strip());
        return dropped == 0 ? "" : dropped + " packets dropped";
    }

    @Override
    public List<Machine> victims() {
        return vanished.stream().toList();
    }

    @Override
    public void end(Cluster cluster) {
        vanished.filter(machine -> machine.state() != Machine.State.DOWN).ifPresent(machine -> machine.shell(REAPPEAR));
        vanished = Optional.empty();
    }
}
