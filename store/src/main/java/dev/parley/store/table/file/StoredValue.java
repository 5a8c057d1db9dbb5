package dev.parley.store.table.file;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.VersionCodec;
import java.nio.ByteBuffer;

/**
 * A stored value, in bytes that were read from a table's page.
 *
 * <pre>
 *   00 content                            the content itself
 *   01 offset 8, length 4, CRC32C 4       the content is in the table's value file
 *   02                                    a cell was removed
 * </pre>
 */
public record StoredValue(ByteBuffer page, int position, int length) {
    public static final byte INLINE = 0;
    public static final byte SPILLED = 1;
    public static final byte REMOVED = 2;

    static final int POINTER_BYTES = Long.BYTES + Integer.BYTES + Integer.BYTES;

    public byte kind() {
        return page.get(position);
    }

    /** Of a version. Tombstones are small, so they are never in a value file. */
    public boolean isTombstone() {
        return kind() == INLINE && VersionCodec.isTombstone(page.get(position + 1));
    }

    public byte[] inlineContent() {
        byte[] content = new byte[length - 1];
        page.get(position + 1, content);
        return content;
    }

    /** Reads the content where it lies, which saves a list one copy of each value. */
    BinaryReader inlineReader() {
        int start = page.arrayOffset() + position;
        return new BinaryReader(Bytes.wrap(page.array()), start + 1, start + length);
    }

    long spilledOffset() {
        return page.getLong(position + 1);
    }

    public int spilledLength() {
        return page.getInt(position + 1 + Long.BYTES);
    }

    int spilledCrc() {
        return page.getInt(position + 1 + Long.BYTES + Integer.BYTES);
    }
}
