package dev.parley.coordination.zookeeper.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Keeps zeros ahead of the end of a transaction log. To force a transaction that replaces them takes one write of the disk. ZooKeeper's own
 * padding is a hole in the file, so the file system would have to find blocks for each transaction, and force that as well.
 */
final class LogPadding {
    static final int STEP_BYTES = 256 << 10;

    /** To write more than this twice, first as zeros, costs more than it saves. */
    static final int COMMIT_BYTES_MAX = 32 << 10;

    private static final ByteBuffer ZEROS =
            ByteBuffer.allocateDirect(STEP_BYTES).asReadOnlyBuffer();

    private final Path log;
    private long usedBytes;
    private long fileBytes;

    LogPadding(Path log) {
        this.log = log;
    }

    /** Says that a commit has added so many bytes. Nobody else may write to the log meanwhile. */
    void committed(long bytes) throws IOException {
        usedBytes += bytes;
        if (bytes > COMMIT_BYTES_MAX || usedBytes + COMMIT_BYTES_MAX <= fileBytes) {
            return;
        }
        // It only ever appends, so a wrong count cannot cost a transaction.
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.APPEND)) {
            channel.write(ZEROS.duplicate());
            fileBytes = channel.size();
        }
    }
}
