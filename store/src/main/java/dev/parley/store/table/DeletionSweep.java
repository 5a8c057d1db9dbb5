package dev.parley.store.table;

import dev.parley.store.data.MemoryBudget;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.table.DeletedRanges.Range;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import dev.parley.store.table.file.Layer.VersionEntry;
import dev.parley.store.table.file.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the {@link DeletedRanges} that hold after a flush. It runs in the background as the last step of the flush, so that the thread
 * that applies the log does not have to pass the deletion markers that weeks of history can hold.
 *
 * <p>The sweep picks <i>anchors</i> at regular intervals among the deletion markers of each table. A range reaches from an anchor to the next
 * live key. After a live key, a scan therefore passes about one interval of deleted keys before it meets a range, however many follow. The
 * interval is 64 entries if the ranges then fit into their share of the heap, and otherwise grows up to a page.
 *
 * <p>A sweep builds on the previous ranges. It keeps a range that the new table does not touch, and reads only the new table inside any
 * other range, so each deleted key is passed about once. The ranges are not stored. After a start, the first sweeps find them again, each
 * within a budget that keeps the flush short.
 */
final class DeletionSweep {
    /** About half a second of work, and more keys than a memtable can delete. */
    static final int KEYS_MAX = 500_000;

    /** What the searches for a new anchor cost, as a number of keys. */
    private static final int KEYS_PER_ANCHOR = 64;

    private static final int NODE_STEP_MIN = 8;

    /** More nodes than a page can have. */
    private static final int NODE_STEP_MAX = 1_024;

    private static final long RANGES_BYTES_MAX = MemoryBudget.SCAN_SHORTCUTS.bytes() / 4;

    /** What a range takes on the heap besides the bytes of its bounds. */
    private static final int RANGE_BYTES = 104;

    /** @param unfinished whether the budget ran out, so that another sweep would find more */
    record Swept(DeletedRanges ranges, boolean unfinished) {}

    private final Optional<Table> flushed;
    private final List<Table> tables;
    private final DeletedRanges previous;
    private int keysLeft;

    /** Where the current walk has stopped; null while it continues. */
    private byte @Nullable [] stop;

    /** The newest deletion that the current walk has passed or skipped. */
    private long since;

    private boolean outOfBudget;

    /**
     * @param older the tables that {@code previous} describes, newest first; the caller holds them and {@code flushed}
     * @param keysMax how many deleted keys the sweep may pass outside the previous ranges
     */
    DeletionSweep(Optional<Table> flushed, List<Table> older, DeletedRanges previous, int keysMax) {
        this.flushed = flushed;
        this.tables = Stream.concat(flushed.stream(), older.stream()).toList();
        this.previous = previous;
        this.keysLeft = keysMax;
    }

    Swept run() {
        try {
            return new Swept(new DeletedRanges(ranges()), keysLeft <= 0);
        } catch (DamagedTables damaged) {
            // The flush has succeeded. The damage is reported by the first read or merge that needs the page.
            return new Swept(DeletedRanges.NONE, false);
        }
    }

    private List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        for (byte[] anchor : anchors()) {
            if (!ranges.isEmpty()
                    && Arrays.compareUnsigned(anchor, ranges.getLast().end()) <= 0) {
                continue;
            }
            Optional<Range> known = previous.around(anchor);
            if (known.isPresent()
                    && known.get().complete()
                    && isUntouched(anchor, known.get().end())) {
                ranges.add(new Range(anchor, known.get().end(), known.get().since(), true));
            } else if (known.isPresent()) {
                ranges.add(walk(anchor));
            } else if (keysLeft > 0) {
                keysLeft -= KEYS_PER_ANCHOR;
                ranges.add(walk(anchor));
            }
        }
        return ranges;
    }

    private List<byte[]> anchors() {
        int step = nodeStep();
        return tables.stream()
                .flatMap(table ->
                        table.deletionPages().stream().flatMap(page -> table.keysAtDeletions(page, step).stream()))
                .map(EncodedKeys::beforeKey)
                .sorted(Arrays::compareUnsigned)
                .toList();
    }

    /** The step is a power of two, so that most anchors stay in place when it changes. */
    private int nodeStep() {
        long bytesForAllNodes = tables.stream()
                .flatMap(table -> table.deletionPages().stream())
                .mapToLong(page -> page.nodes() * (RANGE_BYTES + 2L * page.firstKey().length))
                .sum();
        int step = NODE_STEP_MIN;
        while (step < NODE_STEP_MAX && bytesForAllNodes / step > RANGES_BYTES_MAX) {
            step *= 2;
        }
        return step;
    }

    /** Whether the new table has no key of the range, and does not delete the live key that ends the range. */
    private boolean isUntouched(byte[] start, byte[] end) {
        Iterator<VersionEntry> written = flushed.map(
                        table -> table.versions(start, EncodedKeys.endOfKeyspace(start), false))
                .orElseGet(Collections::emptyIterator);
        if (!written.hasNext()) {
            return true;
        }
        VersionEntry first = written.next();
        int order = Arrays.compareUnsigned(EncodedKeys.beforeKey(first.key()), end);
        return order > 0 || (order == 0 && first.isLive());
    }

    private Range walk(byte[] anchor) {
        byte[] limit = EncodedKeys.endOfKeyspace(anchor);
        stop = null;
        since = 0;
        outOfBudget = false;
        List<Layer> layers = List.copyOf(tables);
        int newLayers = flushed.isPresent() ? 1 : 0;
        new VersionScan(
                        layers,
                        anchor,
                        limit,
                        Long.MAX_VALUE,
                        false,
                        new EmptyRanges(Long.MAX_VALUE),
                        previous,
                        newLayers)
                .run(this::stopAtLiveKey, this::mayPass);
        return new Range(anchor, stop == null ? limit : stop, since, !outOfBudget);
    }

    private boolean stopAtLiveKey(VersionEntry live) {
        stop = EncodedKeys.beforeKey(live.key());
        return false;
    }

    /** Keys inside the previous ranges are free, because stopping there would forget what earlier sweeps have found. */
    private boolean mayPass(byte[] deleted) {
        Optional<Range> known = previous.around(deleted);
        if (known.isPresent() || keysLeft-- > 0) {
            long deletedAt = EncodedKeys.revisionOf(deleted);
            since = Math.max(since, Math.max(deletedAt, known.map(Range::since).orElse(0L)));
            return true;
        }
        stop = EncodedKeys.beforeKey(deleted);
        outOfBudget = true;
        return false;
    }
}
