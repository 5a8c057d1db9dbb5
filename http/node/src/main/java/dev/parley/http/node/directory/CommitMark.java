package dev.parley.http.node.directory;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogEvent.StoredEntry;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the newest log entry that this node has seen committed. ZooKeeper's files do not distinguish committed transactions from
 * proposals that a later leader may rightly discard. The mark is not forced to disk: it survives a kill, and after a power cut it may name
 * an earlier entry, but never a later one.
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

    private final FileChannel channel;
    private final UUID log;
    private volatile boolean warned;

    private CommitMark(FileChannel channel, UUID log) {
        this.channel = channel;
        this.log = log;
    }

    public static CommitMark open(NodeDirectory directory, UUID log) {
        Path file = directory.path().resolve(FILE);
        try {
            if (!Files.exists(file)) {
                PrivateFiles.create(file);
            }
            return new CommitMark(FileChannel.open(file, StandardOpenOption.WRITE), log);
        } catch (IOException failure) {
            throw NodeDirectory.unusable(directory.path(), failure);
        }
    }

    /** A failure leaves an earlier mark, which is still true, so the node continues. */
    public void advanceTo(StoredEntry entry) {
        Bytes mark = new BinaryWriter(BYTES)
                .uuid(log)
                .i64(entry.index().value())
                .i64(entry.stamp())
                .toBytes();
        try {
            channel.write(ByteBuffer.wrap(mark.unsafeArray()), 0);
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
        channel.close();
    }
}
