package dev.parley.coordination.zookeeper.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** The znodes in the directory of a stopped server. They include transactions that the server stored but never saw committed. */
public final class StoredTree {

    private final DataTree tree;

    private StoredTree(DataTree tree) {
        this.tree = tree;
    }

    /** @param data not to be changed */
    public record Znode(byte[] data, Stat stat) {}

    /**
     * Loads the directory into memory. Like the start of a server, this first repairs what a crash explains.
     *
     * @throws IOException if the data is damaged
     */
    public static StoredTree load(Path dataDir) throws IOException {
        JvmSettings.apply();
        var directory = new ZooKeeperDirectory(dataDir);
        Optional<LogScanResult.Damaged> damage = directory.inspect();
        if (damage.isPresent()) {
            throw new IOException(EmbeddedZooKeeper.describe(damage.get()));
        }
        var tree = new DataTree();
        if (!directory.holdsNoTransaction()) {
            var storage = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
            try {
                storage.restore(tree, new ConcurrentHashMap<>(), (header, transaction, digest) -> {});
            } finally {
                storage.close();
            }
        }
        return new StoredTree(tree);
    }

    public Optional<Znode> get(String path) {
        try {
            var stat = new Stat();
            byte[] data = tree.getData(path, stat, null);
            return Optional.of(new Znode(data == null ? new byte[0] : data, stat));
        } catch (NoNodeException absent) {
            return Optional.empty();
        }
    }

    /** Empty if there is no such znode. */
    public List<String> children(String path) {
        try {
            return tree.getChildren(path, null, null);
        } catch (NoNodeException absent) {
            return List.of();
        }
    }
}
