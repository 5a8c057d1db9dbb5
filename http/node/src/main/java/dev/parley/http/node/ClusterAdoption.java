package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.RestoredClusters;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.runtime.RestartRequired;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.storage.StateStore;
import java.util.List;
import java.util.Optional;

/** Lets an empty node take the id of a restored cluster, instead of founding a cluster of its own. */
final class ClusterAdoption {

    private final NodeConfig config;
    private final ClusterAccess cluster;
    private final NodeDirectory directory;
    private final StateStore store;

    ClusterAdoption(NodeSetup setup, StateStore store) {
        this.config = setup.config();
        this.cluster = setup.cluster();
        this.directory = setup.directory();
        this.store = store;
    }

    /** @throws StartFailure if this node has no data, and its peers have that of a cluster with another id */
    void requireClusterOf(BootstrapCheck peers) {
        if (store.log().isEmpty()) {
            peers.otherClusterOfPeers(cluster.id()).ifPresent(id -> {
                throw adopt(id);
            });
        }
    }

    /** Returns whether an empty node may found its cluster in an external ZooKeeper; false if that is not known yet. */
    boolean mayFoundIn(EnsembleConnection connection) {
        if (config.clusterId().isPresent() || !(config.zookeeper() instanceof ZooKeeperSettings.External)) {
            return true;
        }
        Optional<List<String>> restored = RestoredClusters.beside(connection);
        if (restored.isEmpty() || restored.get().isEmpty()) {
            return restored.isPresent();
        }
        if (restored.get().size() > 1) {
            throw new StartFailure("ZooKeeper contains the restored clusters " + String.join(", ", restored.get())
                    + "; choose an empty directory with --data, and select a cluster with --cluster.id");
        }
        throw adopt(restored.get().getFirst());
    }

    /** Makes this node take the id of the cluster that it has found, if it may. Returns what ends this attempt to start. */
    private StartFailure adopt(String id) {
        String found = "the other nodes belong to the cluster " + id + ", not to " + cluster.id();
        if (config.clusterId().isPresent() || directory.identity().knownLog().isPresent()) {
            return new StartFailure(found + "; choose an empty directory with --data, and do not set cluster.id");
        }
        directory.identity().adoptCluster(id);
        return new RestartRequired(found);
    }
}
