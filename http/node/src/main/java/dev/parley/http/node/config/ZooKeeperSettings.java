package dev.parley.http.node.config;

import dev.parley.coordination.zookeeper.connection.SaslAccount;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Where the ensemble is. */
public sealed interface ZooKeeperSettings {
    Duration sessionTimeout();

    /** How long this node's server waits for a silent leader. A joined node needs the value once it is promoted to a voter. */
    Duration electionTimeout();

    /** How many nodes the cluster is meant to begin with, as far as the configuration says. */
    default int expectedNodes() {
        return switch (this) {
            case External external -> 1;
            case Embedded embedded -> embedded.peers().size();
        };
    }

    /**
     * Somewhere else.
     *
     * @param hosts {@code host:port,host:port}
     * @param path under which the clusters lie; empty: the usual one
     * @param mayFound whether this node may begin a log where there is none
     * @param account with which the node logs in by SASL
     */
    record External(
            String hosts,
            Optional<String> path,
            boolean mayFound,
            Duration sessionTimeout,
            Duration electionTimeout,
            Optional<SaslAccount> account)
            implements ZooKeeperSettings {}

    /**
     * A server in this process.
     *
     * @param address where it listens
     * @param peers the whole ensemble, this node included; a single one is an ensemble of one
     */
    record Embedded(
            int serverId, List<ZooKeeperPeer> peers, String address, Duration sessionTimeout, Duration electionTimeout)
            implements ZooKeeperSettings {
        public ZooKeeperPeer self() {
            return peers.stream()
                    .filter(peer -> peer.serverId() == serverId)
                    .findFirst()
                    .orElseThrow();
        }

        public List<ZooKeeperPeer> others() {
            return peers.stream().filter(peer -> peer.serverId() != serverId).toList();
        }
    }

    static ZooKeeperSettings from(ConfigSources sources) {
        Duration timeout =
                sources.duration(Setting.ZOOKEEPER_SESSION_TIMEOUT, Duration.ofSeconds(2), Duration.ofSeconds(60));
        Optional<String> connect = sources.text(Setting.ZOOKEEPER_CONNECT);
        if (connect.isPresent()) {
            for (Setting embedded : List.of(
                    Setting.EMBEDDED_SERVER_ID,
                    Setting.EMBEDDED_PEERS,
                    Setting.EMBEDDED_ADDRESS,
                    Setting.EMBEDDED_CLIENT_PORT)) {
                if (sources.isGiven(embedded)) {
                    throw sources.broken(embedded, "omitted when zookeeper.connect is set");
                }
            }
            return external(sources, connect.get(), timeout);
        }
        return embedded(sources, timeout);
    }

    private static External external(ConfigSources sources, String connect, Duration timeout) {
        int slash = connect.indexOf('/');
        String hosts = slash < 0 ? connect : connect.substring(0, slash);
        Optional<String> path = slash < 0 ? Optional.empty() : Optional.of(connect.substring(slash));
        boolean wellFormed = Arrays.stream(hosts.split(",", -1)).allMatch(SettingType::isServer)
                && path.map(text -> text.matches("(/[A-Za-z0-9_][A-Za-z0-9._-]*)+"))
                        .orElse(true);
        if (!wellFormed) {
            throw sources.broken(Setting.ZOOKEEPER_CONNECT, "host:port,host:port with an optional /path at the end");
        }
        return new External(
                hosts,
                path,
                sources.required(Setting.CLUSTER_MAY_BEGIN).equals("true"),
                timeout,
                electionTimeout(sources, timeout),
                SaslSettings.from(sources));
    }

    private static Embedded embedded(ConfigSources sources, Duration timeout) {
        int httpPort = sources.number(Setting.HTTP_PORT);
        String address = HttpSettings.inUrl(
                sources.text(Setting.EMBEDDED_ADDRESS).orElseGet(() -> sources.required(Setting.HTTP_ADDRESS)));
        int serverId =
                sources.text(Setting.EMBEDDED_SERVER_ID).map(Integer::parseInt).orElse(1);
        List<ZooKeeperPeer> peers = sources.list(Setting.EMBEDDED_PEERS).stream()
                .map(ZooKeeperPeer::parse)
                .flatMap(Optional::stream)
                .toList();
        if (peers.isEmpty()) {
            Ports derived = Ports.derivedFrom(httpPort);
            int client = sources.text(Setting.EMBEDDED_CLIENT_PORT)
                    .map(Integer::parseInt)
                    .orElse(derived.client());
            ZooKeeperPeer alone =
                    new ZooKeeperPeer(serverId, address, derived.quorum(), derived.election(), client, httpPort);
            return new Embedded(serverId, List.of(alone), address, timeout, electionTimeout(sources, timeout));
        }
        checkPeers(sources, serverId, peers);
        return new Embedded(serverId, peers, address, timeout, electionTimeout(sources, timeout));
    }

    private static Duration electionTimeout(ConfigSources sources, Duration sessionTimeout) {
        // Leaders of earlier releases send a heartbeat only every 250 ms.
        Duration timeout =
                sources.duration(Setting.EMBEDDED_ELECTION_TIMEOUT, Duration.ofMillis(500), Duration.ofSeconds(10));
        if (timeout.compareTo(sessionTimeout.dividedBy(2)) > 0) {
            throw sources.broken(Setting.EMBEDDED_ELECTION_TIMEOUT, "at most half of zookeeper.session-timeout");
        }
        return timeout;
    }

    private static void checkPeers(ConfigSources sources, int serverId, List<ZooKeeperPeer> peers) {
        if (peers.size() != 1 && peers.size() != 3 && peers.size() != 5) {
            throw new ConfigException(
                    "zookeeper.embedded.peers must list 1, 3 or 5 servers, but lists " + peers.size());
        }
        if (peers.stream().map(ZooKeeperPeer::serverId).distinct().count() != peers.size()) {
            throw new ConfigException("zookeeper.embedded.peers must have unique server ids, was " + peers);
        }
        if (!sources.isGiven(Setting.EMBEDDED_SERVER_ID)
                || peers.stream().noneMatch(peer -> peer.serverId() == serverId)) {
            throw sources.broken(Setting.EMBEDDED_SERVER_ID, "the server id of one of the peers");
        }
        if (sources.isGiven(Setting.EMBEDDED_CLIENT_PORT)) {
            throw sources.broken(
                    Setting.EMBEDDED_CLIENT_PORT,
                    "omitted when zookeeper.embedded.peers is set (the list includes the client port)");
        }
    }
}
