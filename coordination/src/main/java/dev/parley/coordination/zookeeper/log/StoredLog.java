package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.server.StoredTree;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.log.LogIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;

/** One log, as far as the directory of a stopped server holds it. */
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
        // In an external ensemble, a cluster's znode may lie at any depth.
        Queue<String> candidates = new ArrayDeque<>(childrenOf(tree, ""));
        while (!candidates.isEmpty()) {
            String cluster = candidates.remove();
            var paths = new LogPaths(cluster + "/log", log);
            if (tree.get(paths.root()).isPresent()) {
                return Optional.of(new StoredLog(tree, paths));
            }
            candidates.addAll(childrenOf(tree, cluster));
        }
        return Optional.empty();
    }

    private static List<String> childrenOf(StoredTree tree, String path) {
        return tree.children(path.isEmpty() ? "/" : path).stream()
                .map(child -> path + "/" + child)
                .toList();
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
