package dev.parley.coordination.zookeeper.connection;

import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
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

    /** What each new server has, open for everybody. The root is the last to be closed, and tells that the others are. */
    private static final List<String> BUILT_IN = List.of("/zookeeper/quota", "/zookeeper", ROOT);

    private EnsembleAccess() {}

    /**
     * Gives those who know the cluster's secret alone access to the built-in nodes and to those above the cluster's own. When older releases
     * have let other clusters in, all stays open, because their nodes could not start again. May be called any number of times.
     *
     * @return whether it is done; if not, the log says why
     */
    public static boolean close(EnsembleConnection connection) {
        CuratorFramework curator = connection.curator();
        try {
            List<ACL> root = curator.getACL().forPath(ROOT);
            if (root.equals(connection.acl())) {
                return true;
            }
            // Earlier releases closed the root without admitting the derived password.
            boolean isClosed = connection.acl().containsAll(root);
            for (String parent : above(connection.path(""))) {
                if (!isClosed && curator.getChildren().forPath(parent).size() > 1) {
                    return leftOpen("other clusters use the ZooKeeper servers of this one");
                }
            }
            for (String path : paths(connection)) {
                curator.setACL().withACL(connection.acl()).forPath(path);
            }
            return true;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } catch (Exception failure) { // Curator does not say which, and the next start tries again
            return leftOpen(String.valueOf(failure));
        }
    }

    /** What {@link #close} closes. */
    static List<String> paths(EnsembleConnection connection) {
        List<String> paths = new ArrayList<>(above(connection.path("")));
        paths.addAll(BUILT_IN);
        return paths;
    }

    private static boolean leftOpen(String why) {
        LOG.atWarn()
                .addKeyValue("why", why)
                .log("whoever reaches the port of this node's ZooKeeper may create nodes there");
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
