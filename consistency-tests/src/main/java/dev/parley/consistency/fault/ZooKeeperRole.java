package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import java.util.List;
import java.util.Random;

/** The role of a node's embedded ZooKeeper server, by which a fault chooses its victim. */
public enum ZooKeeperRole {
    LEADER,
    FOLLOWER;

    /**
     * Returns a node in this role. A lone node and the nodes of an external ZooKeeper have no roles, so any of them is returned.
     *
     * @throws ClusterException if ZooKeeper elects no leader
     */
    public Machine choose(Cluster cluster, Random random) {
        List<Machine> candidates = cluster.machines();
        if (cluster.servers().isEmpty() && candidates.size() > 1) {
            Machine leader = LeaderFault.Leader.OF_ZOOKEEPER
                    .find(cluster)
                    .orElseThrow(() -> new ClusterException("ZooKeeper has no leader"));
            candidates = this == LEADER
                    ? List.of(leader)
                    : cluster.voters().stream()
                            .filter(node -> !node.equals(leader))
                            .toList();
        }
        return candidates.get(random.nextInt(candidates.size()));
    }
}
