package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.server.StoredTree;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/** One log, as far as the directory of a stopped embedded server holds it. */
public final class StoredLog {

    private final StoredTree tree;
    private final LogPaths paths;
    private final SegmentTable segments = new SegmentTable();
    private long lastIndex;

    private StoredLog(StoredTree tree, LogPaths paths) {
        this.tree = tree;
        this.paths = paths;
        for (String child : tree.children(paths.root())) {
            LogPaths.segmentOf(child).ifPresent(this::learn);
        }
    }

    /**
     * Returns empty if the directory has nothing of this log.
     *
     * @throws IOException if the directory is damaged
     */
    public static Optional<StoredLog> in(Path dataDir, UUID log) throws IOException {
        StoredTree tree = StoredTree.load(dataDir);
        // In an embedded ensemble, a cluster's znode is two levels below the root.
        return tree.children("/").stream()
                .flatMap(top -> tree.children("/" + top).stream().map(cluster -> "/" + top + "/" + cluster))
                .map(cluster -> new LogPaths(cluster + "/log", log))
                .filter(paths -> tree.get(paths.root()).isPresent())
                .findFirst()
                .map(paths -> new StoredLog(tree, paths));
    }

    private void learn(long segment) {
        StoredTree.Znode znode = tree.get(paths.segment(segment)).orElseThrow();
        SegmentRecord.decode(znode.data()).ifPresent(record -> {
            segments.learn(segment, record.base());
            lastIndex = Math.max(lastIndex, record.base() + SegmentRecord.creates(znode.stat()) - 1);
        });
    }

    /** The index of the newest entry. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Empty if the entry was trimmed, or never reached this server. */
    public Optional<StoredEntry> entry(long index) {
        return segments.locate(index)
                .flatMap(place -> tree.get(paths.entry(place.segment(), place.sequence(index))))
                .map(znode -> new StoredEntry(new LogIndex(index), znode.stat().getCzxid(), Bytes.wrap(znode.data())));
    }
}
