package dev.parley.store.proof;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Revisions that a restore or a recovery has skipped, because clients may know them from the lost history. Otherwise revisions are dense.
 *
 * @param before the last revision that was kept
 * @param next the revision that the restore or recovery itself made
 */
public record RevisionGap(long before, long next) {
    /** How far the revision jumps when the clock cannot be trusted. */
    public static final long SIZE = 1L << 32;

    /** The gap that {@code revision} falls into; empty for one that exists or may come to exist. */
    public static Optional<RevisionGap> at(MapView view, long revision) {
        Found found = new Found();
        view.cells(SystemKeys.GAPS, (name, content) -> {
            RevisionGap gap =
                    new RevisionGap(new BinaryReader(content).i64(), SystemKeys.numberOf(SystemKeys.GAPS, name));
            if (gap.before() < revision && revision < gap.next()) {
                found.gap = Optional.of(gap);
            }
            return gap.next() < revision;
        });
        return found.gap;
    }

    /** All of them, in their order. */
    static List<RevisionGap> all(MapView view) {
        List<RevisionGap> gaps = new ArrayList<>();
        view.cells(
                SystemKeys.GAPS,
                (name, content) -> gaps.add(
                        new RevisionGap(new BinaryReader(content).i64(), SystemKeys.numberOf(SystemKeys.GAPS, name))));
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

    private static final class Found {
        private Optional<RevisionGap> gap = Optional.empty();
    }

    public static void put(StateMap map, RevisionGap gap) {
        SystemKeys.putNumber(map, SystemKeys.gap(gap.next()), gap.before());
    }
}
