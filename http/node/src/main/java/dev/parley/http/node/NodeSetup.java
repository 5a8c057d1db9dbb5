package dev.parley.http.node;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.plugin.Plugins;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.directory.NodeDirectory;

/**
 * Who a node is and which cluster it belongs to. All of it is known once the data directory is open, and none of it changes.
 *
 * @param version the program's version, which other nodes are shown
 */
record NodeSetup(
        NodeConfig config,
        String version,
        NodeDirectory directory,
        ClusterAccess cluster,
        PeerIdentity self,
        Plugins plugins) {
    JoinMessages joinMessages() {
        return new JoinMessages(config, cluster.peers());
    }
}
