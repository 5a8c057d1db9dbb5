package dev.parley.client;

import java.util.List;

/** What a {@link KeyWatch} tells. */
public sealed interface WatchEvent {
    /** All changes of one revision to the keys that are watched. */
    record Changed(long revision, List<KeyChange> changes) implements WatchEvent {
        /** Copies the changes. */
        public Changed {
            changes = List.copyOf(changes);
        }
    }

    /**
     * Revisions that were not told yet are gone, because the cluster has given up its history before this one, or because its data has
     * been replaced. It is the last event of a watch. List the keys, and watch them from the revision after that of the list.
     */
    record Compacted(long revision) implements WatchEvent {}
}
