package dev.parley.http.api.maintenance;

import dev.parley.store.log.LogIndex;
import dev.parley.store.table.Checkpoint;
import dev.parley.store.table.MaintenanceLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Where the durable state of this node can be had as files. Any thread. */
@FunctionalInterface
public interface Checkpoints {
    /** Of a node that has no files. */
    Checkpoints NONE = (least, patience) -> Optional.empty();

    /**
     * Waits until everything up to an entry is durable here; the caller closes what it gets.
     *
     * @param least the entry; this node has applied it
     * @return empty when there are no tables, or the time ran out first
     */
    Optional<Checkpoint> durable(LogIndex least, Duration patience);

    /** Where files may be written that are needed for a moment only. */
    default Path scratch() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /** For whoever is about to read them all. */
    default MaintenanceLock turns() {
        return MaintenanceLock.FREE;
    }

    /**
     * Has the files replaced by those of another node, because of what was found in them.
     *
     * @param store whose files were read; when others are in their place by now, nothing happens
     */
    default void giveUp(UUID store, String why) {}

    /** Starts the background scrub ahead of its schedule, because a file seems to be damaged. */
    default void requestScrub() {}
}
