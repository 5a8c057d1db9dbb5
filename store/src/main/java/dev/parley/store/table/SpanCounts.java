package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Version;
import dev.parley.store.table.file.EncodedKeys;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Counts large ranges of {@link Keyspace#KV} without visiting every key. Any thread counts, and the owner thread reports every write.
 *
 * <p>The keyspace is divided into adjacent <em>spans</em>. Each span knows a revision since which none of its keys has been created or
 * deleted. The span has the same number of keys at all revisions from that one on, so a scan at any of them can store the number for all
 * of them. Creating or deleting a key discards the number of its span, whereas updating a value does not. A count adds the numbers that
 * are valid at its revision, and scans only the other spans and the two ends of its range.
 *
 * <p>At first there is a single span. Scans split the spans in which they find many keys, so a range that nobody counts costs no memory.
 * All bounds are encoded, and lie between keys.
 */
final class SpanCounts {
    private static final int SPAN_KEYS_MIN = 128;

    /** The heap that a span takes besides the bytes of its bound. */
    private static final int SPAN_BYTES = 96;

    private static final long UNKNOWN = -1;

    /** Reads the state at the revision that is being counted. */
    @FunctionalInterface
    interface LiveKeys {
        /** Visits the encoded live keys from {@code from} (inclusive) to {@code to} (exclusive), in order. */
        void scan(byte[] from, byte[] to, Consumer<byte[]> visitor);
    }

    private static final class Span {
        byte[] end;
        long stableSince;
        long keys = UNKNOWN;

        Span(byte[] end, long stableSince) {
            this.end = end;
            this.stableSince = stableSince;
        }
    }

    /** A part of one span that has to be scanned, and the number of keys that were skipped to get there. */
    private record Gap(long keysBefore, byte[] start, byte[] end) {}

    private final NavigableMap<byte[], Span> byStart = new TreeMap<>(Arrays::compareUnsigned);
    private final int spanKeysMin;
    private final long bytesMax;
    private long bytes;

    /** A scan splits a span that has more than twice this many keys. */
    private volatile long spanKeys;

    /** @param openedAtRevision the newest revision of the tables, whose writes are never reported */
    SpanCounts(long openedAtRevision) {
        this(openedAtRevision, SPAN_KEYS_MIN, MemoryBudget.SCAN_SHORTCUTS.bytes() / 4);
    }

    SpanCounts(long openedAtRevision, int spanKeysMin, long bytesMax) {
        this.spanKeysMin = spanKeysMin;
        this.spanKeys = spanKeysMin;
        this.bytesMax = bytesMax;
        reset(openedAtRevision);
    }

    /** Must be called before the version is published. */
    void written(byte[] key, Version version) {
        boolean isUpdate = version instanceof Version.Live live && live.createRevision() < live.modRevision();
        if (!isUpdate && EncodedKeys.isOfUser(key)) {
            invalidate(key, version.modRevision());
        }
    }

    private synchronized void invalidate(byte[] key, long revision) {
        Span span = spanAt(key);
        span.stableSince = Math.max(span.stableSince, revision);
        span.keys = UNKNOWN;
    }

    /** @param revision must be published and not compacted, because later counts rely on what {@code live} finds */
    long count(byte[] from, byte[] to, long revision, LiveKeys live) {
        long total = 0;
        byte[] position = from;
        while (isBefore(position, to)) {
            Gap gap = nextGap(position, to, revision);
            total += gap.keysBefore();
            if (isBefore(gap.start(), gap.end())) {
                GapScan scan = new GapScan(gap.start(), revision);
                live.scan(gap.start(), gap.end(), scan::visit);
                total += scan.finish(gap.end());
            }
            position = gap.end();
        }
        return total;
    }

    private synchronized Gap nextGap(byte[] from, byte[] to, long revision) {
        if (!byStart.containsKey(from)) {
            return new Gap(0, from, min(spanAt(from).end, to));
        }
        long keys = 0;
        byte[] position = from;
        for (Span span : byStart.tailMap(from, true).values()) {
            if (span.keys == UNKNOWN || revision < span.stableSince || isBefore(to, span.end)) {
                return new Gap(keys, position, min(span.end, to));
            }
            keys += span.keys;
            position = span.end;
        }
        return new Gap(keys, to, to);
    }

    /** Counts the keys of a gap. It splits off a span only when as many keys follow, so that a growing span leaves no tiny ones. */
    private final class GapScan {
        private final long revision;
        private byte[] start;
        private byte[] middle;
        private long half = spanKeys;
        private long keysBeforeStart;
        private long keys;

        GapScan(byte[] start, long revision) {
            this.start = start;
            this.middle = start;
            this.revision = revision;
        }

        void visit(byte[] key) {
            if (keys == 2 * half) {
                splitOff(start, middle, half, revision);
                start = middle;
                keysBeforeStart += half;
                keys -= half;
                half = Math.max(half, spanKeys);
            }
            if (keys == half) {
                middle = EncodedKeys.beforeKey(key);
            }
            keys++;
        }

        long finish(byte[] end) {
            if (keysBeforeStart > 0) {
                splitOff(start, end, keys, revision);
            } else {
                store(start, end, keys, revision);
            }
            return keysBeforeStart + keys;
        }
    }

    private synchronized void splitOff(byte[] start, byte[] end, long keys, long revision) {
        if (isBefore(spanAt(start).end, end)) {
            return; // a concurrent scan has split these keys differently
        }
        splitAt(start);
        splitAt(end);
        store(start, end, keys, revision);
        if (bytes > bytesMax) {
            coarsen();
        }
    }

    private void splitAt(byte[] bound) {
        Span span = spanAt(bound);
        if (!byStart.containsKey(bound) && isBefore(bound, span.end)) {
            byStart.put(bound, new Span(span.end, span.stableSince));
            span.end = bound;
            span.keys = UNKNOWN;
            bytes += SPAN_BYTES + bound.length;
        }
    }

    /** Keeps the result of a scan if that scan covered exactly one span, and has seen the span's last change. */
    private synchronized void store(byte[] start, byte[] end, long keys, long revision) {
        Span span = byStart.get(start);
        if (span != null && Arrays.equals(span.end, end) && revision >= span.stableSince) {
            span.keys = keys;
        }
    }

    /** Starts over with spans of twice the present average, so that spans grow with the live keys and not with the deleted ones. */
    private void coarsen() {
        long keys = 0;
        long stableSince = 0;
        for (Span span : byStart.values()) {
            keys += span.keys == UNKNOWN ? 0 : span.keys;
            stableSince = Math.max(stableSince, span.stableSince);
        }
        spanKeys = Math.max(spanKeysMin, 2 * keys / byStart.size());
        reset(stableSince);
    }

    private void reset(long stableSince) {
        byStart.clear();
        byStart.put(
                EncodedKeys.versionBound(Keyspace.KV, Bytes.EMPTY),
                new Span(EncodedKeys.endOfKeyspace(Keyspace.KV), stableSince));
        bytes = 0;
    }

    synchronized int size() {
        return byStart.size();
    }

    private Span spanAt(byte[] key) {
        return byStart.floorEntry(key).getValue();
    }

    private static byte[] min(byte[] one, byte[] other) {
        return isBefore(one, other) ? one : other;
    }

    private static boolean isBefore(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0;
    }
}
