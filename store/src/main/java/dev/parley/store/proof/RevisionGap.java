package dev.parley.store.proof;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Revisions that a restore or a recovery has skipped, because clients may know them from the lost history. Otherwise revisions are dense.
 *
 * @param confirmed the last revision that the lost history is known to share. A recovery also keeps entries that may never have been
 *     committed, and the lost nodes may have given their revisions to other writes.
 * @param before the last revision that was kept
 * @param next the revision that the restore or recovery itself made
 */
public record RevisionGap(long confirmed, long before, long next) {
    /** How far the revision jumps when the clock cannot be trusted. */
    public static final long SIZE = 1L << 32;

    public RevisionGap(long before, long next) {
        this(before, before, next);
    }

    /** The gap that {@code revision} falls into; empty for one that exists or may come to exist. */
    public static Optional<RevisionGap> at(MapView view, long revision) {
        return all(view).stream()
                .filter(gap -> gap.before() < revision && revision < gap.next())
                .findFirst();
    }

    /** Returns the gap because of which a client that has seen {@code revision} may know of writes that this history lacks. */
    public static Optional<RevisionGap> invalidating(MapView view, long revision) {
        // A watch from the first revision after the gap is what clients are told to open, so it must succeed.
        return all(view).stream()
                .filter(gap -> gap.confirmed() < revision && revision < gap.next() - 1)
                .findFirst();
    }

    /** The revision that the latest restore or recovery made; 0 if there was none. */
    public static long lastJump(MapView view) {
        List<RevisionGap> gaps = all(view);
        return gaps.isEmpty() ? 0 : gaps.getLast().next();
    }

    /** All of them, in their order. */
    static List<RevisionGap> all(MapView view) {
        List<RevisionGap> gaps = new ArrayList<>();
        view.cells(SystemKeys.GAPS, (name, content) -> {
            var in = new BinaryReader(content);
            long before = in.i64();
            long confirmed = content.size() > Long.BYTES ? in.i64() : before;
            return gaps.add(new RevisionGap(confirmed, before, SystemKeys.numberOf(SystemKeys.GAPS, name)));
        });
        return gaps;
    }

    /** The revision above which there are {@code count} others, up to {@code newest}; 0 when there are not so many. */
    public static long back(MapView view, long newest, long count) {
        long revision = newest - count;
        for (RevisionGap gap : all(view).reversed()) {
            if (revision < gap.next()) {
                revision -= gap.next() - gap.before() - 1;
            }
        }
        return Math.max(0, revision);
    }

    public static void put(StateMap map, RevisionGap gap) {
        // Earlier releases read only the first number.
        BinaryWriter content = new BinaryWriter(2 * Long.BYTES).i64(gap.before());
        if (gap.confirmed() < gap.before()) {
            content.i64(gap.confirmed());
        }
        map.putCell(SystemKeys.gap(gap.next()), content.toBytes());
    }
}
