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
    static final String NO_ANSWER = "no answer";

    /** ZooKeeper's client tells a handshake that fails only to the log. */
    private static final String OR_NO_TLS = ", or there is no TLS connection to it; the log of this node says why, and"
            + " zookeeper-ca.pem in tls.directory names the authority of its servers";

    String ensemble() {
        return switch (config.zookeeper()) {
            case ZooKeeperSettings.External external -> "ZooKeeper at " + external.hosts();
            case ZooKeeperSettings.Embedded embedded when embedded.others().isEmpty() -> "this node's ZooKeeper";
            case ZooKeeperSettings.Embedded embedded -> "the ZooKeeper of this node and " + urls(embedded.others());
        };
    }

    /** @param why {@link #NO_ANSWER}, or what ZooKeeper said */
    String unavailable(String why) {
        if (why.equals(NO_ANSWER)) {
            return ensemble() + " does not answer, or has no majority" + (isExternalWithTls() ? OR_NO_TLS : "");
        }
        return why.contains("NOAUTH")
                ? ensemble()
                        + " knows this cluster by another secret, or belongs to another cluster; give the secret of"
                        + " the cluster with --secret-file"
                : ensemble() + " is not ready: " + why;
    }

    private boolean isExternalWithTls() {
        return config.zookeeper() instanceof ZooKeeperSettings.External
                && config.tls().filter(tls -> tls.mode().speaksTls()).isPresent();
    }

    /** @param those who belong to the other cluster */
    String otherCluster(String those) {
        return "the data in " + config.dataDirectory() + " is of another cluster than the one of " + those
                + ", or of a log that this cluster gave up; choose an empty directory with --data";
    }

    String otherEnsemble(ZooKeeperPeer peer) {
        return "zookeeper.embedded.peers names other servers than the ensemble of " + peerHttp.url(peer.url())
                + " has, and cannot change an existing ensemble; use the list that the cluster was founded with, or add"
                + " this node with --join";
    }

    String urls(List<ZooKeeperPeer> peers) {
        return peers.stream().map(peer -> peerHttp.url(peer.url())).collect(Collectors.joining(", "));
    }

    static String remedy(ServerStartException.Obstacle obstacle) {
        return switch (obstacle) {
            case PORT_TAKEN ->
                "choose another with --zookeeper.embedded.client-port, or with --port, from which it is derived";
            case ADDRESS -> "choose an address of this machine with --zookeeper.embedded.address";
            case DISK_FULL -> "free space there, or choose another directory with --data";
            case PERMISSION -> "give them to the user of this process, or choose another directory with --data";
            case OTHER -> "the log of this node says more";
        };
    }
}
