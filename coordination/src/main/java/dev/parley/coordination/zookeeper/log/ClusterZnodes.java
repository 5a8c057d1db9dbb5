package dev.parley.coordination.zookeeper.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/** Recognizes the znodes that a cluster of any release leaves below its path when all of its nodes have stopped. */
final class ClusterZnodes {
    /** Its data is the id of the log in use, or empty. */
    static final String LOGS = "/log";

    private static final String ID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
    private static final String SEGMENT = LOGS + "/" + ID + "/\\d{10}";
    private static final Pattern ENTRY = Pattern.compile(SEGMENT + "/e-\\d{10}");

    /** A new kind of persistent znode needs a line here, or {@code parley drop-log} refuses the cluster. */
    private static final Pattern OTHER = Pattern.compile(String.join(
            "|",
            LOGS + "(/" + ID + ")?",
            SEGMENT,
            "/derived-password",
            "/restored",
            "/members",
            "/election(/leader)?",
            "/maintenance(/[^/]+)?",
            "/ensemble(/servers(/\\d+)?)?"));

    sealed interface Survey {
        /**
         * @param znodes relative to the cluster's path, with each child before its parent
         * @param logsVersion of {@link #LOGS}, if that znode exists
         */
        record Stopped(List<String> znodes, OptionalInt logsVersion) implements Survey {}

        /** A session owns a znode. */
        record InUse() implements Survey {}

        /** A znode's ACL names none of the connection's secrets. Another application's znodes may be open to everybody. */
        record OtherOwner() implements Survey {}

        /** No cluster at this path creates the znode. Another cluster below this path may have the same secret. */
        record Unknown(String path) implements Survey {}
    }

    private ClusterZnodes() {}

    /** Reads the whole tree, and changes nothing. The cluster's own znode is not judged, because an administrator may have prepared it. */
    static Survey survey(EnsembleConnection connection) throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = connection.handle();
        List<String> found = new ArrayList<>();
        OptionalInt logsVersion = OptionalInt.empty();
        Deque<String> pending = new ArrayDeque<>(children(connection, ""));
        while (!pending.isEmpty()) {
            String znode = pending.removeFirst();
            // Entries are too many for a request each. ZooKeeper refuses to delete one that has children.
            if (ENTRY.matcher(znode).matches()) {
                found.add(znode);
                continue;
            }
            String path = connection.path(znode);
            var stat = new Stat();
            List<ACL> acl;
            try {
                acl = zooKeeper.getACL(path, stat);
            } catch (KeeperException.NoNodeException gone) {
                continue;
            }
            if (!connection.adoptDigestOf(acl)) {
                return new Survey.OtherOwner();
            }
            if (stat.getEphemeralOwner() != 0) {
                return new Survey.InUse();
            }
            if (!OTHER.matcher(znode).matches() || (znode.equals(LOGS) && !namesLog(zooKeeper, path))) {
                return new Survey.Unknown(path);
            }
            if (znode.equals(LOGS)) {
                logsVersion = OptionalInt.of(stat.getVersion());
            }
            found.add(znode);
            pending.addAll(children(connection, znode));
        }
        return new Survey.Stopped(found.reversed(), logsVersion);
    }

    private static boolean namesLog(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
        byte[] data = zooKeeper.getData(path, false, null);
        return data == null || data.length == 0 || new String(data, US_ASCII).matches(ID);
    }

    private static List<String> children(EnsembleConnection connection, String parent)
            throws KeeperException, InterruptedException {
        try {
            return connection.handle().getChildren(connection.path(parent), false).stream()
                    .map(name -> parent + "/" + name)
                    .toList();
        } catch (KeeperException.NoNodeException gone) {
            return List.of();
        }
    }
}
