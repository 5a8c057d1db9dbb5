package dev.parley.coordination.zookeeper.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the znodes that one of a node's other secrets protects to its first secret. Each node with several secrets does so when it starts.
 * When the last node starts with the new secret first, nobody creates znodes with the old one any more, so none is left afterwards, and
 * the old secret can be dropped.
 */
public final class SecretExchange {
    private static final Logger LOG = LoggerFactory.getLogger(SecretExchange.class);
    private static final int ANY_VERSION = -1;

    /** The log has a znode for each entry. To wait for each one would take minutes, and to ask for all at once the server's memory. */
    private static final int ZNODES_AT_ONCE = 500;

    private final ZooKeeper zooKeeper;
    private final List<ACL> acl;
    private final List<Id> others;

    private SecretExchange(ZooKeeper zooKeeper, List<ACL> acl, List<Id> others) {
        this.zooKeeper = zooKeeper;
        this.acl = acl;
        this.others = others;
    }

    /**
     * Asks nothing when there is one secret. May be called any number of times, also by several nodes at once.
     *
     * @param ownsEnsemble whether the nodes run the servers themselves, and so have closed more, see {@link EnsembleAccess}
     * @return whether it is done; if not, the log says why
     */
    public static boolean handOver(EnsembleConnection connection, boolean ownsEnsemble) {
        List<Id> others = connection.idsOfOtherSecrets();
        return others.isEmpty() || replace(connection, others, connection.acl(), ownsEnsemble);
    }

    /** Gives {@code acl} to each znode whose ACL names one of {@code others}. */
    static boolean replace(EnsembleConnection connection, List<Id> others, List<ACL> acl, boolean ownsEnsemble) {
        try {
            var exchange = new SecretExchange(connection.handle(), acl, others);
            exchange.handOverTrees(List.of(connection.path("")));
            if (ownsEnsemble) {
                exchange.handOver(EnsembleAccess.paths(connection));
            }
            return true;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | KeeperException failure) {
            LOG.atWarn()
                    .addKeyValue("why", String.valueOf(failure))
                    .log("could not switch all znodes to the first secret in cluster.secret-file yet");
            return false;
        }
    }

    private void handOverTrees(List<String> roots) throws InterruptedException, ExecutionException, KeeperException {
        for (int from = 0; from < roots.size(); from += ZNODES_AT_ONCE) {
            for (String parent : handOver(roots.subList(from, Math.min(from + ZNODES_AT_ONCE, roots.size())))) {
                handOverTrees(children(parent));
            }
        }
    }

    private List<String> children(String parent) throws InterruptedException, KeeperException {
        try {
            return zooKeeper.getChildren(parent, false).stream()
                    .map(name -> parent + "/" + name)
                    .toList();
        } catch (KeeperException.NoNodeException trimmed) {
            return List.of();
        }
    }

    /** @return those that have children */
    private List<String> handOver(List<String> paths) throws InterruptedException, ExecutionException {
        List<CompletableFuture<Boolean>> haveChildren =
                paths.stream().map(this::begin).toList();
        List<String> parents = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            if (haveChildren.get(i).get()) {
                parents.add(paths.get(i));
            }
        }
        return parents;
    }

    /** @return whether the znode has children, once it is handed over */
    private CompletableFuture<Boolean> begin(String path) {
        var done = new CompletableFuture<Boolean>();
        zooKeeper.getACL(
                path,
                null,
                (code, asked, context, found, stat) -> {
                    boolean isThere = code == Code.OK.intValue();
                    boolean hasChildren = isThere && stat.getNumChildren() > 0;
                    if (isThere && found.stream().map(ACL::getId).anyMatch(others::contains)) {
                        zooKeeper.setACL(
                                path,
                                acl,
                                ANY_VERSION,
                                (set, same, none, after) -> end(done, path, set, hasChildren),
                                null);
                    } else {
                        end(done, path, code, hasChildren);
                    }
                },
                null);
        return done;
    }

    /** The log is trimmed meanwhile. What none of this node's secrets opens is not lost by dropping one of them. */
    private static void end(CompletableFuture<Boolean> done, String path, int result, boolean hasChildren) {
        Code code = Code.get(result);
        if (code == Code.OK || code == Code.NONODE || code == Code.NOAUTH) {
            done.complete(hasChildren);
        } else {
            done.completeExceptionally(KeeperException.create(code, path));
        }
    }
}
