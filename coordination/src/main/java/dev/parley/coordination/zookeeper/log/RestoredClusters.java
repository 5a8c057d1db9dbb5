package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;

/** Finds the clusters in a shared ensemble that were restored from a backup of this node's cluster. */
public final class RestoredClusters {

    private RestoredClusters() {}

    /**
     * Returns the ids that a restore has derived from this connection's cluster id, of clusters that have a log and the same secret.
     *
     * @return empty if ZooKeeper did not answer
     */
    public static Optional<List<String>> beside(EnsembleConnection connection) {
        ZKPaths.PathAndNode own = ZKPaths.getPathAndNode(connection.path(""));
        Pattern derived = Pattern.compile(Pattern.quote(own.getNode()) + "(-[0-9a-f]{8})+");
        try {
            List<String> restored = new ArrayList<>();
            for (String cluster : readableChildren(connection, own.getPath())) {
                if (derived.matcher(cluster).matches()
                        && !readableChildren(connection, ZKPaths.makePath(own.getPath(), cluster, "log"))
                                .isEmpty()) {
                    restored.add(cluster);
                }
            }
            return Optional.of(restored.stream().sorted().toList());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (Exception unavailable) { // Curator does not say which
            return Optional.empty();
        }
    }

    private static List<String> readableChildren(EnsembleConnection connection, String path) throws Exception {
        try {
            return connection.curator().getChildren().forPath(path);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException notOurs) {
            return List.of();
        }
    }
}
