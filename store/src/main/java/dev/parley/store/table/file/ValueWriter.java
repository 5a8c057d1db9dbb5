package dev.parley.store.table.file;

import dev.parley.store.merkle.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Writes a table's value file: large contents, one behind the other. Without any there is no file. */
final class ValueWriter implements AutoCloseable {
    /** A system call for each value of a few kilobytes would cost more than the copy into this buffer. */
    private static final int BUFFER_BYTES = 128 << 10;

    private final Disk disk;
    private final String file;
    private final MessageDigest digest = Sha256.begin();
    private Disk.@Nullable Output out;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long sizeBytes;

    ValueWriter(Disk disk, String file) {
        this.disk = disk;
        this.file = file;
    }

    long sizeBytes() {
        return sizeBytes;
    }

    boolean hasFile() {
        return out != null;
    }

    /** @return what points to this part of {@code source}, see {@link StoredValue} */
    ByteBuffer append(byte[] source, int from, int length) {
        Disk.Output open = out;
        if (open == null) {
            open = disk.create(file);
            out = open;
            buffer = ByteBuffer.allocate(BUFFER_BYTES);
        }
        CRC32C crc = new CRC32C();
        crc.update(source, from, length);
        digest.update(source, from, length);
        if (length > buffer.remaining()) {
            flush(open);
        }
        if (length > buffer.remaining()) {
            open.write(sizeBytes, ByteBuffer.wrap(source, from, length));
        } else {
            buffer.put(source, from, length);
        }
        ByteBuffer pointer = ByteBuffer.allocate(StoredValue.POINTER_BYTES)
                .putLong(sizeBytes)
                .putInt(length)
                .putInt((int) crc.getValue());
        sizeBytes += length;
        return pointer;
    }

    private void flush(Disk.Output open) {
        if (buffer.flip().hasRemaining()) {
            open.write(sizeBytes - buffer.remaining(), buffer);
        }
        buffer.clear();
    }

    /** Makes it durable. @return its SHA-256 */
    String finish() {
        if (out != null) {
            flush(out);
            out.sync();
        }
        return Sha256.hex(digest);
    }

    @Override
    public void close() {
        if (out != null) {
            out.close();
        }
    }
}
