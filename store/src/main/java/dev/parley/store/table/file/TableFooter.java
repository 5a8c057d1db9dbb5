package dev.parley.store.table.file;

import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.UnknownFormat;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The end of a table file, which says what is before it.
 *
 * <pre>
 *   pages      64 KiB each, a MapDB SortedTableMap
 *   filter     8 bytes a word, see BloomFilter
 *   checksums  CRC32C of each page, 4 bytes each
 *   footer     magic 8, pages 4, filter words 4, CRC32C of filter and checksums 4, of the pages' first keys 4,
 *              size of the value file 8, entries 8, subjects 8, lowest and highest revision 8 each, CRC32C of these 4
 * </pre>
 */
public record TableFooter(
        int pages,
        int filterWords,
        int indexCrc,
        int firstKeysCrc,
        long valuesBytes,
        long entries,
        long subjects,
        long revisionMin,
        long revisionMax) {
    static final int BYTES = 68;

    /** "PARLEYT" and the version of this layout. */
    private static final long MAGIC = 0x5041524C45595401L;

    long filterOffset() {
        return (long) pages << PageVolume.PAGE_SHIFT;
    }

    long checksumsOffset() {
        return filterOffset() + (long) filterWords * Long.BYTES;
    }

    long offset() {
        return checksumsOffset() + (long) pages * Integer.BYTES;
    }

    ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.putLong(MAGIC)
                .putInt(pages)
                .putInt(filterWords)
                .putInt(indexCrc)
                .putInt(firstKeysCrc)
                .putLong(valuesBytes)
                .putLong(entries)
                .putLong(subjects)
                .putLong(revisionMin)
                .putLong(revisionMax);
        return out.putInt(crc(out.array())).flip();
    }

    /** Of a table file. @throws DamagedTables when it does not verify */
    public static TableFooter of(Disk.Input file) {
        if (file.sizeBytes() < BYTES) {
            throw new DamagedTables(file.name() + " is too short to be a table: " + file.sizeBytes() + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(file.copy(file.sizeBytes() - BYTES, BYTES));
        if (in.getInt(BYTES - Integer.BYTES) != crc(in.array())) {
            throw new DamagedTables(file.name() + ": the footer is damaged");
        }
        if (in.getLong() != MAGIC) {
            throw new UnknownFormat(file.name() + " has a format that this version of Parley cannot read");
        }
        TableFooter footer = new TableFooter(
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getInt(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong());
        if (footer.pages < 0 || footer.filterWords < 0) {
            throw new DamagedTables(file.name() + ": the footer has invalid sizes: " + footer.pages + " pages and "
                    + footer.filterWords + " Bloom filter words");
        }
        if (footer.offset() + BYTES != file.sizeBytes()) {
            throw new DamagedTables(
                    file.name() + " is " + file.sizeBytes() + " bytes long, expected " + (footer.offset() + BYTES));
        }
        return footer;
    }

    private static int crc(byte[] encoded) {
        CRC32C crc = new CRC32C();
        crc.update(encoded, 0, BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
