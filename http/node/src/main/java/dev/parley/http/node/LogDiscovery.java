package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.LogFormation;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.UnfoundedLog;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StartFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The second step of {@link ClusterJoin}: finds the cluster's log in ZooKeeper, or founds it. */
final class LogDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
    private static final long CONNECT_MILLIS_MAX = 2_000;

    /** A cluster that starts as a whole has no quorum for a while, which is no reason for a warning. */
    private static final Duration USUAL_START = Duration.ofSeconds(10);

    private static final Duration AGAIN_SOON = Duration.ofMillis(100);
    private static final Duration AGAIN_LATER = Duration.ofSeconds(1);

    private final NodeSetup setup;
    private final NodeRuntime runtime;
    private final OpenTables tables;
    private final JoinProgress progress;
    private final JoinMessages messages;
    private final FormerSessions formerSessions;
    private final long startNanos;

    LogDiscovery(NodeSetup setup, NodeRuntime runtime, OpenTables tables, JoinProgress progress) {
        this.setup = setup;
        this.runtime = runtime;
        this.tables = tables;
        this.progress = progress;
        this.messages = setup.joinMessages();
        var client = new PeerClient(setup.cluster().secret(), setup.cluster().peers(), AGAIN_LATER);
        this.formerSessions = new FormerSessions(member -> NameClaim.isAlive(client, member));
        this.startNanos = runtime.nanos();
    }

    /** @return the id of the log; empty if the node stops first */
    Optional<UUID> log(EnsembleConnection connection) {
        Optional<UUID> known = tables.store().log();
        progress.waitsFor(messages.unavailable(JoinMessages.NO_ANSWER));
        while (!runtime.stop().isOver()) {
            Formed formed = connection.awaitConnected(CONNECT_MILLIS_MAX)
                    ? form(connection, known)
                    : new Formed.Unavailable(JoinMessages.NO_ANSWER);
            switch (formed) {
                case Formed.Found(UUID log) -> {
                    return Optional.of(log);
                }
                case Formed.Founded(UUID log) -> {
                    LOG.atInfo().addKeyValue("log", log).log("created the cluster's log");
                    return Optional.of(log);
                }
                case Formed.Refused(var reason, String detail) -> refused(connection, reason, detail);
                case Formed.Unavailable(String why) ->
                    unavailable(
                            known.isPresent(),
                            connection
                                    .login()
                                    .reason()
                                    .map(reason -> JoinMessages.afterFailedLogin(reason, why))
                                    .orElse(why));
            }
        }
        return Optional.empty();
    }

    private Formed form(EnsembleConnection connection, Optional<UUID> known) {
        if (tables.newLog().isEmpty()) {
            return LogFormation.form(
                    connection,
                    known,
                    () -> tables.bootstrap().mayFound() && tables.adoption().mayFoundIn(connection),
                    runtime.environment().ids());
        }
        UnfoundedLog log = tables.newLog().get();
        if (log.replaces() && connection.isExternal()) {
            tables.history().requireNoFormerMember();
        }
        Supplier<Formed> founding = () -> log.form(
                connection,
                tables.store().durable().applied(),
                tables.bootstrap().mayBegin());
        Formed formed = log.replaces() ? founding.get() : tables.adoption().foundRestored(connection, founding);
        if (formed instanceof Formed.Found || formed instanceof Formed.Founded) {
            setup.directory().identity().forgetNewLog();
        }
        return formed;
    }

    private void refused(EnsembleConnection connection, LogFormation.Reason reason, String detail) {
        switch (reason) {
            case FORMER_MEMBERS -> awaitFormerSessions(connection, detail);
            case OTHER_LOG -> {
                if (tables.newLog().isPresent() && connection.isExternal()) {
                    throw new StartFailure(
                            messages.oldLogRemains(setup.cluster().id()));
                }
                // The ensemble may need the server of a peer, so a peer stays, and serves nothing.
                if (!(setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded)
                        || embedded.others().isEmpty()) {
                    throw new StartFailure(messages.otherCluster(messages.ensemble()));
                }
                progress.waitsFor(messages.otherCluster(messages.ensemble()));
                shutUntilDecided(reason, detail);
            }
            case LOG_BEHIND_REPLICA -> {
                progress.waitsFor(messages.ensemble() + " has lost the log that the data in "
                        + setup.config().dataDirectory() + " comes from, or belongs to another cluster");
                shutUntilDecided(reason, detail);
            }
            case PEERS_NOT_FRESH -> {
                tables.adoption().requireClusterOf(tables.bootstrap());
                runtime.replica().shut(reason.code());
                progress.waitsFor(messages.ensemble() + " is empty: " + detail);
                progress.warnOnce(reason.code(), detail);
                runtime.stop().of(AGAIN_SOON);
            }
        }
    }

    private void awaitFormerSessions(EnsembleConnection connection, String detail) {
        MemberAnnouncement.read(connection)
                .flatMap(announced -> formerSessions.running(announced, runtime.nanos()))
                .ifPresent(member -> {
                    throw new StartFailure(messages.stillRunning(member.url()));
                });
        progress.waitsFor(detail + "; those of killed nodes expire after their zookeeper.session-timeout");
        progress.warnOnce(LogFormation.Reason.FORMER_MEMBERS.code(), detail);
        runtime.stop().of(AGAIN_LATER);
    }

    private void shutUntilDecided(LogFormation.Reason reason, String detail) {
        runtime.replica().shutBroken(reason.code());
        progress.warnOnce(
                reason.code(), detail + "; nothing was changed, and an operator must intervene (run parley doctor)");
        runtime.stop().of(AGAIN_LATER);
    }

    private void unavailable(boolean hasData, String why) {
        if (hasData) {
            runtime.replica()
                    .read(
                            "zookeeper",
                            new LevelGate(new OfflineReplica(
                                    tables.store(), runtime.environment().nanos(), startNanos)));
        }
        if (!hasData && progress.isKeptOut() && !tables.bootstrap().mayFound()) {
            // The peers may have founded their cluster since this node started, and an empty node can take their id.
            tables.adoption().requireClusterOf(tables.bootstrap());
        }
        progress.waitsFor(messages.unavailable(why));
        if (runtime.nanos() - startNanos > USUAL_START.toNanos()) {
            progress.warnOnce("zookeeper", why);
        }
        runtime.stop().of(AGAIN_SOON);
    }
}
