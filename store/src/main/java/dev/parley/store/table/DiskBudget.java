package dev.parley.store.table;

import dev.parley.store.storage.StateStore.Room;
import dev.parley.store.table.file.PageVolume;

/**
 * Divides the space of a disk so that the disk can recover once it is full.
 *
 * <p>A table's space returns only after what stays of the table has been copied. Tables are therefore limited to a share of the disk, and
 * writes are refused while the copy of one table still fits. Half of the reserve is for the deletes and the compaction that come first.
 * The limit is a share, not a constant, because every table makes reads a little slower, and so their number must not grow with the disk.
 *
 * @param reserveBytes the least free space at which writes are accepted
 * @param tablesBytes the size of all tables
 * @param largestBytes the size of the largest table
 */
record DiskBudget(long freeBytes, long reserveBytes, long tablesBytes, long largestBytes) {
    /** A table may take this fraction of the space that is free or holds tables. */
    private static final int SHARE_DIVISOR = 12;

    /** Much smaller tables would consist mostly of their last, unfilled page. */
    private static final long TABLE_BYTES_MIN = 512 << 10;

    /** The Bloom filter of a part takes at most this fraction of the part. */
    private static final int FILTER_DIVISOR = 25;

    /** A larger table was written by an older version, or before something else took the disk's space. */
    long tableBytesMax() {
        long share = freeBytes / SHARE_DIVISOR + tablesBytes / SHARE_DIVISOR;
        return Math.max(TABLE_BYTES_MIN, Math.max(reserveBytes / 2, share));
    }

    /** The size of the parts of a split table. It stays below {@link #tableBytesMax}, which changes with the free space. */
    long partBytes() {
        return tableBytesMax() / 4 * 3;
    }

    /** The most that a merge should write. Merges get smaller as the disk fills, so that their copies rarely cause refusals. */
    long mergeBytesMax() {
        long sparingWrites = Math.min(partBytes(), freeBytes - requiredBytes());
        long sparingDeletes = Math.min(reserveBytes / 8 * 3, freeBesideDeletes());
        // The small tables of flushes must be merged even on a disk that stays full.
        long least = Math.max(TABLE_BYTES_MIN / 4 * 3, reserveBytes / 32);
        return Math.max(least, Math.max(sparingWrites, sparingDeletes));
    }

    /** How much can be written before deletes are refused too. */
    long freeBesideDeletes() {
        return freeBytes - reserveBytes / 2;
    }

    /** The free space that a merge needs to write this much, with a margin for its last page, and for the log and flushes meanwhile. */
    long roomToWrite(long bytes) {
        return bytes == 0 ? 0 : bytes + PageVolume.PAGE_BYTES + Math.min(bytes, reserveBytes / 8);
    }

    /** Like {@link #roomToWrite}, for a merge that splits its output. Each part has a last page and a Bloom filter of its own. */
    long roomToSplit(long bytes) {
        long partsMax = Math.ceilDiv(bytes, Math.max(TABLE_BYTES_MIN, reserveBytes / 2) / 4 * 3);
        return roomToWrite(bytes + partsMax * PageVolume.PAGE_BYTES + bytes / FILTER_DIVISOR);
    }

    /** The free space below which writes are refused. An oversized table does not raise it, because that table is split instead. */
    long requiredBytes() {
        return Math.max(reserveBytes, reserveBytes / 2 + roomToWrite(Math.min(largestBytes, tableBytesMax())));
    }

    /** Whether a table is oversized, and will soon be impossible to copy. Until then, one large table is faster to read than its parts. */
    boolean shouldSplit(long tableBytes) {
        return tableBytes > tableBytesMax() && freeBytes - requiredBytes() < 2 * tableBytes;
    }

    Room room() {
        if (freeBytes >= requiredBytes()) {
            return Room.ENOUGH;
        }
        return freeBesideDeletes() >= 0 ? Room.SHORT : Room.SPENT;
    }
}
