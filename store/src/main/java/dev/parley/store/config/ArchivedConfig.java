package dev.parley.store.config;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.Version;
import dev.parley.store.view.ClusterState;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The stable configuration at revisions that are compacted. A path that has not changed since the revision is read from the newest state,
 * and any other path from the {@link ConfigArchive}. Other keyspaces cannot be read at such a revision.
 *
 * @param newest revision of the source
 */
public record ArchivedConfig(MapView source, long newest) implements ReadThrough {
    /** A read needed a version that is no longer kept. */
    public static final class VersionGone extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final long readableSince;

        private VersionGone(long readableSince) {
            super("the history of this path starts at revision " + readableSince, null, false, false);
            this.readableSince = readableSince;
        }

        /** The oldest revision at which the path can be read. */
        public long readableSince() {
            return readableSince;
        }
    }

    /** @throws VersionGone if the version is no longer kept */
    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        requireArchived(keyspace, revision);
        return ArchiveSeries.find(source, ArchiveSeries.Kind.WRITES, key)
                .filter(series -> series.newestRevision() > revision)
                .map(series -> archived(series, revision))
                .orElseGet(() -> source.at(keyspace, key, newest));
    }

    private void requireArchived(Keyspace keyspace, long revision) {
        if (keyspace != Keyspace.CONFIG) {
            throw new IllegalArgumentException(keyspace + " is not archived");
        }
        long since = ConfigArchive.since(source).orElse(Long.MAX_VALUE);
        if (revision < since) {
            throw gone(since);
        }
    }

    private VersionGone gone(long archivedSince) {
        return new VersionGone(Math.min(archivedSince, ClusterState.compactionRevision(source)));
    }

    private Optional<Version> archived(ArchiveSeries series, long revision) {
        if (revision < series.originRevision()) {
            return Optional.empty();
        }
        if (series.item(source, series.ordinalAt(source, revision)).orElse(null)
                instanceof ConfigHistoryItem.Write write) {
            return Optional.of(write.version());
        }
        throw gone(series.completeSince(source));
    }

    /** @throws VersionGone if the version of a path is no longer kept; other paths may have been visited by then */
    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        requireArchived(keyspace, revision);
        TreeSet<Key> paths = new TreeSet<>();
        source.scan(keyspace, range, newest, false, (path, live) -> paths.add(path));
        ArchiveSeries.visit(source, ArchiveSeries.Kind.WRITES, range, series -> {
            if (series.newestRevision() > revision) {
                paths.add(series.path());
            }
            return true;
        });
        for (Key path : reverse ? paths.reversed() : paths) {
            Optional<Version.Live> live = liveAt(keyspace, path, revision);
            if (live.isPresent() && !visitor.visit(path, live.get())) {
                return;
            }
        }
    }

    @Override
    public long count(Keyspace keyspace, KeyRange range, long revision) {
        long[] count = {0};
        scan(keyspace, range, revision, false, (path, live) -> ++count[0] > 0);
        return count[0];
    }
}
