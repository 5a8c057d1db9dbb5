package dev.parley.store.config;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides an {@link UnchangedSince}. Deletions count, but a node drops compacted tombstones whenever it merges its tables, so the answer
 * comes from the {@link ConfigArchive}, which is the same on all nodes.
 */
public final class UnchangedCheck {
    /** Revisions from before the archive began that one check reads. */
    private static final int REVISIONS_READ_MAX = 10_000;

    private UnchangedCheck() {}

    /** Why the condition does not hold at the revision {@code newest}; empty if it holds. */
    public static Optional<Outcome> refusal(MapView view, long newest, UnchangedSince condition) {
        return refusal(view, newest, condition.ranges(), condition.revision());
    }

    /** @param ranges each is one path or a prefix */
    static Optional<Outcome> refusal(MapView view, long newest, List<KeyRange> ranges, long revision) {
        if (revision > newest) {
            return Optional.of(new Outcome.RevisionAhead(newest));
        }
        // The client read that revision in the cluster that the backup came from, and may have seen changes that were
        // lost.
        Optional<RevisionGap> gap = RevisionGap.at(view, revision);
        if (gap.isPresent()) {
            return Optional.of(new Outcome.RevisionGone(gap.get().next()));
        }
        long archivedSince = Math.min(newest, ConfigArchive.since(view).orElse(newest));
        return archivedChange(view, ranges, revision).or(() -> earlierChange(view, ranges, revision, archivedSince));
    }

    private static Optional<Outcome> archivedChange(MapView view, List<KeyRange> ranges, long revision) {
        List<Outcome> found = new ArrayList<>(1);
        for (int i = 0; i < ranges.size() && found.isEmpty(); i++) {
            ArchiveSeries.visit(view, ArchiveSeries.Kind.WRITES, ranges.get(i), series -> {
                if (series.newestRevision() > revision) {
                    found.add(new Outcome.ConfigChanged(series.path(), series.newestRevision()));
                }
                return found.isEmpty();
            });
        }
        return found.stream().findFirst();
    }

    /** Searches the revisions between the client's and the beginning of the archive. There are some only shortly after an upgrade. */
    private static Optional<Outcome> earlierChange(
            MapView view, List<KeyRange> ranges, long revision, long archivedSince) {
        if (revision >= archivedSince) {
            return Optional.empty();
        }
        if (archivedSince - revision > REVISIONS_READ_MAX || revision + 1 < ClusterState.compactionRevision(view)) {
            return Optional.of(new Outcome.RevisionGone(archivedSince));
        }
        for (long at = archivedSince; at > revision; at--) {
            for (RevisionRecord.Change change : view.revision(at).orElseThrow().changes()) {
                if (change.keyspace() == Keyspace.CONFIG
                        && ranges.stream().anyMatch(range -> range.contains(change.key()))) {
                    return Optional.of(new Outcome.ConfigChanged(change.key(), at));
                }
            }
        }
        return Optional.empty();
    }
}
