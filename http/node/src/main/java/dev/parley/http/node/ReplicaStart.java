package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleAccess;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.EnsembleQuota;
import dev.parley.coordination.zookeeper.log.EntrySizeProbe;
import dev.parley.coordination.zookeeper.log.LogConfig;
import dev.parley.coordination.zookeeper.log.ReadIndexService;
import dev.parley.coordination.zookeeper.log.ZooKeeperLog;
import dev.parley.coordination.zookeeper.recipe.AnnouncedMember;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import dev.parley.http.api.access.TokenSecret;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.CommitMark;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.security.InitialAccess;
import dev.parley.http.node.security.PasswordMigration;
import dev.parley.store.log.LogEvent;
import dev.parley.store.replica.LocalReplica;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.ReplicaConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last step of {@link ClusterJoin}: starts the replica on the log, stands for leader, and announces the node. */
final class ReplicaStart {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
    private static final Duration AGAIN_SOON = Duration.ofMillis(100);

    private final NodeSetup setup;
    private final NodeRuntime runtime;
    private final OpenTables tables;
    private final JoinProgress progress;
    private final ReadIndexService readIndexes;
    private final BooleanSupplier standsAside;

    /** @param standsAside whether this node should not lead at the moment */
    ReplicaStart(
            NodeSetup setup,
            NodeRuntime runtime,
            OpenTables tables,
            JoinProgress progress,
            ReadIndexService readIndexes,
            BooleanSupplier standsAside) {
        this.setup = setup;
        this.runtime = runtime;
        this.tables = tables;
        this.progress = progress;
        this.readIndexes = readIndexes;
        this.standsAside = standsAside;
    }

    /** Returns when the replica follows the log, or when the node stops. */
    void follow(Ensemble ensemble, EnsembleConnection connection, UUID log) {
        entryBytes(ensemble).ifPresent(bytes -> follow(connection, log, bytes));
    }

    private OptionalInt entryBytes(Ensemble ensemble) {
        while (!runtime.stop().isOver()) {
            OptionalInt bytes = EntrySizeProbe.largestEntryBytes(
                    ensemble,
                    setup.cluster().connection(),
                    runtime.environment().ids().get());
            if (bytes.isPresent()) {
                return bytes;
            }
            progress.waitsFor(
                    setup.joinMessages().ensemble() + " has not responded to the probe for its maximum entry size");
            progress.warnOnce("zookeeper", "could not determine ZooKeeper's maximum entry size");
            runtime.stop().of(AGAIN_SOON);
        }
        return OptionalInt.empty();
    }

    private void follow(EnsembleConnection connection, UUID log, int entryBytesMax) {
        NodeEnvironment environment = runtime.environment();
        String url = setup.config().http().advertiseUrl();
        long logBytesMax =
                EnsembleQuota.logBytesMax(connection, setup.config().storage().logBytesMax());
        progress.logBytesMax(logBytesMax);
        progress.entryBytesMax(entryBytesMax);
        CommitMark mark = runtime.own(CommitMark.open(setup.directory(), log));
        var replica = runtime.own(LocalReplica.start(new LocalReplica.Parts(
                replicaConfig(url, logBytesMax),
                tables.store(),
                listener -> ZooKeeperLog.open(
                        connection, log, LogConfig.of(entryBytesMax), Optional.of(readIndexes), event -> {
                            if (event instanceof LogEvent.Entries(var entries) && !connection.isExternal()) {
                                mark.advanceTo(entries.getLast());
                            }
                            listener.accept(event);
                        }),
                tables.snapshots(),
                environment.nanos(),
                environment.epochMillis(),
                environment.ids(),
                runtime.faults())));
        tables.history().protect(replica);
        tables.replayed().ifPresent(replica.logTail().orElseThrow()::prepend);
        setup.directory().identity().rememberLog(log.toString());
        tables.lender().holdBy(replica::retainLog);
        tables.bootstrap().joined(log);
        runtime.own(LeaderCandidate.open(
                connection,
                setup.self().node(),
                replica,
                standsAside,
                runtime.loops().part("leadership")));
        var gate = new LevelGate(replica);
        setup.config().initialAdminToken().ifPresent(token -> holdUntilEnforced(gate, token));
        var self = new AnnouncedMember(setup.self().node(), setup.self().incarnation(), url, setup.version(), false);
        progress.presence().include(self);
        runtime.replica().open(gate);
        progress.waitsFor("");
        var presence = runtime.own(MemberAnnouncement.open(connection, self, progress.presence()::update));
        // The first thing to go when the node stops, so that the others know that it is on purpose.
        runtime.own(presence::leave);
        LOG.atInfo()
                .addKeyValue("log", log)
                .addKeyValue("entry_bytes_max", entryBytesMax)
                .log("following the cluster's log");
        if (setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded) {
            EnsembleAccess.close(connection, () -> runtime.stop().of(AGAIN_SOON));
        } else if (connection.sendsSecret()) {
            var migration = new PasswordMigration(connection, gate);
            Thread.ofVirtual()
                    .name("password-migration")
                    .start(runtime.stop().retryingOnDamage(() -> migration.run(runtime.stop())));
        }
    }

    private void holdUntilEnforced(Replica replica, TokenSecret token) {
        var initial = new InitialAccess(
                replica, token, setup.cluster().id(), setup.self().node());
        if (initial.isPending()) {
            Runnable release = runtime.replica().hold();
            Thread.ofVirtual().name("initial-access").start(runtime.stop().retryingOnDamage(() -> {
                if (initial.establish(runtime.stop())) {
                    release.run();
                }
            }));
        }
    }

    private ReplicaConfig replicaConfig(String url, long logBytesMax) {
        var waiting = ReplicaConfig.Waiting.DEFAULT;
        return ReplicaConfig.of(setup.self().node(), url)
                .withExpectedNodes(setup.config().zookeeper().expectedNodes())
                .withFormatLevelMax(setup.config().storage().formatLevelMax())
                .withLogBytesMax(logBytesMax)
                .withHistory(new ReplicaConfig.History(
                        setup.config().history().age(), setup.config().history().revisions()))
                .withWaiting(new ReplicaConfig.Waiting(
                        setup.config().requests().queueMax(),
                        waiting.submissionBytesMax(),
                        waiting.readsMax(),
                        waiting.interestsMax()));
    }
}
