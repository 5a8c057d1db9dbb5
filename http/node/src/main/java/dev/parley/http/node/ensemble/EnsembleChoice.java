package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.server.DataOrigin;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings.Embedded;
import java.util.List;
import java.util.Optional;

/** Decides which ensemble a node runs in, from its configuration and from what its directory holds. Does no I/O. */
sealed interface EnsembleChoice {
    /** The directory names no ensemble that binds the node, so the configured one applies. */
    record Adopt() implements EnsembleChoice {}

    /**
     * The node stays in its stored ensemble.
     *
     * @param settings the stored servers, at their configured addresses where the configuration has any
     * @param overridesConfiguration whether the configuration names other servers
     */
    record Keep(Embedded settings, boolean overridesConfiguration) implements EnsembleChoice {}

    /** The node must not start its server. */
    enum Refuse implements EnsembleChoice {
        /** Continuing alone is no option either: three machines that each ran alone once would all be ready, each with its own data. */
        STANDALONE_WITH_PEERS,

        /** An earlier release wrote the data as a member, and did not store who the other members are. */
        MEMBER_WITHOUT_PEERS
    }

    /**
     * What a data directory says about its ensemble.
     *
     * @param hasFollowedLog whether the node has ever joined a cluster, even if ZooKeeper's data is gone now
     * @param beginsNewLog whether the operator has asked for a new log, by a restore or a recovery, that is not founded yet
     */
    record Evidence(Optional<StoredEnsemble> stored, DataOrigin origin, boolean hasFollowedLog, boolean beginsNewLog) {}

    static EnsembleChoice of(Embedded configured, Evidence evidence) {
        boolean hasData = evidence.origin() != DataOrigin.NONE || evidence.hasFollowedLog();
        if (!hasData || evidence.beginsNewLog()) {
            return new Adopt();
        }
        boolean hasPeers = !configured.others().isEmpty();
        if (evidence.stored().isEmpty()) {
            return switch (evidence.origin()) {
                case NONE -> new Adopt();
                case STANDALONE -> hasPeers ? Refuse.STANDALONE_WITH_PEERS : new Adopt();
                case ENSEMBLE -> hasPeers ? new Adopt() : Refuse.MEMBER_WITHOUT_PEERS;
            };
        }
        StoredEnsemble stored = evidence.stored().get();
        if (stored.isStandalone()) {
            return hasPeers ? Refuse.STANDALONE_WITH_PEERS : new Keep(configured, false);
        }
        return stored.voters().isEmpty() ? keepWithoutList(stored, configured) : keep(stored, configured);
    }

    /** The node began alone or has joined, so only its stored membership names the other servers. */
    private static Keep keepWithoutList(StoredEnsemble stored, Embedded configured) {
        ZooKeeperPeer own = configured.self();
        var self = new ZooKeeperPeer(
                stored.serverId(), own.host(), own.quorumPort(), own.electionPort(), own.clientPort(), own.httpPort());
        var settings = new Embedded(
                stored.serverId(),
                List.of(self),
                configured.address(),
                configured.sessionTimeout(),
                configured.electionTimeout());
        return new Keep(settings, !settings.equals(configured));
    }

    private static Keep keep(StoredEnsemble stored, Embedded configured) {
        // Without peers, the node's own entry is made of defaults. With another server id, the list was written for
        // another node.
        boolean hasAddresses = !configured.others().isEmpty() && configured.serverId() == stored.serverId();
        List<ZooKeeperPeer> addresses = hasAddresses ? configured.peers() : List.of();
        List<ZooKeeperPeer> voters = stored.voters().stream()
                .map(voter -> addresses.stream()
                        .filter(peer -> peer.serverId() == voter.serverId())
                        .findFirst()
                        .orElse(voter))
                .toList();
        boolean agrees = voters.size() == addresses.size() && voters.containsAll(addresses);
        return agrees
                ? new Keep(configured, false)
                : new Keep(
                        new Embedded(
                                stored.serverId(),
                                voters,
                                configured.address(),
                                configured.sessionTimeout(),
                                configured.electionTimeout()),
                        true);
    }
}
