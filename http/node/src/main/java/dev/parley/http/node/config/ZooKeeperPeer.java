package dev.parley.http.node.config;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One member of an embedded ZooKeeper ensemble, written {@code 1=10.0.0.1:2888:3888:2181/7070}: server id, host, the
 * three ports of ZooKeeper (quorum, election, client) and the port Parley serves HTTP on.
 */
public record ZooKeeperPeer(int serverId, String host, int quorumPort, int electionPort, int clientPort, int httpPort) {
    private static final Pattern SHAPE = Pattern.compile(
            "(\\d{1,3})=([A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):(\\d{1,5}):(\\d{1,5}):(\\d{1,5})/(\\d{1,5})");

    public static Optional<ZooKeeperPeer> parse(String text) {
        Matcher parts = SHAPE.matcher(text);
        if (!parts.matches() || !SettingType.SERVER_ID.admits(parts.group(1))) {
            return Optional.empty();
        }
        for (int port = 3; port <= 6; port++) {
            if (!SettingType.PORT.admits(parts.group(port))) {
                return Optional.empty();
            }
        }
        return Optional.of(new ZooKeeperPeer(
                Integer.parseInt(parts.group(1)),
                parts.group(2),
                Integer.parseInt(parts.group(3)),
                Integer.parseInt(parts.group(4)),
                Integer.parseInt(parts.group(5)),
                Integer.parseInt(parts.group(6))));
    }

    /** The server of this entry, as the other servers reach it. */
    public Peer server() {
        return new Peer(serverId, host, quorumPort, electionPort);
    }

    /** Whether the server has this entry's id and address. */
    public boolean describes(Peer server) {
        return server.id() == serverId
                && server.quorumPort() == quorumPort
                && server.electionPort() == electionPort
                && canonical(server.host()).equals(canonical(host));
    }

    /** ZooKeeper expands IPv6 addresses. A literal in brackets is parsed without a lookup. */
    private static String canonical(String host) {
        try {
            return host.startsWith("[") ? InetAddress.getByName(host).getHostAddress() : host;
        } catch (UnknownHostException malformed) {
            return host;
        }
    }

    /** Where it answers to other nodes. */
    public String url() {
        return "http://" + host + ":" + httpPort;
    }

    @Override
    public String toString() {
        return serverId + "=" + host + ":" + quorumPort + ":" + electionPort + ":" + clientPort + "/" + httpPort;
    }
}
