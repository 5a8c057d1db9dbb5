package dev.parley.coordination.zookeeper.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Deletes a stopped cluster's znodes from an external ensemble. ZooKeeper's own tools cannot, because they lack the derived password.
 *
 * <p>The removal lists and checks all znodes first, and then deletes exactly those, never a subtree. Its first transaction fails if a node
 * has announced itself or has founded a log since the check. That transaction also replaces the id of the log with {@link #DROPPED}, so no
 * node joins a log that is partly deleted. The last transaction removes that id again.
 */
public final class LogRemoval {
    /** Nodes wait while this is the id of the log in use. Earlier releases take it for another cluster's log. */
    static final UUID DROPPED = new UUID(0, 0);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final int BATCH_DELETES = 100;
    private static final int ANY_VERSION = -1;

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
        ClusterZnodes.Survey survey;
        try {
            LogFormation.checkServer(connection.handle());
            DerivedPassword.fallBackIfNeeded(connection);
            survey = ClusterZnodes.survey(connection);
        } catch (KeeperException.NoAuthException closed) {
            return refused(foreign);
        } catch (KeeperException failure) {
            return refused(connection.login().diagnose().orElse(String.valueOf(failure.getMessage())));
        }
        return switch (survey) {
            case ClusterZnodes.Survey.OtherOwner other -> refused(foreign);
            case ClusterZnodes.Survey.InUse inUse -> running(connection);
            case ClusterZnodes.Survey.Unknown(String znode) ->
                refused(znode + " is not a znode that a cluster at " + path + " creates, so it may belong to another"
                        + " cluster or application; check the cluster's id and the path in zookeeper.connect");
            case ClusterZnodes.Survey.Stopped stopped ->
                stopped.znodes().isEmpty() ? new Result.Absent(path) : delete(connection, stopped);
        };
    }

    private static Result running(EnsembleConnection connection) {
        String members = members(connection);
        return refused("the cluster at " + connection.path("") + " still has nodes with sessions"
                + (members.isEmpty() ? "" : " (" + members + ")")
                + "; stop them, and wait for zookeeper.session-timeout if they were killed");
    }

    private static String members(EnsembleConnection connection) {
        return MemberAnnouncement.read(connection).orElse(List.of()).stream()
                .map(member -> member.node() + " at " + member.url())
                .sorted()
                .collect(Collectors.joining(", "));
    }

    static Result delete(EnsembleConnection connection, ClusterZnodes.Survey.Stopped checked)
            throws InterruptedException {
        String path = connection.path("");
        List<List<Op>> transactions = transactions(path, checked);
        int done = 0;
        try {
            ZooKeeper zooKeeper = connection.handle();
            for (List<Op> transaction : transactions) {
                // A node that found the log just before the first transaction announces itself only afterwards.
                Stat members = zooKeeper.exists(path + MemberAnnouncement.PATH, false);
                if (members != null && members.getNumChildren() > 0) {
                    return done == 0
                            ? running(connection)
                            : unfinished(
                                    path, "a node has started (" + members(connection) + "), which must be stopped");
                }
                if (done < transactions.size() - 1 || !deleteWithRoot(connection, transaction)) {
                    zooKeeper.multi(transaction);
                }
                done++;
            }
            return new Result.Deleted(path);
        } catch (KeeperException failure) {
            // A transaction has results only if the server has rejected it.
            return done == 0 && failure.getResults() != null
                    ? refused("the znodes below " + path + " changed after they were checked (" + failure.code()
                            + "); stop all nodes of the cluster, and run the command again")
                    : unfinished(path, "ZooKeeper returned " + failure.code());
        }
    }

    /** A removal can be repeated after any of these transactions. */
    static List<List<Op>> transactions(String path, ClusterZnodes.Survey.Stopped checked) {
        String logs = path + ClusterZnodes.LOGS;
        List<Op> first = new ArrayList<>();
        List<Op> middle = new ArrayList<>();
        List<Op> last = new ArrayList<>();
        checked.logsVersion()
                .ifPresent(
                        version -> first.add(Op.setData(logs, DROPPED.toString().getBytes(US_ASCII), version)));
        for (String znode : checked.znodes()) {
            List<Op> transaction =
                    switch (znode) {
                        case MemberAnnouncement.PATH -> first;
                        // Nodes send their secret to an ensemble that has a log without the marker.
                        case ClusterZnodes.LOGS, DerivedPassword.MARKER -> last;
                        default -> middle;
                    };
            transaction.add(Op.delete(path + znode, ANY_VERSION));
        }
        List<List<Op>> all = new ArrayList<>(List.of(first));
        for (int from = 0; from < middle.size(); from += BATCH_DELETES) {
            all.add(middle.subList(from, Math.min(from + BATCH_DELETES, middle.size())));
        }
        all.add(last);
        all.removeIf(List::isEmpty);
        return all;
    }

    /** Returns false, and deletes nothing, if the cluster's own znode has to stay. A new cluster with this secret can use that znode. */
    private static boolean deleteWithRoot(EnsembleConnection connection, List<Op> last)
            throws KeeperException, InterruptedException {
        String path = connection.path("");
        // A path that an administrator has prepared stays, because the nodes may be unable to create it again.
        if (!connection.adoptDigestOf(connection.handle().getACL(path, null))) {
            return false;
        }
        try {
            List<Op> all = new ArrayList<>(last);
            all.add(Op.delete(path, ANY_VERSION));
            connection.handle().multi(all);
            return true;
        } catch (KeeperException.NoAuthException | KeeperException.NotEmptyException stays) {
            // The parent allows no deletions, or somebody has just created a znode.
            return false;
        }
    }

    private static Result refused(String reason) {
        return new Result.Failed(reason + "; nothing was deleted");
    }

    private static Result unfinished(String path, String reason) {
        return new Result.Failed(path + " may be partly deleted, because " + reason + "; run the command again");
    }
}
