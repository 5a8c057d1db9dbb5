package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.DiskDelays;
import dev.parley.consistency.cluster.DiskDelays.Calls;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeFiles;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Blocks one node's calls to one kind of file. No call fails, and nobody restarts the node afterwards. */
final class DiskStall implements Fault {
    /** Tables are written only every five seconds. */
    private static final Duration BLOCKED_WITHIN = Duration.ofSeconds(10);

    /** A node may never fsync its other files during a fault, so blocking only their fsyncs would show nothing. */
    private static final Set<NodeFiles> SYNCED_REGULARLY = Set.of(NodeFiles.ALL, NodeFiles.ZOOKEEPER, NodeFiles.TABLES);

    private final NodeFiles files;
    private final List<ZooKeeperRole> roles;
    private Optional<Machine> victim = Optional.empty();

    /** @param roles one of them is chosen each time */
    DiskStall(NodeFiles files, ZooKeeperRole... roles) {
        this.files = files;
        this.roles = List.of(roles);
    }

    @Override
    public Ability needs() {
        return Ability.DISK_DELAYS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        Machine machine = roles.get(random.nextInt(roles.size())).choose(cluster, random);
        boolean onlyFsyncs = SYNCED_REGULARLY.contains(files) && random.nextInt(3) == 0;
        machine.diskDelays().stall(files, onlyFsyncs ? Calls.FSYNCS : Calls.WRITES_AND_FSYNCS);
        victim = Optional.of(machine);
        return machine.name() + (onlyFsyncs ? ", only fsyncs" : "");
    }

    @Override
    public String evidence(Cluster cluster) {
        DiskDelays disk = victim.orElseThrow().diskDelays();
        return Polling.find(() -> disk.delayedCalls().stream().findFirst(), BLOCKED_WITHIN)
                .map(file -> "a call to " + file + " was blocked")
                .orElse("");
    }

    @Override
    public List<Machine> victims() {
        return victim.stream().toList();
    }

    @Override
    public void end(Cluster cluster) {
        victim.ifPresent(machine -> machine.diskDelays().heal());
        victim = Optional.empty();
    }
}
