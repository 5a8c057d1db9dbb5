package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import dev.parley.coordination.zookeeper.log.SiblingClusters;
import dev.parley.coordination.zookeeper.log.SiblingClusters.Sibling;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity.RestoredBackup;
import dev.parley.http.node.peer.BootstrapCheck;
import dev.parley.http.node.runtime.RestartRequired;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.storage.StateStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Keeps a restore from ending in two clusters. An empty node takes the restored cluster's id, or one of the two nodes refuses to start. */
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
        Optional<List<Sibling>> siblings = SiblingClusters.of(connection);
        List<Sibling> restored = siblings.orElse(List.of()).stream()
                .filter(sibling -> sibling.isRestored() || sibling.isNamedAfter(cluster.id()))
                .toList();
        if (restored.isEmpty()) {
            return siblings.isPresent();
        }
        // Clusters may share a secret, so only the name shows that a restored cluster is meant for this node.
        List<Sibling> successors = restored.stream()
                .filter(sibling -> sibling.isNamedAfter(cluster.id()))
                .toList();
        if (successors.size() == 1) {
            throw adopt(successors.getFirst().id());
        }
        throw new StartFailure("ZooKeeper contains restored clusters with this node's secret ("
                + restored.stream().map(Sibling::id).collect(Collectors.joining(", "))
                + "); choose an empty directory with --data, and name the cluster to join or create with --cluster.id");
    }

    /**
     * Founds the log of restored tables.
     *
     * @throws StartFailure if other nodes have already founded a cluster in place of the lost one
     */
    Formed foundRestored(EnsembleConnection connection, Supplier<Formed> founding) {
        Optional<RestoredBackup> backup = directory.identity().restoredBackup();
        if (backup.isEmpty() || !(config.zookeeper() instanceof ZooKeeperSettings.External)) {
            return founding.get();
        }
        // If ZooKeeper does not answer, founding reports the reason better.
        SiblingClusters.of(connection).ifPresent(siblings -> requireNoRival(siblings, backup.get()));
        Formed formed = founding.get();
        if (formed instanceof Formed.Refused || formed instanceof Formed.Unavailable) {
            return formed;
        }
        // An empty node may have founded its cluster at the same time.
        Optional<List<Sibling>> siblings =
                SiblingClusters.markRestored(connection) ? SiblingClusters.of(connection) : Optional.empty();
        siblings.ifPresent(found -> requireNoRival(found, backup.get()));
        return siblings.isPresent() ? formed : new Formed.Unavailable(JoinMessages.NO_ANSWER);
    }

    private void requireNoRival(List<Sibling> siblings, RestoredBackup backup) {
        for (Sibling sibling : siblings) {
            if (isRival(sibling, backup)) {
                throw new StartFailure(
                        "the cluster " + sibling.id() + " has this node's secret and was created after the"
                                + " backup, probably by nodes that should have joined this one; stop those nodes, move their"
                                + " data directories away, " + JoinMessages.dropLog(sibling.id())
                                + " to delete " + sibling.path() + " in ZooKeeper, and start this node first."
                                + " To run both clusters, restore with --copy, or use another path in zookeeper.connect");
            }
        }
    }

    /** Whether nodes of the backup's cluster may have founded the sibling, with their former id, without any, or by another restore. */
    static boolean isRival(Sibling sibling, RestoredBackup backup) {
        return sibling.foundedAtMillis() > backup.takenAtMillis()
                && (sibling.id().equals(backup.cluster())
                        || sibling.id().equals(NodeAssembly.USUAL_CLUSTER)
                        || (sibling.isRestored() && sibling.isNamedAfter(backup.cluster())));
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
