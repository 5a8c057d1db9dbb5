package dev.parley.http.node;

import dev.parley.coordination.tls.Credentials;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.ZooKeeperTls;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.node.config.HttpSettings;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What follows from the configuration for the way to ZooKeeper.
 *
 * @param certificates a directory for those that ZooKeeper reads
 */
record ClusterAccess(NodeConfig config, String id, String secret, Optional<NodeTls> tls, Path certificates) {
    /** Above the clusters of one ensemble, unless the connect string says otherwise. */
    static final String ROOT = "/parley";

    ClusterAccess with(ZooKeeperSettings zookeeper) {
        return new ClusterAccess(config.withZooKeeper(zookeeper), id, secret, tls, certificates);
    }

    /** How to ask the other nodes. */
    PeerHttp peers() {
        return new PeerHttp(tls);
    }

    /** The server of this node; empty when ZooKeeper is elsewhere. */
    Optional<EmbeddedConfig> embedded(Path data) {
        if (!(config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded)) {
            return Optional.empty();
        }
        return Optional.of(EmbeddedConfig.of(
                        embedded.serverId(),
                        embedded.peers().stream().map(ZooKeeperPeer::server).toList(),
                        embedded.address(),
                        embedded.self().clientPort(),
                        data)
                .withElectionTimeout(embedded.electionTimeout())
                .withTls(zooKeeperTls()));
    }

    /** This node's server as the others reach it; empty when ZooKeeper is elsewhere. */
    Optional<ServerRecord> serverRecord(String node) {
        if (!(config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded)) {
            return Optional.empty();
        }
        ZooKeeperPeer self = embedded.self();
        var peer = new EmbeddedConfig.Peer(
                self.serverId(), reachable(self.host()), self.quorumPort(), self.electionPort());
        return Optional.of(new ServerRecord(peer, self.clientPort(), node, true, ""));
    }

    ConnectionConfig connection() {
        String root = config.zookeeper() instanceof ZooKeeperSettings.External external
                ? external.path().orElse(ROOT)
                : ROOT;
        return new ConnectionConfig(
                root + "/" + id,
                secret,
                config.otherSecrets(),
                config.zookeeper().sessionTimeout(),
                zooKeeperTls().map(this::clientTls).orElse(Map.of()),
                config.zookeeper() instanceof ZooKeeperSettings.External external
                        ? external.account()
                        : Optional.empty());
    }

    private Optional<ZooKeeperTls> zooKeeperTls() {
        return tls.map(ours -> new ZooKeeperTls(ours.mode(), certificates));
    }

    /** An ensemble elsewhere may have an authority of its own. */
    private Map<String, String> clientTls(ZooKeeperTls settings) {
        boolean isExternal = config.zookeeper() instanceof ZooKeeperSettings.External;
        return settings.client(
                certificates.resolve(isExternal ? NodeCertificates.ZOOKEEPER_FILE : NodeCertificates.NODES_FILE),
                isExternal);
    }

    /** Passes on certificates that were found usable. The node's own file is always written, and last: then ZooKeeper reads both. */
    void useInZooKeeper(NodeCertificates usable) {
        try {
            Files.createDirectories(certificates);
            Files.deleteIfExists(
                    certificates.resolve(NodeCertificates.SELF_FILE)); // the key, as earlier versions copied it
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        NodeIdentity.replace(
                certificates.resolve(NodeCertificates.NODES_FILE), Credentials.pem(usable.nodeAuthorities()));
        NodeIdentity.replace(
                certificates.resolve(NodeCertificates.ZOOKEEPER_FILE),
                Credentials.pem(
                        usable.zooKeeperAuthorities().isEmpty()
                                ? usable.nodeAuthorities()
                                : usable.zooKeeperAuthorities()));
        NodeIdentity.replace(
                certificates.resolve(ZooKeeperTls.KEY_STORE), usable.self().keyStore());
    }

    /** What a node is told that joins. */
    String connectForOthers() {
        return switch (config.zookeeper()) {
            case ZooKeeperSettings.External external ->
                external.hosts() + external.path().orElse(ROOT);
            case ZooKeeperSettings.Embedded embedded ->
                embedded.peers().stream()
                                .map(peer -> reachable(peer.host()) + ":" + peer.clientPort())
                                .collect(Collectors.joining(","))
                        + ROOT;
        };
    }

    private String reachable(String host) {
        return HttpSettings.isWildcard(host)
                ? URI.create(config.http().advertiseUrl()).getHost()
                : host;
    }
}
