package dev.parley.http.cli.cert;

import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperPeer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node as {@code cert create} is told of it: {@code n1=10.0.0.1} or {@code n1=host:7070}.
 *
 * @param host an IPv6 address has no brackets
 */
record NodePlace(String name, String host, int port) {
    private static final int USUAL_PORT = 7070;
    private static final Pattern SHAPE = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,127})="
            + "(?:\\[([0-9A-Fa-f:.]{2,45})]|([A-Za-z0-9][A-Za-z0-9.-]{0,252}))(?::(\\d{1,5}))?");

    static Optional<NodePlace> parse(String text) {
        Matcher parts = SHAPE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String host = parts.group(2) == null ? parts.group(3) : parts.group(2);
        int port = parts.group(4) == null ? USUAL_PORT : Integer.parseInt(parts.group(4));
        return port < 1 || port > 65_535 ? Optional.empty() : Optional.of(new NodePlace(parts.group(1), host, port));
    }

    ZooKeeperPeer peer(int serverId) {
        Ports ports = Ports.derivedFrom(port);
        return new ZooKeeperPeer(serverId, inUrl(), ports.quorum(), ports.election(), ports.client(), port);
    }

    private String inUrl() {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    String url() {
        return "https://" + inUrl() + ":" + port;
    }
}
