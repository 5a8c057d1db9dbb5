package dev.parley.http.cli.cert;

import dev.parley.http.node.config.ConfigException;
import dev.parley.http.node.config.ConfigSources;
import dev.parley.http.node.config.Setting;
import dev.parley.http.node.config.ZooKeeperPeer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the configurations of all nodes of a cluster must agree on.
 *
 * @param peers the nodes that have a ZooKeeper server; empty if only the address of ZooKeeper is known
 * @param connect where the other nodes reach ZooKeeper
 * @param shared the files that the nodes have, each with the path of a copy
 */
record ClusterPlan(String id, List<ZooKeeperPeer> peers, String connect, Map<SharedFile, Path> shared) {
    /** A new cluster, in which the first one, three or five nodes have a ZooKeeper server. */
    static ClusterPlan of(String id, List<NodePlace> nodes, Map<SharedFile, Path> shared) {
        int servers = nodes.size() >= 5 ? 5 : nodes.size() >= 3 ? 3 : 1;
        return ofPeers(
                id,
                IntStream.range(0, servers)
                        .mapToObj(server -> nodes.get(server).peer(server + 1))
                        .toList(),
                shared);
    }

    /** The cluster that a node.yaml describes; empty if the file is invalid or names no ZooKeeper server. */
    static Optional<ClusterPlan> read(Path file, String defaultId) {
        ConfigSources settings;
        try {
            settings = new ConfigSources().file(file);
        } catch (ConfigException invalid) {
            return Optional.empty();
        }
        String id =
                settings.givenValues(Setting.CLUSTER_ID).stream().findFirst().orElse(defaultId);
        List<ZooKeeperPeer> peers = settings.givenValues(Setting.EMBEDDED_PEERS).stream()
                .flatMap(peer -> ZooKeeperPeer.parse(peer).stream())
                .toList();
        Map<SharedFile, Path> shared = new EnumMap<>(SharedFile.class);
        for (SharedFile kind : SharedFile.values()) {
            settings.givenValues(kind.setting()).forEach(name -> shared.put(kind, file.resolveSibling(name)));
        }
        return peers.isEmpty()
                ? settings.givenValues(Setting.ZOOKEEPER_CONNECT).stream()
                        .findFirst()
                        .map(connect -> new ClusterPlan(id, List.of(), connect, shared))
                : Optional.of(ofPeers(id, peers, shared));
    }

    private static ClusterPlan ofPeers(String id, List<ZooKeeperPeer> peers, Map<SharedFile, Path> shared) {
        return new ClusterPlan(
                id,
                peers,
                peers.stream()
                        .map(peer -> peer.host() + ":" + peer.clientPort())
                        .collect(Collectors.joining(",")),
                shared);
    }

    /** The node.yaml of one node. Paths are relative to the folder in which the node starts. */
    String configuration(NodePlace node, Collection<SharedFile> files) {
        String zookeeper = peers.stream()
                .filter(peer -> peer.equals(node.peer(peer.serverId())))
                .findFirst()
                .map(own -> embedded(own.serverId()))
                .orElse("  connect: \"" + connect + "\"\n");
        String sections = files.stream().map(SharedFile::section).collect(Collectors.joining());
        return """
                node:
                  id: "%s"
                cluster:
                  id: "%s"
                  secret-file: secret
                data:
                  directory: data
                http:
                  address: "%s"
                  port: %d
                tls:
                  directory: tls
                  mode: require
                """.formatted(node.name(), id, node.host(), node.port()) + sections + "zookeeper:\n" + zookeeper;
    }

    private String embedded(int serverId) {
        String list = peers.stream().map(peer -> "      - \"" + peer + "\"\n").collect(Collectors.joining());
        return "  embedded:\n    server-id: " + serverId + "\n    peers:\n" + list;
    }
}
