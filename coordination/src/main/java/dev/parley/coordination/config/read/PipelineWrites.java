package dev.parley.coordination.config.read;

import dev.parley.store.access.UserBinding;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Protections;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the last time that a pipeline wrote a layer, so that the console can warn that the next run may overwrite a manual change.
 *
 * <p>The history does not record which program made a change. A write counts as a pipeline's if its comment begins with
 * {@link #COMMENT}, or if its author is set up as a pipeline: bound to the claims of an issuer's tokens, exempt from reviews,
 * or given the role {@code pipeline}.
 */
public final class PipelineWrites {
    public static final String COMMENT = "Applied from files";

    private static final String ROLE = "pipeline";

    /** Limits the search, once before the compaction revision and once after it. */
    private static final int RELEASES_MAX = 50;

    private final StateSnapshot read;
    private final Set<String> exemptUsers;

    public PipelineWrites(StateSnapshot read) {
        this.read = read;
        this.exemptUsers = Protections.all(read.view(), read.revision()).stream()
                .flatMap(protection -> protection.policy().exemptUsers().stream())
                .collect(Collectors.toSet());
    }

    public Optional<ConfigHistoryItem.Write> latest(KeyRange layer) {
        long compacted = ClusterState.compactionRevision(read.view());
        return latestUncompacted(layer, compacted).or(() -> latestArchived(layer, compacted));
    }

    /** Follows the versions of the layer's entries, because most of a busy store's revisions concern something else. */
    private Optional<ConfigHistoryItem.Write> latestUncompacted(KeyRange layer, long compacted) {
        NavigableSet<Long> revisions = new TreeSet<>();
        read.scan(Keyspace.CONFIG, layer, false, (path, entry) -> {
            revisions.add(entry.modRevision());
            return true;
        });
        for (int i = 0; i < RELEASES_MAX && !revisions.isEmpty() && revisions.last() >= compacted; i++) {
            long revision = revisions.removeLast();
            List<ConfigHistoryItem> release = read.view()
                    .revision(revision)
                    .map(record -> ConfigHistoryItem.of(read.view(), record, layer))
                    .orElse(List.of());
            Optional<ConfigHistoryItem.Write> found = byPipeline(release);
            if (found.isPresent()) {
                return found;
            }
            release.forEach(item -> read.view()
                    .at(Keyspace.CONFIG, item.path(), revision - 1)
                    .ifPresent(previous -> revisions.add(previous.modRevision())));
        }
        return Optional.empty();
    }

    private Optional<ConfigHistoryItem.Write> latestArchived(KeyRange layer, long compacted) {
        List<ConfigHistoryItem.Write> found = new ArrayList<>();
        int[] examined = {0};
        ArchivedHistory.visit(read.view(), layer, Math.max(1, compacted), release -> {
            byPipeline(release).ifPresent(found::add);
            return found.isEmpty() && ++examined[0] < RELEASES_MAX;
        });
        return found.stream().findFirst();
    }

    /** All writes of a release have the same author and comment, but a deletion by a roll-out does not record the comment. */
    private Optional<ConfigHistoryItem.Write> byPipeline(List<ConfigHistoryItem> release) {
        return release.stream()
                .filter(ConfigHistoryItem.Write.class::isInstance)
                .map(ConfigHistoryItem.Write.class::cast)
                .max(Comparator.comparing(write -> write.source().isPresent()))
                .filter(write -> write.source()
                                .filter(source -> source.comment().startsWith(COMMENT))
                                .isPresent()
                        || isPipeline(write.author()));
    }

    private boolean isPipeline(String author) {
        return exemptUsers.contains(author)
                || Access.user(read.view(), author, read.revision())
                        .filter(user -> user.binding() instanceof UserBinding.Workload
                                || user.roles().contains(ROLE))
                        .isPresent();
    }
}
