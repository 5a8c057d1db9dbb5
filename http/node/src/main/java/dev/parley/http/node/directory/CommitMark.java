package dev.parley.http.node.directory;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the newest log entry that this node has seen committed. ZooKeeper's files do not distinguish committed transactions from
 * proposals that a later leader may rightly discard. The mark is not forced to disk: it survives a kill, and after a power cut it may name
 * an earlier entry, but never a later one.
 *
 * <p>Entries arrive on ZooKeeper's commit thread, which the whole ensemble waits for if this server leads. The mark therefore has its own
 * thread, which writes only the newest entry.
 */
public final class CommitMark implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CommitMark.class);
    private static final String FILE = "identity/committed";
    private static final int BYTES = 32;

    record Committed(UUID log, long index, long stamp) {

        /** A follower can see a commit before its own disk has the entry. Earlier entries of the same leader are committed too. */
        boolean covers(StoredEntry entry) {
            return entry.stamp() <= stamp && StoredEntry.epochOf(entry.stamp()) == StoredEntry.epochOf(stamp);
        }
    }

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final FileChannel channel;
    private final DiskCalls calls;
    private final UUID log;
    private final AtomicReference<@Nullable Committed> unwritten = new AtomicReference<>();
    private final Thread writer =
            Thread.ofPlatform().daemon().name("commit-mark").unstarted(this::writeUntilClosed);
    private volatile boolean closed;
    private boolean warned; // used by the writer only

    private CommitMark(FileChannel channel, DiskCalls calls, UUID log) {
        this.channel = channel;
        this.calls = calls;
        this.log = log;
    }

    public static CommitMark open(NodeDirectory directory, UUID log) {
        Path file = directory.path().resolve(FILE);
        try {
            if (!Files.exists(file)) {
                PrivateFiles.create(file);
            }
            var mark = new CommitMark(FileChannel.open(file, StandardOpenOption.WRITE), DiskMonitor.callsAt(file), log);
            mark.writer.start();
            return mark;
        } catch (IOException failure) {
            throw NodeDirectory.unusable(directory.path(), failure);
        }
    }

    /** Returns at once. */
    public void advanceTo(StoredEntry entry) {
        unwritten.set(new Committed(log, entry.index().value(), entry.stamp()));
        LockSupport.unpark(writer);
    }

    private void writeUntilClosed() {
        while (!closed || unwritten.get() != null) {
            Committed newest = unwritten.getAndSet(null);
            if (newest == null) {
                LockSupport.park(this);
            } else {
                write(newest);
            }
        }
    }

    /** A failure leaves an earlier mark, which is still true, so the node continues. */
    private void write(Committed newest) {
        Bytes mark = new BinaryWriter(BYTES)
                .uuid(newest.log())
                .i64(newest.index())
                .i64(newest.stamp())
                .toBytes();
        try {
            calls.write(() -> channel.write(ByteBuffer.wrap(mark.unsafeArray()), 0));
        } catch (IOException failure) {
            if (!warned) {
                warned = true;
                LOG.atWarn().setCause(failure).log("the newest committed entry could not be recorded in " + FILE);
            }
        }
    }

    static Optional<Committed> read(NodeDirectory directory) throws IOException {
        Path file = directory.path().resolve(FILE);
        if (!Files.exists(file) || Files.size(file) != BYTES) {
            return Optional.empty();
        }
        var in = new BinaryReader(Bytes.wrap(Files.readAllBytes(file)));
        return Optional.of(new Committed(in.uuid(), in.i64(), in.i64()));
    }

    @Override
    public void close() throws IOException {
        closed = true;
        LockSupport.unpark(writer);
        try {
            // Closing the file would wait for a write that hangs.
            if (writer.join(CLOSE_TIMEOUT)) {
                channel.close();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
