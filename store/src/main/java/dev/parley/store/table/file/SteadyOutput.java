package dev.parley.store.table.file;

import java.nio.ByteBuffer;

/**
 * Syncs a file at short intervals while it is written. The log usually shares the disk, and its syncs queue behind those of other files. A
 * single sync at the end of a large table would hold up every write for hundreds of milliseconds.
 */
final class SteadyOutput implements Disk.Output {
    static final int UNSYNCED_BYTES_MAX = 2 << 20;

    private final Disk.Output file;
    private long unsyncedBytes;

    SteadyOutput(Disk.Output file) {
        this.file = file;
    }

    @Override
    public void write(long offset, ByteBuffer content) {
        unsyncedBytes += content.remaining();
        file.write(offset, content);
        if (unsyncedBytes >= UNSYNCED_BYTES_MAX) {
            sync();
        }
    }

    @Override
    public void sync() {
        file.sync();
        unsyncedBytes = 0;
    }

    @Override
    public void close() {
        file.close();
    }
}
