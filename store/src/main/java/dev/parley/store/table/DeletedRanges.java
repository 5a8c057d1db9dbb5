package dev.parley.store.table;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The ranges in which all keys of a store's tables are deleted, so that a scan need not read the tables there. Immutable.
 *
 * <p>The ranges describe the tables only, so writes do not invalidate them, and neither do merges, which never change whether a key is live.
 * Each flush replaces them through a {@link DeletionSweep}. They only save time: a scan finds the same keys with and without them.
 */
final class DeletedRanges {
    static final DeletedRanges NONE = new DeletedRanges(List.of());

    /**
     * Both bounds are encoded and lie between keys. They are equal if the range is empty.
     *
     * @param since the revision from which on no key of the range is live
     * @param complete whether the range ends at a live key or with its keyspace, as opposed to where a sweep was cut short
     */
    record Range(byte[] start, byte[] end, long since, boolean complete) {}

    private final NavigableMap<byte[], Range> byStart = new TreeMap<>(Arrays::compareUnsigned);

    /** @param ranges must not overlap */
    DeletedRanges(List<Range> ranges) {
        ranges.forEach(range -> byStart.put(range.start(), range));
    }

    /** Returns the range that contains an encoded key or bound. A range includes both of its bounds. */
    Optional<Range> around(byte[] position) {
        Map.Entry<byte[], Range> floor = byStart.floorEntry(position);
        return floor != null
                        && Arrays.compareUnsigned(position, floor.getValue().end()) <= 0
                ? Optional.of(floor.getValue())
                : Optional.empty();
    }
}
