package dev.parley.store.table;

import dev.parley.store.data.MemoryBudget;
import dev.parley.store.table.file.EncodedKeys;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Where a state has nothing but deleted keys, as scans found out, so that later ones need not pass each of these keys again.
 * Kept in memory only: what is not known here costs a walk, and is known after it. Any thread reads and adds; the owner
 * thread reports every value that it writes.
 *
 * <p>Bounds are encoded and lie between keys. A range says that none of its keys has lived at any revision from the one on at
 * which it was found empty.
 */
final class EmptyRanges {
    private static final int RANGES_MAX = 8_192;

    /** With long keys, fewer ranges are kept. */
    private static final long RANGE_BYTES_MAX = MemoryBudget.SCAN_SHORTCUTS.bytes() / 4;

    /** So many values written last are remembered, for scans of a state from before them; a power of two. */
    private static final int WRITTEN_KEPT = 4_096;

    /** Two neighbours become one when both are older than so many revisions: the newer one's age is then that of both. */
    private static final long SETTLED_REVISIONS = 10_000;

    /** @param since revision at which it was found empty */
    private record Empty(byte[] end, long since) {}

    /** By their first bound; they do not overlap. Changed with this object's lock only. */
    private final ConcurrentNavigableMap<byte[], Empty> byStart = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

    private final byte[][] written = new byte[WRITTEN_KEPT][];
    private final long[] writtenAt = new long[WRITTEN_KEPT];
    private long writtenCount;
    private int largestRangeBytes = 1;
    private byte[] evicted = {};

    private final long openedAtRevision;

    /** @param openedAtRevision the newest revision of the tables, whose writes are never reported to {@link #written} */
    EmptyRanges(long openedAtRevision) {
        this.openedAtRevision = openedAtRevision;
    }

    /** The owner thread wrote a value, which is not published yet. @param version its encoded key */
    synchronized void written(byte[] version) {
        int place = (int) (writtenCount++ & WRITTEN_KEPT - 1);
        written[place] = version;
        writtenAt[place] = EncodedKeys.revisionOf(version);
        Map.Entry<byte[], Empty> before = byStart.isEmpty() ? null : byStart.lowerEntry(version);
        if (before != null && Arrays.compareUnsigned(version, before.getValue().end()) < 0) {
            split(before.getKey(), before.getValue(), version);
        }
    }

    private void split(byte[] start, Empty range, byte[] version) {
        byte[] behind = EncodedKeys.behindKey(version);
        if (Arrays.compareUnsigned(behind, range.end()) < 0) {
            put(behind, range);
        }
        byte[] until = EncodedKeys.beforeKey(version);
        if (Arrays.compareUnsigned(start, until) < 0) {
            byStart.put(start, new Empty(until, range.since()));
        } else {
            byStart.remove(start);
        }
    }

    private void put(byte[] start, Empty range) {
        byStart.put(start, range);
        largestRangeBytes = Math.max(largestRangeBytes, start.length + range.end().length);
        while (byStart.size() > Math.min(RANGES_MAX, RANGE_BYTES_MAX / largestRangeBytes)) {
            Map.Entry<byte[], Empty> next = byStart.higherEntry(evicted);
            evicted = next == null ? byStart.firstKey() : next.getKey();
            byStart.remove(evicted);
        }
    }

    /** A scan at {@code revision} found no key that lives from {@code start} (inclusive) to {@code end} (exclusive). */
    synchronized void found(byte[] start, byte[] end, long revision) {
        if (revision == Long.MAX_VALUE || wasWritten(start, end, revision)) {
            return;
        }
        byte[] from = start;
        Map.Entry<byte[], Empty> before = byStart.floorEntry(start);
        if (before != null && Arrays.compareUnsigned(start, before.getValue().end()) < 0) {
            from = before.getValue().end();
        }
        if (Arrays.compareUnsigned(from, end) >= 0) {
            return;
        }
        byte[] until = end;
        for (Map.Entry<byte[], Empty> inside = byStart.ceilingEntry(from);
                inside != null && Arrays.compareUnsigned(inside.getKey(), end) < 0;
                inside = byStart.higherEntry(inside.getKey())) {
            if (Arrays.compareUnsigned(inside.getValue().end(), end) > 0) {
                until = inside.getKey();
            } else {
                byStart.remove(inside.getKey());
            }
        }
        if (Arrays.compareUnsigned(from, until) < 0) {
            put(from, new Empty(until, revision));
            joinBehind(from, revision);
            joinBefore(from, revision);
        }
    }

    /** Whether a key of the range was written after the revision, or may have been. */
    private boolean wasWritten(byte[] start, byte[] end, long revision) {
        if (revision < openedAtRevision) {
            return true;
        }
        for (long number = writtenCount - 1; number >= 0; number--) {
            if (number < writtenCount - WRITTEN_KEPT) {
                return true;
            }
            int place = (int) (number & WRITTEN_KEPT - 1);
            if (writtenAt[place] <= revision) {
                return false;
            }
            if (Arrays.compareUnsigned(start, written[place]) <= 0 && Arrays.compareUnsigned(written[place], end) < 0) {
                return true;
            }
        }
        return false;
    }

    private void joinBehind(byte[] start, long revision) {
        Empty range = byStart.get(start);
        Empty next = range == null ? null : byStart.get(range.end());
        if (range != null && next != null && areOneAge(range, next, revision)) {
            byStart.remove(range.end());
            byStart.put(start, new Empty(next.end(), Math.max(range.since(), next.since())));
        }
    }

    /** Joins what lies before a range with it, and else with what lies before that. */
    private void joinBefore(byte[] start, long revision) {
        Map.Entry<byte[], Empty> before = byStart.lowerEntry(start);
        if (before != null && Arrays.equals(before.getValue().end(), start)) {
            joinBehind(before.getKey(), revision);
            Map.Entry<byte[], Empty> first = byStart.lowerEntry(before.getKey());
            if (first != null) {
                joinBehind(first.getKey(), revision);
            }
        }
    }

    private static boolean areOneAge(Empty one, Empty other, long revision) {
        return one.since() == other.since() || Math.max(one.since(), other.since()) <= revision - SETTLED_REVISIONS;
    }

    /**
     * How far the keys from a bound on are known not to live.
     *
     * @param reverse whether to look at the keys before the bound instead
     * @return another bound; empty when none are known
     */
    Optional<byte[]> reach(byte[] bound, long revision, boolean reverse) {
        byte[] reached = bound;
        while (true) {
            Map.Entry<byte[], Empty> range = reverse ? byStart.lowerEntry(reached) : byStart.floorEntry(reached);
            if (range == null || range.getValue().since() > revision) {
                break;
            }
            int order = Arrays.compareUnsigned(range.getValue().end(), reached);
            if (reverse ? order < 0 : order <= 0) {
                break;
            }
            reached = reverse ? range.getKey() : range.getValue().end();
        }
        return reached == bound ? Optional.empty() : Optional.of(reached);
    }
}
