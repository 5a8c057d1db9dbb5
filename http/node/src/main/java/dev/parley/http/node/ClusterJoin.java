package dev.parley.http.node;

import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.connection.SecretExchange;
import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import dev.parley.coordination.zookeeper.recipe.ClusterMaintenanceLock;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.log.LogIndex;
import dev.parley.store.table.Checkpoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Takes a node from its tables on disk into the cluster. It runs on a thread of its own, because it takes as long as the other nodes need to
 * appear. The node owns everything that is opened here as soon as it is open.
 */
final class ClusterJoin {
    private static final Duration LAST_FLUSH_TIMEOUT = Duration.ofMillis(1_500);
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(1);
    private static final Duration LOOK_AT_SERVER_EVERY = Duration.ofMillis(5);
    private static final Duration AGAIN_LATER = Duration.ofSeconds(1);
    private static final Duration NAMESAKE_ANSWERS_WITHIN = Duration.ofSeconds(1);

    private final NodeSetup setup;
    private final NodeRuntime runtime;
    private final JoinProgress progress;
    private final NodeServer server;
    private final VoterService voters;
    private final StoreFiles storeFiles;

    ClusterJoin(
            NodeSetup setup,
            NodeRuntime runtime,
            JoinProgress progress,
            NodeServer server,
            VoterService voters,
            StoreFiles storeFiles) {
        this.setup = setup;
        this.runtime = runtime;
        this.progress = progress;
        this.server = server;
        this.voters = voters;
        this.storeFiles = storeFiles;
    }

    /**
     * Returns when the node has joined, or when it stops.
     *
     * @throws StartFailure when the node can never join
     */
    void run(EnsembleStart ensembleStart, LogDiscovery discovery, ReplicaStart replicaStart) {
        // The server must outlive the connection, even if it is started later.
        runtime.own(server);
        ensembleStart.ensemble().ifPresent(ensemble -> {
            EnsembleConnection connection = connect(ensemble);
            Optional<UUID> found = discovery.log(connection);
            found.ifPresent(log -> requireNoOlderPeer(connection));
            found.filter(log -> handOver(connection) && claimName(connection)).ifPresent(log -> {
                runtime.own(voters.start(setup.self().node(), server, connection));
                replicaStart.follow(ensemble, connection, log);
                runtime.own(this::flushUnlessLogIsLocal);
            });
        });
    }

    /** A recovery finds only what is on this node's disk, and without a server of its own the node has no log there. */
    private void flushUnlessLogIsLocal() {
        if (server.running().isEmpty()) {
            var applied = new LogIndex(runtime.replica().status().appliedIndex());
            storeFiles.durable(applied, LAST_FLUSH_TIMEOUT).ifPresent(Checkpoint::close);
        }
    }

    private EnsembleConnection connect(Ensemble ensemble) {
        runtime.replica().shut("zookeeper");
        awaitServer(ensemble);
        var connection =
                runtime.own(EnsembleConnection.open(ensemble, setup.cluster().connection()));
        progress.opened(connection);
        String servers = ensemble.connectString();
        connection
                .login()
                .reportTo(failure -> failure.ifPresentOrElse(
                        reason -> runtime.failures().failed(Port.LOGIN, servers, FailureCause.LOGIN_FAILED, reason),
                        () -> runtime.failures().succeeded(Port.LOGIN, servers)));
        storeFiles.share(
                new ClusterMaintenanceLock(connection, runtime.environment().nanos()));
        return connection;
    }

    /** A client that is refused once waits for up to a second before it tries again. */
    private void awaitServer(Ensemble ensemble) {
        progress.waitsFor(setup.joinMessages().unavailable(JoinMessages.NO_ANSWER));
        long begun = runtime.nanos();
        while (!ensemble.maybeServes()
                && runtime.nanos() - begun < SERVES_WITHIN.toNanos()
                && runtime.stop().of(LOOK_AT_SERVER_EVERY)) {}
    }

    /** A node with an empty directory may learn of the members only from ZooKeeper. */
    private void requireNoOlderPeer(EnsembleConnection connection) {
        new OlderPeers(setup).requireNoneAt(() -> MemberAnnouncement.read(connection).orElse(List.of()).stream()
                .map(AnnouncedMember::url));
    }

    /**
     * Before the node is ready, because then the operator goes on, and may drop the other secrets.
     *
     * @return false when the node stops
     */
    private boolean handOver(EnsembleConnection connection) {
        if (!setup.config().otherSecrets().isEmpty()) {
            progress.waitsFor(setup.joinMessages().ensemble()
                    + " is switching the cluster's znodes to the first secret in cluster.secret-file");
        }
        while (!SecretExchange.handOver(connection, setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded)) {
            if (!runtime.stop().of(AGAIN_LATER)) {
                return false;
            }
        }
        return true;
    }

    private boolean claimName(EnsembleConnection connection) {
        var client = new PeerClient(setup.cluster().secret(), setup.cluster().peers(), NAMESAKE_ANSWERS_WITHIN);
        var claim = new NameClaim(
                setup.self(),
                setup.directory().identity(),
                client,
                () -> MemberAnnouncement.read(connection),
                runtime.environment().nanos());
        return claim.await(connection.sessionTimeout(), progress::waitsFor, runtime.stop());
    }
}
