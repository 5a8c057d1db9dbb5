package dev.parley.store.log;

import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.UUID;

/**
 * Consecutive entries of the log that a node has applied.
 *
 * @param after the index before the first entry; for an empty page, the last index that the node has applied
 * @param completeUntilMillis every write that was acknowledged up to this Unix time is in this page or before it
 */
public record LogPage(UUID log, long after, long completeUntilMillis, List<AppliedEntry> entries) {
    public LogPage {
        entries = List.copyOf(entries);
    }

    /**
     * @param revision of the state after the entry
     * @param atMillis agreed time of the state after the entry; a continuous backup stores the writer's time instead, or the time at
     *     which it received the entry if that is earlier
     */
    public record AppliedEntry(long revision, long atMillis, Bytes content) {}

    /** The index of the last entry. */
    public long last() {
        return after + entries.size();
    }

    public LogPage completeUntil(long millis) {
        return new LogPage(log, after, millis, entries);
    }
}
