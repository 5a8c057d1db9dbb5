package dev.parley.store.table.file;

import java.nio.ByteBuffer;

/** Random access to the bytes of a file. The caller gets its own copy, which neither the disk nor the cache can change afterwards. */
@FunctionalInterface
public interface ByteSource {
    /** @throws dev.parley.store.storage.DamagedTables if the bytes cannot be read, or fail a check that this source makes */
    byte[] copy(long offset, int length);

    default ByteBuffer buffer(long offset, int length) {
        return ByteBuffer.wrap(copy(offset, length));
    }
}
