package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Finds the other clusters that share this cluster's parent znode and its secret. */
public final class SiblingClusters {
    private static final String RESTORED_MARKER = "/restored";

    /**
     * @param path of the cluster's znodes
     * @param foundedAtMillis when its current log was founded, by ZooKeeper's clock
     * @param isRestored whether it has been {@linkplain #markRestored marked} as the replacement of a lost cluster
     */
    public record Sibling(String id, String path, long foundedAtMillis, boolean isRestored) {
        /** Whether the id is one that {@code parley restore} makes up for a backup of {@code original}. */
        public boolean isNamedAfter(String original) {
            return id.matches(Pattern.quote(original) + "(-[0-9a-f]{8})+");
        }
    }

    private SiblingClusters() {}

    /** Returns the siblings that have a log, ordered by id; empty if ZooKeeper did not answer. */
    public static Optional<List<Sibling>> of(EnsembleConnection connection) {
        ZKPaths.PathAndNode own = ZKPaths.getPathAndNode(connection.path(""));
        try {
            ZooKeeper zooKeeper = connection.handle();
            List<Sibling> siblings = new ArrayList<>();
            for (String id : zooKeeper.getChildren(own.getPath(), false)) {
                if (!id.equals(own.getNode())) {
                    read(zooKeeper, id, ZKPaths.makePath(own.getPath(), id)).ifPresent(siblings::add);
                }
            }
            siblings.sort(Comparator.comparing(Sibling::id));
            return Optional.of(siblings);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException noneVisible) {
            return Optional.of(List.of());
        } catch (KeeperException unavailable) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<Sibling> read(ZooKeeper zooKeeper, String id, String path)
            throws KeeperException, InterruptedException {
        try {
            // Only the founding of a log changes the data of this znode.
            Stat logs = new Stat();
            if (zooKeeper.getChildren(path + "/log", false, logs).isEmpty()) {
                return Optional.empty();
            }
            boolean isRestored = zooKeeper.exists(path + RESTORED_MARKER, false) != null;
            return Optional.of(new Sibling(id, path, logs.getMtime(), isRestored));
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException notOurs) {
            return Optional.empty();
        }
    }

    /** Marks this connection's cluster, which must have a log. Returns false if ZooKeeper did not confirm that. */
    public static boolean markRestored(EnsembleConnection connection) {
        try {
            connection
                    .handle()
                    .create(connection.path(RESTORED_MARKER), new byte[0], connection.acl(), CreateMode.PERSISTENT);
            return true;
        } catch (KeeperException failure) {
            return failure.code() == KeeperException.Code.NODEEXISTS;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
