package dev.parley.consistency.scenario;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.SlowDisks;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Slows every fsync of every node, while each node runs a singleton. A slow disk still makes progress, so no node may step aside: all nodes
 * must stay ready, neither ZooKeeper nor Parley may elect a leader, and no singleton may restart or move.
 *
 * @param singletons one for each node, in the order of the cluster's machines
 */
record SlowDisksRound(List<ClockSingleton> singletons) implements Round {
    /** This is longer than a session, and includes flushes of the tables. */
    private static final Duration SLOW_FOR = Duration.ofSeconds(10);

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

    /**
     * What slow disks must not change.
     *
     * @param zooKeeperEpochs the latest election that each node's ZooKeeper server has completed
     * @param instances how many instances of each singleton have run so far
     */
    record Roles(List<String> zooKeeperEpochs, String leaderEpoch, List<Integer> instances) {

        /** Returns a sentence for each change, by the kind of the violation. */
        Map<String, String> changesSince(Roles before) {
            Map<String, String> changes = new HashMap<>();
            if (!zooKeeperEpochs.equals(before.zooKeeperEpochs)) {
                changes.put("needless-election", "ZooKeeper held an election while the disks were slow.");
            }
            if (!leaderEpoch.equals(before.leaderEpoch)) {
                changes.put("needless-leader", "Parley's leader changed while the disks were slow.");
            }
            if (!instances.equals(before.instances)) {
                changes.put("needless-move", "A singleton restarted or moved while the disks were slow.");
            }
            return changes;
        }
    }

    static Soak.Start start(TestBed bed) {
        Map<String, String> settings = new HashMap<>(DiskStallRound.DEFAULT_TIMEOUTS);
        settings.put("PARLEY_PROCESSES_COMMANDS", ClockSingleton.definition(bed, bed.containers()));
        Cluster cluster = bed.nodesWithDiskDelays(3, settings, false);
        return new Soak.Start(
                cluster,
                new SlowDisksRound(cluster.machines().stream()
                        .map(node -> ClockSingleton.in(bed, cluster, "clock-" + node.name()))
                        .toList()));
    }

    @Override
    public String perform(TestContext context, int number) {
        List<Machine> nodes = context.cluster().machines();
        for (int i = 0; i < nodes.size(); i++) {
            Machine node = nodes.get(i);
            if (!singletons.get(i).moveTo(node, context.client(node), SingletonGroup.SETTLED_WITHIN)) {
                throw new ClusterException("no singleton started on " + node.name());
            }
        }
        Roles before = roles(context);
        long acknowledgedBefore = context.clients().acknowledged();
        Fault fault = new SlowDisks();
        String evidence;
        try {
            context.step("slow all disks", () -> fault.begin(context.cluster(), context.random()));
            Polling.find(
                            () -> nodes.stream()
                                    .filter(node -> !context.isReady(node))
                                    .findFirst(),
                            SLOW_FOR)
                    .ifPresent(node -> context.reportViolation(
                            "disturbed", "Node " + node.name() + " stopped being ready while the disks were slow."));
            evidence = fault.evidence(context.cluster());
        } finally {
            context.healed();
            context.step("heal all disks", () -> fault.end(context.cluster()));
        }
        long acknowledged = context.clients().acknowledged() - acknowledgedBefore;
        // A singleton that was stopped counts as another instance only once it runs again.
        if (!Polling.await(
                () -> singletons.stream().noneMatch(each -> each.tickingOn().isEmpty()), ANSWERED_WITHIN)) {
            context.reportViolation("not-running", "A singleton stopped while the disks were slow.");
        }
        roles(context).changesSince(before).forEach(context::reportViolation);
        if (evidence.isEmpty()) {
            throw new ClusterException("not every node had an fsync delayed");
        }
        return evidence + ", and " + acknowledged + " operations succeeded meanwhile";
    }

    private Roles roles(TestContext context) {
        return new Roles(
                context.cluster().machines().stream()
                        .map(node -> node.onDisk("cat zookeeper/version-2/currentEpoch"))
                        .toList(),
                leaderEpoch(context),
                singletons.stream().map(each -> each.instances().size()).toList());
    }

    private static String leaderEpoch(TestContext context) {
        return Polling.find(
                        () -> context.nodes().stream()
                                .map(node -> node.send("GET", "/v1/leader"))
                                .filter(Reply::success)
                                .findFirst(),
                        ANSWERED_WITHIN)
                .orElseThrow(() -> new ClusterException("no node named Parley's leader"))
                .member("epoch")
                .asText();
    }
}
