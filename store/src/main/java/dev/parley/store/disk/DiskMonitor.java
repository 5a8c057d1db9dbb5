package dev.parley.store.disk;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The file calls of one node, by kind of file. Thread-safe.
 *
 * <p>The node registers its directories, and code that writes a file finds its {@link DiskCalls} by the file's path. The same code can
 * therefore write the node's tables, the chat's tables and the files of an offline tool without knowing which it is writing.
 */
public final class DiskMonitor implements AutoCloseable {
    /** For the whole process, like the file system itself. A lock file ensures that only one node uses a directory. */
    private static final Map<Path, DiskCalls> BY_DIRECTORY = new ConcurrentHashMap<>();

    private final Map<FileKind, DiskCalls> byKind = new EnumMap<>(FileKind.class);
    private final RecentSyncs recentSyncs;

    /** @param directories the kind of the files in and below each directory */
    public DiskMonitor(Map<Path, FileKind> directories, LongSupplier nanos) {
        this.recentSyncs = new RecentSyncs(nanos);
        for (FileKind kind : FileKind.values()) {
            var calls = new DiskCalls(nanos);
            if (kind.isEssential()) {
                calls.onSync(recentSyncs::record);
            }
            byKind.put(kind, calls);
        }
        directories.forEach((directory, kind) -> BY_DIRECTORY.put(normalized(directory), callsOf(kind)));
    }

    /** Returns the calls to use for a file or a directory. */
    public static DiskCalls callsAt(Path path) {
        for (Path above = normalized(path); above != null; above = above.getParent()) {
            DiskCalls calls = BY_DIRECTORY.get(above);
            if (calls != null) {
                return calls;
            }
        }
        return DiskCalls.UNMONITORED;
    }

    private static Path normalized(Path path) {
        return path.toAbsolutePath().normalize();
    }

    public DiskCalls callsOf(FileKind kind) {
        return Objects.requireNonNull(byKind.get(kind));
    }

    /** The age of the oldest unfinished call of each kind. */
    public Map<FileKind, Duration> oldestUnfinished() {
        Map<FileKind, Duration> ages = new EnumMap<>(FileKind.class);
        byKind.forEach((kind, calls) -> ages.put(kind, calls.oldestUnfinished()));
        return ages;
    }

    /** The fsyncs of the essential files. */
    public RecentSyncs.Summary recentSyncs() {
        return recentSyncs.summary();
    }

    @Override
    public void close() {
        BY_DIRECTORY.values().removeAll(byKind.values());
    }
}
