package dev.parley.http.node;

import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.zookeeper.server.ServerStartException;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import java.util.List;
import java.util.stream.Collectors;

/** What {@link ClusterJoin} tells the operator. */
record JoinMessages(NodeConfig config, PeerHttp peerHttp) {
    static final String NO_ANSWER = "no response";

    /** ZooKeeper's client tells a handshake that fails only to the log. */
    private static final String OR_NO_TLS =
            ", or the TLS connection failed; see this node's log, and check that zookeeper-ca.pem in"
                    + " tls.directory contains the CA of the ZooKeeper servers";

    String ensemble() {
        return switch (config.zookeeper()) {
            case ZooKeeperSettings.External external -> "ZooKeeper at " + external.hosts();
            case ZooKeeperSettings.Embedded embedded when embedded.others().isEmpty() -> "this node's ZooKeeper";
            case ZooKeeperSettings.Embedded embedded ->
                "the ZooKeeper ensemble of this node and " + urls(embedded.others());
        };
    }

    /** @param why {@link #NO_ANSWER}, or what ZooKeeper said */
    String unavailable(String why) {
        if (why.equals(NO_ANSWER)) {
            return ensemble() + " is not responding or has no majority" + (isExternalWithTls() ? OR_NO_TLS : "");
        }
        return why.contains("NOAUTH")
                ? ensemble() + " expects a different cluster secret, or belongs to another cluster; pass the"
                        + " correct secret with --secret-file"
                : ensemble() + " is not ready: " + why;
    }

    private boolean isExternalWithTls() {
        return config.zookeeper() instanceof ZooKeeperSettings.External
                && config.tls().filter(tls -> tls.mode().speaksTls()).isPresent();
    }

    /** @param those who belong to the other cluster */
    String otherCluster(String those) {
        return "the data in " + config.dataDirectory() + " belongs to a different cluster than " + those
                + ", or to a log that this cluster has replaced; choose an empty directory with --data";
    }

    String otherEnsemble(ZooKeeperPeer peer) {
        return "zookeeper.embedded.peers does not match the ensemble of " + peerHttp.url(peer.url())
                + ", and cannot change an existing ensemble; use the list that the cluster was created with, or"
                + " add this node with --join";
    }

    String urls(List<ZooKeeperPeer> peers) {
        return peers.stream().map(peer -> peerHttp.url(peer.url())).collect(Collectors.joining(", "));
    }

    static String remedy(ServerStartException.Obstacle obstacle) {
        return switch (obstacle) {
            case PORT_TAKEN ->
                "choose another port with --zookeeper.embedded.client-port, or change --port, from"
                        + " which the default is derived";
            case ADDRESS -> "choose an address of this machine with --zookeeper.embedded.address";
            case DISK_FULL -> "free up disk space, or choose another directory with --data";
            case PERMISSION ->
                "make the user that runs the node the owner of these files, or choose another directory"
                        + " with --data";
            case OTHER -> "see this node's log for details";
        };
    }
}
