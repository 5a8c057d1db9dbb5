package dev.parley.store.table;

import dev.parley.store.table.file.BloomFilter;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Table;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Which entries a merge keeps. Asked in the order of encoded keys: of each key the newest version first.
 *
 * <ul>
 *   <li>Every version from the compaction revision on, and the newest below it if none is at it: that is what a read
 *       at the compaction revision must find. A tombstone at it is an event that watches may still ask for.
 *   <li>Of those below, not even the newest when it is a tombstone, unless an older table outside of the merge may hold
 *       the key: without the tombstone the key would come back.
 *   <li>The records from the compaction revision on.
 *   <li>That a cell was removed, while an older table outside of the merge may hold it.
 * </ul>
 *
 * <p>A merge that reclaims space also drops the versions and cells that newer tables outside of the merge supersede.
 */
final class MergeRetention {
    private final long compactionRevision;
    private final Predicate<byte[]> olderMayHold;
    private final Predicate<byte[]> isSuperseded;
    private byte[] key = {};
    private boolean settled;

    /**
     * @param compactionRevision reads below it are refused; 0 keeps all history
     * @param withOldest no table outside of the merge is older than those in it
     * @param olderMayHold whether a table older than those in the merge may hold the subject of this hash
     */
    MergeRetention(long compactionRevision, boolean withOldest, LongPredicate olderMayHold) {
        this(
                compactionRevision,
                key -> !withOldest && olderMayHold.test(BloomFilter.hash(key, EncodedKeys.subjectLength(key))),
                key -> false);
    }

    private MergeRetention(long compactionRevision, Predicate<byte[]> olderMayHold, Predicate<byte[]> isSuperseded) {
        this.compactionRevision = compactionRevision;
        this.olderMayHold = olderMayHold;
        this.isSuperseded = isSuperseded;
    }

    /**
     * The retention of a merge that searches the tables around it. The oldest tables may never be merged with it, so a tombstone that was
     * kept for a false match of their Bloom filters would stay for good.
     *
     * @param newer some or all of the newer tables, newest first; they must be durable
     * @param older all older tables
     */
    static MergeRetention between(List<Table> newer, List<Table> older, long compactionRevision) {
        return new MergeRetention(
                compactionRevision,
                key -> TableSearch.holdSubject(older, key),
                key -> TableSearch.supersede(newer, key, compactionRevision));
    }

    boolean keepsVersion(byte[] version, boolean tombstone) {
        if (key.length == 0 || !EncodedKeys.sameKey(version, key)) {
            key = version;
            settled = false;
        }
        if (EncodedKeys.revisionOf(version) > compactionRevision) {
            return true;
        }
        if (settled) {
            return false;
        }
        settled = true;
        boolean atCompaction = EncodedKeys.revisionOf(version) == compactionRevision;
        return (!tombstone || atCompaction || olderMayHold.test(version)) && !isSuperseded.test(version);
    }

    boolean keepsRecord(long revision) {
        return revision >= compactionRevision;
    }

    boolean keepsCell(byte[] cell, boolean removed) {
        return (!removed || olderMayHold.test(cell)) && !isSuperseded.test(cell);
    }
}
