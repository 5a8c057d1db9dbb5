package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.view.ClusterState;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;

/**
 * Finds the revisions that changed a range, so that a watch that resumes need not read all the revisions that it has missed. Thread-safe.
 *
 * <p>The encoded key of every version contains its revision, so a <em>search</em> of the range's versions yields the changes without reading
 * a value. A search costs in proportion to the range, whereas reading costs in proportion to the history, and nobody knows the size of the
 * range in advance. A search therefore has a budget. A small range is searched at once. A larger range is searched again, with twice the
 * budget, only after its watches have spent about as much on reading revisions as the last search cost. The total thus stays within a
 * constant factor of the cheaper method. All watches of a range share the result, and the effort that they have spent.
 */
final class RangeChanges {
    /** A search of this many versions is always worth trying. */
    private static final int SMALL_SEARCH = 1_024;

    /** Limits how long a search holds its view. */
    private static final int SEARCH_MAX = 1 << 20;

    /** A search passes at least this many versions in the time that reading one revision takes. */
    private static final int VERSIONS_PER_REVISION = 4;

    private static final int CHANGES_MAX = 512;
    private static final int ENTRY_BYTES = 300;

    private record Subject(Keyspace keyspace, KeyRange range) {}

    /** All revisions above {@code since}, up to {@code upTo}, that changed a range, in ascending order. */
    private record Found(long since, long upTo, long[] changes) {
        static final Found NOTHING = new Found(Long.MAX_VALUE, 0, new long[0]);

        boolean covers(long revision) {
            return since <= revision && revision < upTo;
        }

        long unchangedAfter(long revision) {
            int index = Arrays.binarySearch(changes, revision + 1);
            int next = index < 0 ? -index - 1 : index;
            return next < changes.length ? changes[next] - 1 : upTo;
        }
    }

    private static final class Searched {
        Found found = Found.NOTHING;
        int budget = SMALL_SEARCH;

        /** How many revisions the watches have to read before the next search. */
        int readsDue;
    }

    private final SequencedMap<Subject, Searched> byLastUse = new LinkedHashMap<>(16, 0.75f, true);
    private final long bytesMax = MemoryBudget.RECENT_CHANGES.bytes() / 4;
    private long bytes;

    /** As {@link dev.parley.store.data.MapView#unchangedUpTo}. @param newest the revision of the map, above {@code since} */
    long unchangedUpTo(LayeredMap map, long newest, Keyspace keyspace, KeyRange range, long since) {
        var subject = new Subject(keyspace, range);
        long start = since;
        int budget = SMALL_SEARCH;
        synchronized (this) {
            Searched last = byLastUse.get(subject);
            if (last != null) {
                if (last.found.covers(since)) {
                    return Math.min(last.found.unchangedAfter(since), newest);
                }
                if (last.readsDue-- > 0) {
                    return since;
                }
                budget = last.budget;
                last.readsDue = budget / VERSIONS_PER_REVISION; // other watches need not search at the same time
                if (last.found.changes().length < CHANGES_MAX / 2) {
                    start = Math.min(since, last.found.since()); // the result should still serve older watches
                }
            }
        }
        // A merge may have dropped the versions before the compaction revision.
        start = Math.max(start, ClusterState.compactionRevision(map) - 1);
        Searched searched = search(map, subject, start, newest, budget);
        remember(subject, searched);
        return searched.found.covers(since) ? searched.found.unchangedAfter(since) : since;
    }

    private static Searched search(LayeredMap map, Subject subject, long since, long newest, int budget) {
        NavigableSet<Long> first = new TreeSet<>();
        int[] visited = {0};
        map.visitRevisions(subject.keyspace(), subject.range(), since, revision -> {
            if (revision > since && revision <= newest && first.add(revision) && first.size() > CHANGES_MAX) {
                first.pollLast();
            }
            return ++visited[0] <= budget;
        });
        var searched = new Searched();
        if (visited[0] <= budget) {
            long upTo = first.size() == CHANGES_MAX ? first.last() : newest;
            searched.found = new Found(
                    since, upTo, first.stream().mapToLong(Long::longValue).toArray());
        }
        searched.budget = Math.clamp(2L * visited[0], SMALL_SEARCH, SEARCH_MAX);
        searched.readsDue = visited[0] <= SMALL_SEARCH ? 0 : visited[0] / VERSIONS_PER_REVISION;
        return searched;
    }

    private synchronized void remember(Subject subject, Searched searched) {
        Searched replaced = byLastUse.put(subject, searched);
        bytes += weight(subject, searched) - (replaced == null ? 0 : weight(subject, replaced));
        while (bytes > bytesMax) {
            Map.Entry<Subject, Searched> oldest = byLastUse.pollFirstEntry();
            bytes -= weight(oldest.getKey(), oldest.getValue());
        }
    }

    private static int weight(Subject subject, Searched searched) {
        KeyRange range = subject.range();
        return ENTRY_BYTES
                + range.start().size()
                + range.end().map(Bytes::size).orElse(0)
                + Long.BYTES * searched.found.changes().length;
    }
}
