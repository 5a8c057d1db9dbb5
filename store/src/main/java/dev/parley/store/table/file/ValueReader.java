package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.storage.DamagedTables;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Reads the values of one table, whether they are in a page or in the value file. That file has no checksums of its own, so its blocks are
 * cached as they were read, and a value is verified against the checksum in its pointer on every use. Thread-safe.
 */
final class ValueReader implements AutoCloseable {
    /** A larger value is read faster in one call, and would evict many blocks of keys. */
    private static final int CACHED_BYTES_MAX = 2 * BlockCache.BLOCK_BYTES;

    private final TableInfo info;
    private final Optional<Disk.Input> file;
    private final BlockCache.CachedFile cached;

    ValueReader(Disk disk, TableInfo info) {
        this.info = info;
        this.file = info.hasValues() ? Optional.of(disk.open(info.valuesFile(), info.valuesBytes())) : Optional.empty();
        this.cached = disk.cache().open(info.valuesBytes(), (offset, into) -> file().readFully(offset, into));
    }

    byte[] content(StoredValue stored) {
        return stored.kind() == StoredValue.SPILLED ? spilled(stored, sourceOf(stored)) : stored.inlineContent();
    }

    byte[] uncachedContent(StoredValue stored) {
        return stored.kind() == StoredValue.SPILLED ? spilled(stored, file()) : stored.inlineContent();
    }

    Version version(long revision, StoredValue stored) {
        if (stored.kind() != StoredValue.SPILLED) {
            return VersionCodec.decode(revision, stored.inlineReader());
        }
        // Reading the head separately saves a second copy of a large value.
        ByteSource source = sourceOf(stored);
        byte[] head = source.copy(stored.spilledOffset(), VersionCodec.HEAD_BYTES);
        byte[] rest = source.copy(stored.spilledOffset() + head.length, stored.spilledLength() - head.length);
        verify(stored, head, rest);
        return VersionCodec.decode(revision, Bytes.wrap(head), Bytes.wrap(rest));
    }

    private byte[] spilled(StoredValue pointer, ByteSource source) {
        byte[] content = source.copy(pointer.spilledOffset(), pointer.spilledLength());
        verify(pointer, content);
        return content;
    }

    private ByteSource sourceOf(StoredValue pointer) {
        return pointer.spilledLength() <= CACHED_BYTES_MAX ? cached : file();
    }

    private Disk.Input file() {
        return file.orElseThrow(() -> new DamagedTables(info.file() + " has no value file"));
    }

    private void verify(StoredValue pointer, byte[]... parts) {
        var crc = new CRC32C();
        for (byte[] part : parts) {
            crc.update(part);
        }
        if ((int) crc.getValue() != pointer.spilledCrc()) {
            throw new DamagedTables(
                    info.valuesFile() + ": the value at offset " + pointer.spilledOffset() + " is damaged");
        }
    }

    @Override
    public void close() {
        cached.close();
        file.ifPresent(Disk.Input::close);
    }
}
