package dev.parley.http.node.history;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperPeer;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the node that runs a ZooKeeper server from addresses alone, because a node that rejects a probe tells nothing about itself. */
public final class ServerUrls {

    private ServerUrls() {}

    /**
     * Returns the nodes' URLs by the ids of their servers. A server is left out if its node cannot be identified.
     *
     * @param founders the configured peers, whose entries include their HTTP ports
     * @param voters the stored voters, whose entries do not
     * @param urls the URLs of all known nodes
     */
    public static Map<Integer, String> of(
            List<ZooKeeperPeer> founders, List<EmbeddedConfig.Peer> voters, Collection<String> urls) {
        Map<Integer, String> byServer = new HashMap<>();
        for (EmbeddedConfig.Peer voter : voters) {
            boolean hasOwnHost = voters.stream()
                    .noneMatch(other -> other.id() != voter.id() && other.host().equals(voter.host()));
            nodeOf(voter, hasOwnHost, urls).ifPresent(url -> byServer.put(voter.id(), url.toString()));
        }
        for (ZooKeeperPeer founder : founders) {
            // A voter with a founder's id and another address may be a promoted node.
            if (voters.stream().allMatch(voter -> voter.id() != founder.serverId() || founder.describes(voter))) {
                byServer.put(founder.serverId(), founder.url());
            }
        }
        return byServer;
    }

    /** A promoted node derives its server's ports from its HTTP port. A founder may have any ports. */
    private static Optional<URI> nodeOf(EmbeddedConfig.Peer voter, boolean hasOwnHost, Collection<String> urls) {
        List<URI> onHost = urls.stream()
                .flatMap(url -> parse(url).stream())
                .filter(url -> voter.host().equals(url.getHost()))
                .toList();
        return onHost.stream()
                .filter(url -> (hasOwnHost && onHost.size() == 1)
                        || Ports.derivedFrom(url.getPort()).quorum() == voter.quorumPort())
                .findFirst();
    }

    private static Optional<URI> parse(String url) {
        try {
            return Optional.of(URI.create(url));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
