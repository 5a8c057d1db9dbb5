package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.server.DataOrigin;
import dev.parley.coordination.zookeeper.server.EmbeddedConfig;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.server.MembershipStore.Agreement;
import dev.parley.coordination.zookeeper.voters.EnsembleRegistry;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.node.config.HttpSettings;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Ports;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings.Embedded;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.runtime.StartFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies {@link EnsembleChoice} to a data directory. */
public final class EnsembleGuard {
    private final Path data;
    private final NodeIdentity identity;

    public EnsembleGuard(Path data) {
        this.data = data;
        this.identity = new NodeIdentity(data.resolve("identity"));
    }

    /**
     * Returns the settings to run with instead of the configured ones, or empty if those apply. Only reads, so it can be called before
     * the directory is locked.
     */
    public Optional<Embedded> override(Embedded configured) {
        return choose(configured) instanceof EnsembleChoice.Keep keep && keep.overridesConfiguration()
                ? Optional.of(keep.settings())
                : Optional.empty();
    }

    /** Returns the settings of the server that a joined node has been running since its promotion, if any. Only reads. */
    public Optional<Embedded> serverOfJoined(NodeConfig config) {
        return stored().filter(ensemble -> identity.newLog().isEmpty())
                .flatMap(ensemble -> ensemble.membership()
                        .map(known -> settingsOfJoined(config, ensemble.serverId(), known.committed())))
                .map(settings -> override(settings).orElse(settings));
    }

    /**
     * A joined node has no settings for a server, so they are derived from those of its HTTP port. If the server is already a voter on
     * this host, it keeps the ports at which the other voters expect it.
     */
    public static Embedded settingsOfJoined(NodeConfig config, int serverId, Membership voters) {
        HttpSettings http = config.http();
        Ports ports = Ports.derivedFrom(http.port());
        String host = URI.create(http.advertiseUrl()).getHost();
        EmbeddedConfig.Peer seat = voters.voters().stream()
                .filter(voter -> voter.id() == serverId && voter.host().equals(host))
                .findFirst()
                .orElseGet(() -> new EmbeddedConfig.Peer(serverId, host, ports.quorum(), ports.election()));
        var self =
                new ZooKeeperPeer(serverId, host, seat.quorumPort(), seat.electionPort(), ports.client(), http.port());
        return new Embedded(
                serverId,
                List.of(self),
                HttpSettings.inUrl(http.address()),
                config.zookeeper().sessionTimeout(),
                config.zookeeper().electionTimeout());
    }

    /** Whether the stored voters are those that ZooKeeper has agreed on, rather than a configured list. */
    public boolean hasMembership() {
        return agreement().isPresent();
    }

    /** The stored voters; empty while the configured list applies. */
    public Optional<Agreement> agreement() {
        return stored().flatMap(StoredEnsemble::membership);
    }

    /** The listed server ids that belong to promoted nodes. Until {@link #admit}, the result may include a server that has moved. */
    public Set<Integer> disputedIds() {
        return stored().map(StoredEnsemble::disputedIds).orElse(Set.of());
    }

    /** For a node that continues with a new log, and so must not return to its former voters. */
    public void forgetMembership() {
        stored().ifPresent(ensemble ->
                identity.rememberEnsemble(ensemble.with(Optional.empty()).text()));
    }

    /** The store for a server that {@link #admit} has let in. */
    public StoredVoters membershipStore(Embedded settings) {
        return new StoredVoters(identity, stored().orElseGet(() -> StoredEnsemble.of(settings)));
    }

    /** The store for the first server of a joined node. Nothing is written until it is flushed or the voters change. */
    public StoredVoters unsavedMembershipStore(int serverId, Membership voters) {
        return new StoredVoters(identity, new StoredEnsemble(serverId, List.of(), Optional.of(Agreement.of(voters))));
    }

    private Optional<StoredEnsemble> stored() {
        try {
            return identity.knownEnsemble().map(this::parse);
        } catch (UncheckedIOException failure) {
            throw unusable(failure);
        }
    }

    private RuntimeException unusable(UncheckedIOException failure) {
        return failure.getCause() instanceof IOException cause ? NodeDirectory.unusable(data, cause) : failure;
    }

    /**
     * Stores the ensemble if the node may run in it. The caller holds the directory's lock, and starts the server afterwards.
     *
     * @param namespace the path of the cluster's znodes
     * @param beforeAdopting runs if the settings are about to become binding, and may throw to prevent that
     * @throws StartFailure if the data belongs to another ensemble
     */
    public void admit(Embedded settings, String namespace, Runnable beforeAdopting) {
        EnsembleChoice choice = choose(settings);
        switch (choice) {
            case EnsembleChoice.Adopt adopt -> beforeAdopting.run();
            case EnsembleChoice.Keep keep -> {
                if (keep.overridesConfiguration()) {
                    throw new StartFailure(
                            "the ensemble stored in " + data + " changed during start-up; start the node again");
                }
            }
            case EnsembleChoice.Refuse refusal -> throw new StartFailure(explain(refusal));
        }
        StoredEnsemble admitted = stored().filter(former -> choice instanceof EnsembleChoice.Keep)
                .map(former -> former.relisted(
                        settings, former.disputedIds().isEmpty() ? List.of() : recordedServers(namespace)))
                .orElseGet(() -> StoredEnsemble.of(settings));
        identity.rememberEnsemble(admitted.text());
    }

    private List<EmbeddedConfig.Peer> recordedServers(String namespace) {
        try {
            return EnsembleRegistry.storedIn(data.resolve("zookeeper"), namespace).stream()
                    .map(ServerRecord::peer)
                    .toList();
        } catch (IOException | UncheckedIOException unreadable) {
            // The server's start finds the same problem, and repairs or reports it.
            return List.of();
        }
    }

    /**
     * Takes the place of {@link #admit} for a node that begins a new log, which is the only voter whatever its peers are. The caller holds
     * the directory's lock.
     */
    public void beginAlone(Embedded settings) {
        Membership alone = EmbeddedZooKeeper.beginAlone(
                data.resolve("zookeeper"),
                settings.self().server(),
                stored().flatMap(StoredEnsemble::membership).map(Agreement::committed));
        // Without peers the server runs standalone until a node is promoted, and needs no ports for other servers.
        Optional<Agreement> membership =
                settings.others().isEmpty() ? Optional.empty() : Optional.of(Agreement.of(alone));
        identity.rememberEnsemble(StoredEnsemble.of(settings).with(membership).text());
    }

    private EnsembleChoice choose(Embedded settings) {
        try {
            return EnsembleChoice.of(
                    settings,
                    new EnsembleChoice.Evidence(
                            stored(),
                            DataOrigin.of(data.resolve("zookeeper")),
                            identity.knownLog().isPresent(),
                            identity.newLog().isPresent()));
        } catch (UncheckedIOException failure) {
            throw unusable(failure);
        }
    }

    private StoredEnsemble parse(String text) {
        return StoredEnsemble.parse(text)
                .orElseThrow(
                        () -> new StartFailure(
                                data.resolve("identity/ensemble")
                                        + " is damaged; delete it, and start the node with the zookeeper.embedded.peers of its cluster"));
    }

    private String explain(EnsembleChoice.Refuse refusal) {
        return switch (refusal) {
            case STANDALONE_WITH_PEERS ->
                "the data in " + data
                        + " belongs to a single node, and zookeeper.embedded.peers cannot turn it into a larger"
                        + " ensemble; remove the setting, start the other nodes with --join, and make them voters"
                        + " with parley members promote";
            case MEMBER_WITHOUT_PEERS ->
                "the data in " + data + " belongs to a member of an ensemble, which must not serve alone; set"
                        + " zookeeper.embedded.peers as before, or delete " + data.resolve("zookeeper/myid")
                        + " if the other members are permanently lost and this node has already run alone";
        };
    }
}
