package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;

/** Deletes a stopped cluster's znodes from an external ensemble. ZooKeeper's own tools cannot, because they lack the derived password. */
public final class LogRemoval {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final int BATCH_DELETES = 100;

    public sealed interface Result {
        record Deleted(String path) implements Result {}

        record Absent(String path) implements Result {}

        /** @param reason says whether anything was deleted, and what to do */
        record Failed(String reason) implements Result {}
    }

    private LogRemoval() {}

    /** Blocks. May be repeated after an interruption. */
    public static Result run(String servers, ConnectionConfig config) {
        try (var connection = EnsembleConnection.open(new Ensemble.External(servers), config)) {
            return connection.awaitConnected(CONNECT_TIMEOUT.toMillis())
                    ? checkAndDelete(connection)
                    : refused("ZooKeeper at " + servers + " is not responding or has no majority");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return unfinished(config.namespace(), "the command was interrupted");
        }
    }

    private static Result checkAndDelete(EnsembleConnection connection) throws InterruptedException {
        String path = connection.path("");
        String foreign = path + " does not belong to this cluster secret; pass the secret of that cluster with"
                + " --secret-file, or leave the path alone and use another one in zookeeper.connect";
        try {
            LogFormation.checkServer(connection.handle());
            DerivedPassword.fallBackIfNeeded(connection);
            if (!isOurs(connection, path)) {
                return refused(foreign);
            }
            deleteMembers(connection);
        } catch (KeeperException.NoNodeException none) {
            return new Result.Absent(path);
        } catch (KeeperException.NoAuthException closed) {
            return refused(foreign);
        } catch (KeeperException.NotEmptyException running) {
            return refused("the cluster at " + path + " still has nodes with sessions (" + members(connection)
                    + "); stop them, and wait for zookeeper.session-timeout if they were killed");
        } catch (KeeperException failure) {
            return refused(connection.login().diagnose().orElse(String.valueOf(failure.getMessage())));
        }
        try {
            return delete(connection, path);
        } catch (KeeperException failure) {
            return unfinished(path, "ZooKeeper returned " + failure.code());
        }
    }

    /** Another application's znodes may be open to everybody. So may the cluster's own path, if an administrator has prepared it. */
    private static boolean isOurs(EnsembleConnection connection, String path)
            throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = connection.handle();
        List<String> children = zooKeeper.getChildren(path, false);
        for (String child : children) {
            if (!connection.adoptDigestOf(zooKeeper.getACL(path + "/" + child, null))) {
                return false;
            }
        }
        return true;
    }

    /** ZooKeeper refuses this while any member has a session. */
    private static void deleteMembers(EnsembleConnection connection) throws KeeperException, InterruptedException {
        String members = connection.path(MemberAnnouncement.PATH);
        if (connection.handle().exists(members, false) != null) {
            connection.handle().delete(members, -1);
        }
    }

    private static String members(EnsembleConnection connection) {
        return MemberAnnouncement.read(connection).orElse(List.of()).stream()
                .map(member -> member.node() + " at " + member.url())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private static Result delete(EnsembleConnection connection, String path)
            throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = connection.handle();
        // The marker goes last, because nodes send their secret to an ensemble that has a log without the marker.
        List<String> children = zooKeeper.getChildren(path, false).stream()
                .map(child -> "/" + child)
                .sorted(Comparator.comparing(DerivedPassword.MARKER::equals))
                .toList();
        for (String child : children) {
            if (!ZKUtil.deleteRecursive(zooKeeper, path + child, BATCH_DELETES)) {
                return unfinished(path, "ZooKeeper did not delete " + path + child);
            }
        }
        try {
            // A path that an administrator has prepared stays, because the nodes may be unable to create it again.
            if (connection.adoptDigestOf(zooKeeper.getACL(path, null))) {
                zooKeeper.delete(path, -1);
            }
        } catch (KeeperException.NoAuthException createOnly) {
            // The parent allows no deletions. A new cluster with this secret can use the empty znode.
        }
        return children.isEmpty() ? new Result.Absent(path) : new Result.Deleted(path);
    }

    private static Result refused(String reason) {
        return new Result.Failed(reason + "; nothing was deleted");
    }

    private static Result unfinished(String path, String reason) {
        return new Result.Failed(path + " may be partly deleted, because " + reason + "; run the command again");
    }
}
