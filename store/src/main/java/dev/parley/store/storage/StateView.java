package dev.parley.store.storage;

import dev.parley.store.data.MapView;
import java.util.UUID;

/**
 * An immutable state to read from, at any revision from the compaction revision to the position's. Any thread. Holds
 * files until closed. Keys and cells are one snapshot: both are exactly as the log entry at the position left them.
 */
public interface StateView extends MapView, AutoCloseable {
    StateStore.Position position();

    /** The directory it reads from, which may have been replaced since. */
    UUID store();

    /**
     * A revision after which neither the configuration nor its roll-outs have changed in this state. The revision may be later than the
     * last change, so it differs between nodes and is suitable only for caches.
     */
    default long configUnchangedSince() {
        return position().revision();
    }

    /** As {@link #configUnchangedSince}, for the stable values alone. */
    default long stableConfigUnchangedSince() {
        return configUnchangedSince();
    }

    /** As {@link #configUnchangedSince}, for the processes and their placements. */
    default long processesUnchangedSince() {
        return position().revision();
    }

    /**
     * From now on, a read of this view that meets damage only throws, and the node does not give up its tables. This suits optional work
     * on a single node, which would otherwise stop serving for good.
     */
    default void keepTablesOnDamage() {}

    @Override
    void close();
}
