package dev.parley.store.table.file;

import dev.parley.store.storage.DamagedTables;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One directory on disk, flat. Be pessimistic: what a file holds survives a crash only from {@link Output#sync} on,
 * and its name, its renaming and its deletion only from {@link #syncDirectory} on; without them any part of it may
 * have happened. Any thread. What fails throws {@link dev.parley.store.storage.StoreFailure}, naming the file.
 */
public interface Disk extends AutoCloseable {
    /** Makes an empty file, or empties the one of that name. */
    Output create(String file);

    void syncDirectory();

    /** Replaces {@code to} when it exists. */
    void rename(String from, String to);

    void delete(String file);

    /** The names of all files, in order. */
    List<String> list();

    /**
     * Fills {@code into}, as far as the file reaches, with its content from {@code offset} on.
     *
     * @return the bytes read; 0 at the end of the file
     */
    default int read(String file, long offset, ByteBuffer into) {
        try (Input input = open(file)) {
            int length = Math.clamp(input.sizeBytes() - offset, 0, into.remaining());
            input.readFully(offset, into.slice(into.position(), length));
            into.position(into.position() + length);
            return length;
        }
    }

    default byte[] readAll(String file) {
        try (Input input = open(file)) {
            return input.copy(0, Math.toIntExact(input.sizeBytes()));
        }
    }

    /** What can still be written, in bytes; a guess. */
    long freeBytes();

    /** From now on a full disk is a failure. Until then writes wait for space. */
    default void stopWaiting() {}

    /** The file stays readable until it is closed, even if it is renamed or deleted. */
    Input open(String file);

    /** @throws DamagedTables if the file has another size */
    default Input open(String file, long sizeBytes) {
        Input input = open(file);
        if (input.sizeBytes() != sizeBytes) {
            input.close();
            throw new DamagedTables(file + ": size is " + input.sizeBytes() + ", expected " + sizeBytes);
        }
        return input;
    }

    /** The cache for the blocks of this directory's tables. */
    BlockCache cache();

    /** Nothing but open files can be used any more; what is not done yet never will be. May be called twice. */
    @Override
    void close();

    boolean isClosed();

    /** A file being read. Its bytes are not verified, and a faulty disk may return different ones each time. */
    interface Input extends ByteSource, AutoCloseable {
        String name();

        /** The size at the time of opening. */
        long sizeBytes();

        /** @throws DamagedTables if the disk reports an error, or the file ends before the buffer is full */
        void readFully(long offset, ByteBuffer into);

        @Override
        default byte[] copy(long offset, int length) {
            byte[] content = new byte[length];
            readFully(offset, ByteBuffer.wrap(content));
            return content;
        }

        @Override
        void close();
    }

    /** A file being written. */
    interface Output extends AutoCloseable {
        void write(long offset, ByteBuffer content);

        /** Returns when everything written would survive a loss of power. */
        void sync();

        @Override
        void close();
    }
}
