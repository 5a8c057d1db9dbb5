package dev.parley.coordination.zookeeper.server;

import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.DurableDirectories;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ZooKeeper's transaction logs and snapshots, forced to disk before anything relies on them. ZooKeeper by itself forces only the
 * content of its logs: not their names, and no snapshot, although it deletes older logs because of one.
 */
class DurableSnapLog extends FileTxnSnapLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DurableSnapLog.class);

    /** ZooKeeper does not take a file of this name for a snapshot. */
    private static final String UNFINISHED = "unfinished-";

    private static final long NOTHING = -1;

    /** Several batches of the largest transactions. */
    static final long SPACE_BYTES_MIN = 16 << 20;

    private final Path directory;
    private final LocalDisk disk;
    private final DiskCalls calls;
    private final Consumer<IOException> onFailure;
    private final FileSnap snapshots;
    private final ForcedMark mark;

    /** The last transaction that is on disk, as far as it was written here. */
    private long committed = NOTHING;

    private long appended = NOTHING;

    /** Whether a log file was made whose name has not been forced yet. */
    private boolean newLogFile;

    /** Of the log that is being written; empty when the next transaction begins another one. */
    private Optional<LogPadding> padding = Optional.empty();

    /** Of the logs since the last snapshot, as of the last commit. */
    private long committedBytes;

    /** Whether a log could not be written. What its file holds since then is unknown, so nothing may follow it. */
    private boolean failed;

    private boolean closed;

    /**
     * @param root holds ZooKeeper's {@code version-2}, which is made when it is missing
     * @param onFailure told of every write that failed, before ZooKeeper learns of it
     */
    DurableSnapLog(Path root, LocalDisk disk, Consumer<IOException> onFailure) throws IOException {
        super(root.toFile(), root.toFile());
        this.directory = getSnapDir().toPath();
        this.disk = disk;
        this.calls = DiskMonitor.callsAt(directory);
        this.onFailure = onFailure;
        this.snapshots = new FileSnap(getSnapDir());
        disk.forceDirectory(root);
        this.mark = ForcedMark.open(directory, disk);
    }

    /** Makes the names of the files durable that ZooKeeper writes beside its logs and snapshots. */
    void forceNames() throws IOException {
        disk.forceDirectory(directory);
    }

    @Override
    public synchronized boolean append(Request request) throws IOException {
        requireUsable();
        try {
            calls.write(this::requireSpace);
            if (!calls.call(() -> super.append(request))) {
                return false;
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
        long zxid = request.getHdr().getZxid();
        if (committed == NOTHING) {
            committed = zxid - 1;
        }
        appended = zxid;
        if (padding.isEmpty()) {
            newLogFile = true;
            padding = Optional.of(new LogPadding(directory.resolve(Util.makeLogName(zxid))));
        }
        return true;
    }

    @Override
    public synchronized void rollLog() throws IOException {
        padding = Optional.empty();
        calls.write(super::rollLog);
    }

    /** ZooKeeper asks after each append whether a snapshot is due. Without its own padding it knows the size only after a commit. */
    @Override
    public synchronized long getTotalLogSize() {
        return committedBytes;
    }

    @Override
    public synchronized void setTotalLogSize(long size) {
        committedBytes = size;
        super.setTotalLogSize(size);
    }

    /** Returns when what was appended would survive a loss of power. */
    @Override
    public synchronized void commit() throws IOException {
        requireUsable();
        try {
            calls.sync(super::commit);
            if (newLogFile) {
                disk.forceDirectory(directory);
                newLogFile = false;
            }
            committed = appended;
            if (committed != NOTHING) {
                calls.write(() -> mark.write(committed));
            }
            long before = committedBytes;
            committedBytes = super.getTotalLogSize();
            if (padding.isPresent()) {
                calls.write(() -> padding.orElseThrow().committed(committedBytes - before));
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    private void requireUsable() throws IOException {
        if (failed) {
            throw new IOException("an earlier write to the transaction log in " + directory + " failed");
        }
    }

    private IOException failed(IOException failure) {
        failed = true;
        onFailure.accept(failure);
        return failure;
    }

    /** A write that is refused half-way leaves a torn log, so the server stops before. */
    private void requireSpace() throws IOException {
        long free = disk.freeBytes(directory);
        if (free < SPACE_BYTES_MIN) {
            throw new IOException("No space left on device for the transaction log: " + free + " bytes are free in "
                    + directory + ", " + SPACE_BYTES_MIN + " are needed");
        }
    }

    /** The snapshot gets its name when it is whole and on disk, whatever {@code forced} says. */
    @Override
    public File save(DataTree tree, ConcurrentHashMap<Long, Integer> sessions, boolean forced) throws IOException {
        synchronized (snapshots) {
            Path snapshot = directory.resolve(Util.makeSnapshotName(tree.lastProcessedZxid));
            Path unfinished = directory.resolve(UNFINISHED + snapshot.getFileName());
            try {
                requireSpace();
                snapshots.serialize(tree, sessions, unfinished.toFile(), false);
                disk.force(unfinished);
                DurableDirectories.renameWithoutSync(unfinished, snapshot);
                disk.forceDirectory(directory);
                SnapshotPurger.purge(directory);
                return snapshot.toFile();
            } catch (IOException failure) {
                onFailure.accept(failure);
                throw failure;
            } finally {
                Files.deleteIfExists(unfinished);
            }
        }
    }

    /**
     * Takes back what the ensemble did not agree on. ZooKeeper's own way does not force it, so that a loss of power can bring it back,
     * and keeps the snapshots that hold it.
     */
    @Override
    public synchronized boolean truncateLog(long zxid) {
        try {
            rollLog(); // the next append begins another file
            List<Path> older = SnapshotScan.snapshotsIn(directory).stream()
                    .filter(snapshot -> SnapshotScan.zxidOf(snapshot) <= zxid)
                    .toList();
            for (Path snapshot : SnapshotScan.snapshotsIn(directory)) {
                if (!older.isEmpty() && !older.contains(snapshot)) {
                    Files.delete(snapshot);
                }
            }
            calls.write(() -> cutLogsAfter(zxid));
            committed = NOTHING;
            appended = NOTHING;
            return true;
        } catch (IOException failure) {
            LOG.atError()
                    .addKeyValue("directory", directory)
                    .setCause(failure)
                    .log("could not truncate ZooKeeper's transaction log");
            failed(failure);
            return false;
        }
    }

    /** The newest log goes first, so that a loss of power in between leaves no gap. */
    private void cutLogsAfter(long zxid) throws IOException {
        mark.writeForced(zxid);
        for (Path log : TransactionLogScan.logsIn(directory).reversed()) {
            if (TransactionLogScan.firstZxid(log) > zxid) {
                Files.delete(log);
                disk.forceDirectory(directory);
            } else {
                try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                    channel.truncate(TransactionLogScan.endOf(log, zxid));
                }
                disk.force(log);
                return;
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            super.close();
        } finally {
            snapshots.close();
            if (failed && committed != NOTHING) {
                // Closing wrote once more what had been written in part. None of it was acknowledged.
                cutLogsAfter(committed);
            }
            mark.close();
        }
    }

    /** Deletes what a crash has left of snapshots that were being written, here or by ZooKeeper itself. */
    static void deleteUnfinished(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "{" + UNFINISHED + "*,snapshot.*.tmp}")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }
}
