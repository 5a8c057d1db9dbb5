package dev.parley.coordination.zookeeper.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.ConnectionLossException;
import org.apache.zookeeper.KeeperException.SessionExpiredException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps strangers from creating nodes in the ensemble that the nodes of a cluster run themselves. By default ZooKeeper lets everybody who
 * reaches its port do that, and holds in memory what they create. Nodes of older releases know the same secret, so they notice nothing.
 */
public final class EnsembleAccess {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleAccess.class);

    private static final String ROOT = "/";
    private static final int ANY_VERSION = -1;

    /** What each new server has, open for everybody. The root is the last to be closed, and tells that the others are. */
    private static final List<String> BUILT_IN = List.of("/zookeeper/quota", "/zookeeper", ROOT);

    private EnsembleAccess() {}

    /**
     * Gives those who know the cluster's secret alone access to the built-in nodes and to those above the cluster's own. When older releases
     * have let other clusters in, all stays open, because their nodes could not start again. May be called any number of times.
     *
     * @param triesAgain is asked after each loss of the connection, which is common while an ensemble forms
     * @return whether it is done; if not, the log says why
     */
    public static boolean close(EnsembleConnection connection, BooleanSupplier triesAgain) {
        while (true) {
            try {
                return closeOnce(connection);
            } catch (ConnectionLossException | SessionExpiredException lost) {
                if (!triesAgain.getAsBoolean()) {
                    return leftOpen(String.valueOf(lost));
                }
            } catch (KeeperException refused) { // the next start tries again
                return leftOpen(String.valueOf(refused));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    private static boolean closeOnce(EnsembleConnection connection) throws KeeperException, InterruptedException {
        ZooKeeper session = connection.handle();
        List<ACL> root = session.getACL(ROOT, null);
        if (root.equals(connection.acl())) {
            return true;
        }
        // Earlier releases closed the root without admitting the derived password.
        boolean isClosed = connection.acl().containsAll(root);
        for (String parent : above(connection.path(""))) {
            if (!isClosed && session.getChildren(parent, false).size() > 1) {
                return leftOpen("other clusters share this cluster's ZooKeeper servers");
            }
        }
        for (String path : paths(connection)) {
            session.setACL(path, connection.acl(), ANY_VERSION);
        }
        return true;
    }

    /** What {@link #close} closes. */
    static List<String> paths(EnsembleConnection connection) {
        List<String> paths = new ArrayList<>(above(connection.path("")));
        paths.addAll(BUILT_IN);
        return paths;
    }

    private static boolean leftOpen(String why) {
        LOG.atWarn().addKeyValue("why", why).log("anyone who can reach this node's ZooKeeper port can create znodes");
        return false;
    }

    /** {@code /a/b} and {@code /a} for {@code /a/b/c}. */
    private static List<String> above(String namespace) {
        List<String> above = new ArrayList<>();
        for (int slash = namespace.lastIndexOf('/'); slash > 0; slash = namespace.lastIndexOf('/', slash - 1)) {
            above.add(namespace.substring(0, slash));
        }
        return above;
    }
}
