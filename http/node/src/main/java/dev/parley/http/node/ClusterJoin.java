package dev.parley.http.node;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleAccess;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.connection.SecretExchange;
import dev.parley.coordination.zookeeper.log.EnsembleQuota;
import dev.parley.coordination.zookeeper.log.EntrySizeProbe;
import dev.parley.coordination.zookeeper.log.LogConfig;
import dev.parley.coordination.zookeeper.log.LogFormation;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import dev.parley.coordination.zookeeper.log.ReadIndexService;
import dev.parley.coordination.zookeeper.log.ZooKeeperLog;
import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import dev.parley.coordination.zookeeper.recipe.ClusterMaintenanceLock;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.directory.UnfoundedLog;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.runtime.CloseStack;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.http.node.snapshot.SnapshotLender;
import dev.parley.store.replica.FaultHandler;
import dev.parley.store.replica.LocalReplica;
import dev.parley.store.replica.ReplicaConfig;
import dev.parley.store.replica.SnapshotSource;
import dev.parley.store.storage.StateStore;
import dev.parley.store.table.MaintenanceLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way from tables on disk into the cluster: ZooKeeper, the log, the replica, the office. Runs on a thread of its
 * own, because it takes as long as the other nodes take to appear. What it opens is owned by the node at once.
 */
final class ClusterJoin {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
    private static final long CONNECT_MILLIS_MAX = 2_000;

    /** A cluster that starts as a whole has no quorum for a while, which is no reason for a warning. */
    private static final Duration USUAL_START = Duration.ofSeconds(10);

    private static final Duration AGAIN_SOON = Duration.ofMillis(100);
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(1);
    private static final Duration LOOK_AT_SERVER_EVERY = Duration.ofMillis(5);
    private static final Duration AGAIN_LATER = Duration.ofSeconds(1);
    private static final Duration NAMESAKE_ANSWERS_WITHIN = Duration.ofSeconds(1);

    /**
     * What it is made of.
     *
     * @param zookeeperDirectory of the embedded server
     * @param newLog a log to be founded for these tables
     * @param standsAside whether this node is not to lead
     * @param turns told how the nodes take turns
     * @param leadership runs the part that stands for office
     * @param startNanos of the process
     */
    record Parts(
            NodeConfig config,
            ClusterAccess cluster,
            PeerIdentity self,
            String version,
            Path zookeeperDirectory,
            StateStore store,
            Optional<UnfoundedLog> newLog,
            SnapshotSource snapshots,
            SnapshotLender lender,
            ReadIndexService readIndexes,
            NodeIdentity identity,
            SwitchableReplica gate,
            BootstrapCheck freshness,
            NodeState surroundings,
            VoterService voters,
            BooleanSupplier standsAside,
            Consumer<MaintenanceLock> turns,
            Executor leadership,
            CloseStack resources,
            FaultHandler faults,
            NodeEnvironment ambient,
            long startNanos,
            StopSignal pause) {}

    private final Parts parts;
    private final JoinMessages words;
    private final NodeServer server;
    private String told = "";

    ClusterJoin(Parts parts) {
        this.parts = parts;
        this.server = new NodeServer(parts);
        this.words = new JoinMessages(parts.config(), parts.cluster().peers());
    }

    /** Returns when the node has joined, or stops. @throws StartFailure when it cannot */
    void run() {
        // The server must outlive the connection, even if it is started later.
        own(server);
        ensemble().ifPresent(this::join);
    }

    private void join(Ensemble ensemble) {
        parts.gate().shut("zookeeper");
        awaitServer(ensemble);
        var connection = own(EnsembleConnection.open(ensemble, parts.cluster().connection()));
        parts.surroundings().connected(connection::isConnected);
        parts.surroundings().sessionTimeout(connection::sessionTimeout);
        parts.turns()
                .accept(new ClusterMaintenanceLock(connection, parts.ambient().nanos()));
        log(connection)
                .filter(log -> handOver(connection) && claimName(connection))
                .ifPresent(log -> {
                    own(parts.voters().start(parts.self().node(), server, connection));
                    entryBytes(ensemble).ifPresent(bytes -> follow(connection, log, bytes));
                });
    }

    /** A client that is refused once waits for up to a second before it tries again. */
    private void awaitServer(Ensemble ensemble) {
        parts.surroundings().waitsFor(words.unavailable(JoinMessages.NO_ANSWER));
        long begun = parts.ambient().nanos().getAsLong();
        while (!ensemble.maybeServes()
                && parts.ambient().nanos().getAsLong() - begun < SERVES_WITHIN.toNanos()
                && parts.pause().of(LOOK_AT_SERVER_EVERY)) {}
    }

    /**
     * Before the node is ready, because then the operator goes on, and may drop the other secrets.
     *
     * @return false when the node stops
     */
    private boolean handOver(EnsembleConnection connection) {
        if (!parts.config().otherSecrets().isEmpty()) {
            parts.surroundings().waitsFor(words.ensemble() + " is giving the cluster's data to the first secret");
        }
        while (!SecretExchange.handOver(connection, parts.config().zookeeper() instanceof ZooKeeperSettings.Embedded)) {
            if (!parts.pause().of(AGAIN_LATER)) {
                return false;
            }
        }
        return true;
    }

    private boolean claimName(EnsembleConnection connection) {
        var client = new PeerClient(parts.cluster().secret(), parts.cluster().peers(), NAMESAKE_ANSWERS_WITHIN);
        var claim = new NameClaim(
                parts.self(),
                parts.identity(),
                client,
                () -> MemberAnnouncement.read(connection),
                parts.ambient().nanos());
        return claim.await(connection.sessionTimeout(), parts.surroundings()::waitsFor, parts.pause());
    }

    private <R extends AutoCloseable> R own(R resource) {
        return parts.resources().own(resource);
    }

    private Optional<Ensemble> ensemble() {
        var guard = new EnsembleGuard(parts.config().dataDirectory());
        return switch (parts.config().zookeeper()) {
            case ZooKeeperSettings.External external -> {
                if (parts.newLog().isPresent()) {
                    guard.forgetMembership();
                }
                yield Optional.of(new Ensemble.External(external.hosts()));
            }
            case ZooKeeperSettings.Embedded embedded -> {
                parts.gate().shut("peers");
                parts.surroundings()
                        .waitsFor("at the first start every peer must be there, and not all of "
                                + words.urls(embedded.others()) + " answer");
                parts.store()
                        .log()
                        // After a change of the voters, the founding addresses may belong to another cluster.
                        .filter(log -> parts.newLog().isEmpty() && !guard.hasMembership())
                        .flatMap(parts.freshness()::peerOfAnotherLog)
                        .ifPresent(peer -> {
                            throw new StartFailure(words.otherCluster(peer.url()));
                        });

                yield parts.freshness()
                        .isFirstFormation(parts.pause())
                        .filter(first ->
                                embedded.others().isEmpty() && !guard.hasMembership() || canListen(embedded.self()))
                        .map(first -> {
                            guard.admit(embedded, () -> requireSameEnsembleAsPeers(embedded));
                            return server.open(embedded, first);
                        });
            }
        };
    }

    private void requireSameEnsembleAsPeers(ZooKeeperSettings.Embedded embedded) {
        if (parts.newLog().isEmpty()) {
            parts.freshness().peerOfAnotherEnsemble(embedded.serverId()).ifPresent(peer -> {
                throw new StartFailure(words.otherEnsemble(peer));
            });
        }
    }

    /**
     * ZooKeeper ends when it cannot listen to its peers. But the name service may not know a container yet that has
     * just started, and an outgoing connection may have the port for a while.
     *
     * @return false when the node stops
     */
    private boolean canListen(ZooKeeperPeer self) {
        do {
            String problem = problemOf(self);
            if (problem.isEmpty()) {
                return true;
            }
            parts.surroundings().waitsFor(problem);
        } while (parts.pause().of(AGAIN_SOON));
        return false;
    }

    private static String problemOf(ZooKeeperPeer self) {
        Optional<String> address = LocalAddress.problem(self.host());
        if (address.isPresent()) {
            return address.get() + "; zookeeper.embedded.peers has it for server " + self.serverId();
        }
        for (int port : List.of(self.quorumPort(), self.electionPort())) {
            if (LocalAddress.isTaken(self.host(), port)) {
                return "port " + port + " of " + self.host() + ", which this node's ZooKeeper wants, is taken";
            }
        }
        return "";
    }

    // -- the log ----------------------------------------------------------------------------------------------------

    private Optional<UUID> log(EnsembleConnection connection) {
        Optional<UUID> known = parts.store().log();
        parts.surroundings().waitsFor(words.unavailable(JoinMessages.NO_ANSWER));
        while (!parts.pause().isOver()) {
            Formed formed = connection.awaitConnected(CONNECT_MILLIS_MAX)
                    ? form(connection, known)
                    : new Formed.Unavailable(JoinMessages.NO_ANSWER);
            switch (formed) {
                case Formed.Found(UUID log) -> {
                    return Optional.of(log);
                }
                case Formed.Founded(UUID log) -> {
                    LOG.atInfo().addKeyValue("log", log).log("founded the cluster's log");
                    return Optional.of(log);
                }
                case Formed.Refused(var reason, String detail) -> refused(reason, detail);
                case Formed.Unavailable(String why) -> unavailable(known.isPresent(), why);
            }
        }
        return Optional.empty();
    }

    private Formed form(EnsembleConnection connection, Optional<UUID> known) {
        if (parts.newLog().isEmpty()) {
            return LogFormation.form(
                    connection,
                    known,
                    parts.freshness()::mayFound,
                    parts.ambient().ids());
        }
        Formed formed = parts.newLog()
                .get()
                .form(connection, parts.store().durable().applied(), parts.freshness()::mayFoundForOwnData);
        if (formed instanceof Formed.Found || formed instanceof Formed.Founded) {
            parts.identity().forgetNewLog();
        }
        return formed;
    }

    private void refused(LogFormation.Reason reason, String detail) {
        switch (reason) {
            case OTHER_LOG -> {
                // The ensemble may need the server of a peer, so a peer stays, and serves nothing.
                if (!(parts.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded)
                        || embedded.others().isEmpty()) {
                    throw new StartFailure(words.otherCluster(words.ensemble()));
                }
                parts.surroundings().waitsFor(words.otherCluster(words.ensemble()));
                shutUntilDecided(reason, detail);
            }
            case LOG_BEHIND_REPLICA -> {
                parts.surroundings()
                        .waitsFor(words.ensemble() + " has lost the log that the data in "
                                + parts.config().dataDirectory() + " comes from, or is not the one of this cluster");
                shutUntilDecided(reason, detail);
            }
            case PEERS_NOT_FRESH -> {
                parts.gate().shut(reason.code());
                parts.surroundings().waitsFor(words.ensemble() + " is empty: " + detail);
                tellOnce(reason.code(), detail);
                parts.pause().of(AGAIN_SOON);
            }
        }
    }

    private void shutUntilDecided(LogFormation.Reason reason, String detail) {
        parts.gate().shutBroken(reason.code());
        tellOnce(reason.code(), detail + "; an operator must decide, nothing was changed");
        parts.pause().of(AGAIN_LATER);
    }

    private void unavailable(boolean hasData, String why) {
        if (hasData) {
            parts.gate()
                    .read(
                            "zookeeper",
                            new OfflineReplica(parts.store(), parts.ambient().nanos(), parts.startNanos()));
        }
        parts.surroundings().waitsFor(words.unavailable(why));
        if (parts.ambient().nanos().getAsLong() - parts.startNanos() > USUAL_START.toNanos()) {
            tellOnce("zookeeper", why);
        }
        parts.pause().of(AGAIN_SOON);
    }

    private void tellOnce(String state, String detail) {
        if (!told.equals(state)) {
            told = state;
            LOG.atWarn()
                    .addKeyValue("state", state)
                    .addKeyValue("detail", detail)
                    .log("not joined yet");
        }
    }

    private OptionalInt entryBytes(Ensemble ensemble) {
        while (!parts.pause().isOver()) {
            OptionalInt bytes = EntrySizeProbe.largestEntryBytes(
                    ensemble,
                    parts.cluster().connection(),
                    parts.ambient().ids().get());
            if (bytes.isPresent()) {
                return bytes;
            }
            parts.surroundings().waitsFor(words.ensemble() + " did not say how large an entry it takes");
            tellOnce("zookeeper", "it did not say how large an entry it takes");
            parts.pause().of(AGAIN_SOON);
        }
        return OptionalInt.empty();
    }

    // -- the replica ------------------------------------------------------------------------------------------------

    private void follow(EnsembleConnection connection, UUID log, int entryBytesMax) {
        NodeEnvironment ambient = parts.ambient();
        String url = parts.config().http().advertiseUrl();
        long logBytesMax =
                EnsembleQuota.logBytesMax(connection, parts.config().storage().logBytesMax());
        parts.surroundings().logBytesMax(logBytesMax);
        var replica = own(LocalReplica.start(new LocalReplica.Parts(
                replicaConfig(url, logBytesMax),
                parts.store(),
                listener -> ZooKeeperLog.open(
                        connection, log, LogConfig.of(entryBytesMax), Optional.of(parts.readIndexes()), listener),
                parts.snapshots(),
                ambient.nanos(),
                ambient.epochMillis(),
                ambient.ids(),
                parts.faults())));
        parts.identity().rememberLog(log.toString());
        parts.lender().holdBy(replica::retainLog);
        parts.freshness().joined(log);
        own(LeaderCandidate.open(connection, parts.self().node(), replica, parts.standsAside(), parts.leadership()));
        parts.gate().open(replica);
        var self = new AnnouncedMember(parts.self().node(), parts.self().incarnation(), url, parts.version(), false);
        var presence = own(MemberAnnouncement.open(connection, self, parts.surroundings()::present));
        // The first thing to go when the node stops, so that the others know that it is on purpose.
        own(presence::leave);
        LOG.atInfo()
                .addKeyValue("log", log)
                .addKeyValue("entry_bytes_max", entryBytesMax)
                .log("following the log");
        if (parts.config().zookeeper() instanceof ZooKeeperSettings.Embedded) {
            EnsembleAccess.close(connection);
        }
    }

    private ReplicaConfig replicaConfig(String url, long logBytesMax) {
        var waiting = ReplicaConfig.Waiting.DEFAULT;
        return ReplicaConfig.of(parts.self().node(), url)
                .withExpectedNodes(parts.config().zookeeper().expectedNodes())
                .withLogBytesMax(logBytesMax)
                .withHistory(new ReplicaConfig.History(
                        parts.config().history().age(), parts.config().history().revisions()))
                .withWaiting(new ReplicaConfig.Waiting(
                        parts.config().requests().queueMax(),
                        waiting.submissionBytesMax(),
                        waiting.readsMax(),
                        waiting.interestsMax()));
    }
}
