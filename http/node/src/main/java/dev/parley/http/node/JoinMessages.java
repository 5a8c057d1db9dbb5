package dev.parley.http.node;

import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.zookeeper.server.ServerStartException;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.history.StrangerRule.Stranger;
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
                        + (config.zookeeper() instanceof ZooKeeperSettings.External
                                ? ", or check zookeeper.connect"
                                : "")
                : ensemble() + " is not ready: " + why;
    }

    /** A server that requires no login can still refuse the node for another reason, so both are given. */
    static String afterFailedLogin(String reason, String why) {
        return "the SASL login failed and will be repeated, because " + reason + " (" + why + ")";
    }

    private boolean isExternalWithTls() {
        return config.zookeeper() instanceof ZooKeeperSettings.External
                && config.tls().filter(tls -> tls.mode().speaksTls()).isPresent();
    }

    /** @param those who belong to the other cluster */
    String otherCluster(String those) {
        return "the data in " + config.dataDirectory() + " belongs to a different cluster than " + those
                + ", or to a log that this cluster has replaced; check "
                + (config.zookeeper() instanceof ZooKeeperSettings.External
                        ? "zookeeper.connect or --join"
                        : "zookeeper.embedded.peers")
                + ", and if that is the right cluster, choose an empty directory with --data";
    }

    String stillRunning(String url) {
        return "the data in " + config.dataDirectory() + " starts a new cluster, but the node at " + url
                + " is still running with different data; nothing was changed. To replace that cluster, stop all its"
                + " nodes first. To rehearse beside it, use another cluster secret and another place in ZooKeeper, as"
                + " docs/operating/recovery.md describes";
    }

    String keptOutBy(Stranger stranger) {
        return "this node does not follow ZooKeeper's leader, because the node at " + peerHttp.url(stranger.url()) + " "
                + stranger.why().cause() + "; " + stranger.why().remedy();
    }

    String oldLogRemains(String cluster) {
        return "the data in " + config.dataDirectory() + " was restored, but " + ensemble()
                + " still holds another log of the cluster " + cluster
                + "; to replace that cluster, stop its nodes and "
                + dropLog(cluster) + ". To keep it, use another path in zookeeper.connect";
    }

    static String dropLog(String cluster) {
        return "run parley drop-log " + cluster + " with this node's settings";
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
