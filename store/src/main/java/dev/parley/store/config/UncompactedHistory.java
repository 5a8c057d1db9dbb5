package dev.parley.store.config;

import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.ClusterState;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lists the changes of a path or a prefix from the compaction revision on. {@link ArchivedHistory} lists the older ones.
 *
 * <p>Reading one revision after another is quick for a busy range, and a {@linkplain MapView#visitRevisions search} of the range's versions
 * is quick for a small one. Nobody knows in advance which kind a range is, so the listing begins by reading. Whenever the number of
 * <em>misses</em>, the revisions that had nothing for the range, has doubled, it tries a search that may cost about as much as they did. The
 * total thus stays within a constant factor of the cheaper method.
 */
public final class UncompactedHistory {
    private static final int MISSES_BEFORE_FIRST_SEARCH = 16;

    /** A search passes about this many versions in the time that reading one revision takes. */
    private static final int VERSIONS_PER_MISS = 16;

    /** Limits the memory of a search. */
    private static final int VERSIONS_MAX = 1 << 16;

    private final MapView view;
    private final KeyRange range;
    private final long oldest;
    private int misses;
    private int missesAtNextSearch = MISSES_BEFORE_FIRST_SEARCH;

    /** Includes every revision that changed the range; null until a search has succeeded. */
    private @Nullable NavigableSet<Long> candidates;

    private UncompactedHistory(MapView view, KeyRange range) {
        this.view = view;
        this.range = range;
        this.oldest = Math.max(1, ClusterState.compactionRevision(view));
    }

    /**
     * Visits the items of each revision up to {@code newest}, newest revision first, until the visitor returns false.
     *
     * @param readsMax how many revisions may be read
     * @return the revision at which the listing has to continue, if it has used up its reads
     */
    public static OptionalLong visit(
            MapView view, KeyRange range, long newest, int readsMax, Predicate<List<ConfigHistoryItem>> visitor) {
        return new UncompactedHistory(view, range).visit(newest, readsMax, visitor);
    }

    private OptionalLong visit(long newest, int readsMax, Predicate<List<ConfigHistoryItem>> visitor) {
        int reads = 0;
        for (long revision = newest; revision >= oldest; revision = candidateBelow(revision)) {
            Optional<RevisionRecord> record = view.revision(revision);
            if (record.isEmpty()) {
                revision = startOfGap(revision);
                continue;
            }
            if (++reads > readsMax) {
                return OptionalLong.of(revision);
            }
            List<ConfigHistoryItem> items = ConfigHistoryItem.of(view, record.get(), range);
            if (items.isEmpty()) {
                countMiss();
            } else if (!visitor.test(items)) {
                break;
            }
        }
        return OptionalLong.empty();
    }

    /** Returns 0 if no earlier revision changed the range. */
    private long candidateBelow(long revision) {
        return candidates == null ? revision - 1 : Objects.requireNonNullElse(candidates.lower(revision), 0L);
    }

    private long startOfGap(long revision) {
        RevisionGap gap = RevisionGap.at(view, revision)
                .orElseThrow(() -> new IllegalStateException("there is no record of revision " + revision));
        return gap.before() + 1;
    }

    private void countMiss() {
        if (candidates == null && ++misses == missesAtNextSearch && misses * VERSIONS_PER_MISS <= VERSIONS_MAX) {
            missesAtNextSearch *= 2;
            search(misses * VERSIONS_PER_MISS);
        }
    }

    private void search(int versionsMax) {
        NavigableSet<Long> found = new TreeSet<>();
        int[] passed = {0};
        LongPredicate collect = revision -> {
            found.add(revision);
            return ++passed[0] <= versionsMax;
        };
        if (view.visitRevisions(Keyspace.CONFIG, range, oldest - 1, collect)
                && view.visitRevisions(Keyspace.CONFIG_TRAIL, range, oldest - 1, collect)) {
            candidates = found;
        }
    }
}
