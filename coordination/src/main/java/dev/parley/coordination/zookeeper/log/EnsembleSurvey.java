package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** What a node would find at one server of an external ensemble. A survey changes nothing, and never sends the cluster's secret. */
public sealed interface EnsembleSurvey {
    record Silent() implements EnsembleSurvey {}

    /** @param reason what the server lacks or refuses, and what to do about it */
    record Unusable(String reason) implements EnsembleSurvey {}

    record Usable(LogState log, Optional<EnsembleQuota.HardLimits> quota) implements EnsembleSurvey {}

    enum LogState {
        /** There is no log, and the node may create it. */
        NONE,
        OPEN,
        /** The log is not, or not yet, protected by the derived password alone. */
        NEEDS_SECRET
    }

    /** Blocks. */
    static EnsembleSurvey of(String server, ConnectionConfig config, Duration timeout) {
        try (var connection = EnsembleConnection.open(new Ensemble.External(server), config)) {
            EnsembleSurvey survey = of(connection, config, timeout);
            return survey instanceof Usable
                    ? survey
                    : connection
                            .login()
                            .diagnose()
                            .<EnsembleSurvey>map(reason -> new Unusable(
                                    "the SASL login failed, because " + reason + "; check the zookeeper.sasl settings"))
                            .orElse(survey);
        }
    }

    private static EnsembleSurvey of(EnsembleConnection connection, ConnectionConfig config, Duration timeout) {
        try {
            if (!connection.awaitConnected(timeout.toMillis())) {
                return new Silent();
            }
            LogFormation.checkServer(connection.handle());
            return new Usable(logState(connection), EnsembleQuota.find(connection));
        } catch (UnmetRequirement unmet) {
            return new Unusable(unmet.getMessage());
        } catch (KeeperException.NoAuthException refused) {
            return new Unusable("the log at " + config.namespace()
                    + " is protected by a different secret; configure this node with that cluster's secret, or"
                    + " with a different cluster.id");
        } catch (KeeperException.ConnectionLossException lost) {
            return new Silent();
        } catch (KeeperException failure) {
            return new Unusable("the server returned " + failure.code());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return new Silent();
        }
    }

    private static LogState logState(EnsembleConnection connection) throws KeeperException, InterruptedException {
        if (DerivedPassword.needsSecret(connection)) {
            return LogState.NEEDS_SECRET;
        }
        try {
            connection.handle().getData(connection.path("/log"), false, null);
            return LogState.OPEN;
        } catch (KeeperException.NoNodeException none) {
            requirePermissionToCreate(connection.handle(), connection.path("/log"));
            return LogState.NONE;
        }
    }

    /** The transaction always fails, so it stores nothing. Its error tells whether the first operation would have succeeded. */
    private static void requirePermissionToCreate(ZooKeeper zooKeeper, String path)
            throws KeeperException, InterruptedException {
        try {
            zooKeeper.multi(List.of(
                    Op.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL),
                    Op.check(path, Integer.MAX_VALUE)));
        } catch (KeeperException.NoNodeException noParent) {
            requirePermissionToCreate(zooKeeper, ZKPaths.getPathAndNode(path).getPath());
        } catch (KeeperException.NoAuthException refused) {
            throw UnmetRequirement.permissionToCreate(path);
        } catch (KeeperException.BadVersionException expected) {
            // The first operation was allowed.
        }
    }
}
