package dev.parley.store.config;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Lists what the {@link ConfigArchive} holds about a path or a prefix. */
public final class ArchivedHistory {
    private ArchivedHistory() {}

    /** A position in a series. It holds no value, so that merging many series takes little memory. */
    private record Cursor(ArchiveSeries series, long ordinal, long revision) {}

    /** Visits the items of each revision below {@code before}, newest revision first, until the visitor returns false. */
    public static void visit(MapView view, KeyRange range, long before, Predicate<List<ConfigHistoryItem>> visitor) {
        long since = ConfigArchive.since(view).orElse(Long.MAX_VALUE);
        PriorityQueue<Cursor> cursors = new PriorityQueue<>(
                Comparator.comparingLong(Cursor::revision).reversed().thenComparing(cursor -> cursor.series()
                        .path()));
        forEachSeries(view, range, series -> cursors.add(cursor(view, series, series.ordinalAt(view, before - 1))));
        // Versions from before the archive began are kept only as a baseline for reads; their time and author are
        // unknown.
        while (!cursors.isEmpty() && cursors.element().revision() > since) {
            long revision = cursors.element().revision();
            List<ConfigHistoryItem> items = new ArrayList<>();
            while (cursors.element().revision() == revision) {
                Cursor cursor = cursors.remove();
                cursor.series().item(view, cursor.ordinal()).ifPresent(items::add);
                cursors.add(cursor(view, cursor.series(), cursor.ordinal() - 1));
            }
            if (!items.isEmpty() && !visitor.test(items)) {
                return;
            }
        }
    }

    /** A cursor that has passed the oldest item has revision 0, and so stays last in the queue. */
    private static Cursor cursor(MapView view, ArchiveSeries series, long ordinal) {
        return new Cursor(series, ordinal, ordinal < series.first() ? 0 : series.revisionOf(view, ordinal));
    }

    private static void forEachSeries(MapView view, KeyRange range, Consumer<ArchiveSeries> action) {
        for (ArchiveSeries.Kind kind : ArchiveSeries.Kind.values()) {
            ArchiveSeries.visit(view, kind, range, series -> {
                action.accept(series);
                return true;
            });
        }
    }

    /** The revision from which the archive has every item of the range; {@link Long#MAX_VALUE} if the archive has not begun. */
    public static long completeSince(MapView view, KeyRange range) {
        long[] complete = {ConfigArchive.since(view).map(since -> since + 1).orElse(Long.MAX_VALUE)};
        forEachSeries(view, range, series -> complete[0] = Math.max(complete[0], series.completeSince(view)));
        return complete[0];
    }

    /** The step that a roll-out took for a path at exactly this revision; empty if there was none or it is no longer kept. */
    public static Optional<ConfigHistoryItem.RolloutStep> step(MapView view, Key path, long revision) {
        return ArchiveSeries.find(view, ArchiveSeries.Kind.ROLLOUT_STEPS, path)
                .flatMap(series -> series.item(view, series.ordinalAt(view, revision)))
                .filter(item -> item.revision() == revision)
                .map(ConfigHistoryItem.RolloutStep.class::cast);
    }

    /** The previous step of the same roll-out for the same path; empty if it is not kept. */
    static Optional<ConfigHistoryItem.RolloutStep> stepBefore(MapView view, ConfigHistoryItem.RolloutStep step) {
        return ArchiveSeries.find(view, ArchiveSeries.Kind.ROLLOUT_STEPS, step.path())
                .flatMap(series -> series.item(view, series.ordinalAt(view, step.revision() - 1)))
                .map(ConfigHistoryItem.RolloutStep.class::cast)
                .filter(former -> former.rollout() == step.rollout());
    }
}
