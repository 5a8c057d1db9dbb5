package dev.parley.coordination.config.fleet;

import dev.parley.store.data.MapView;

/** Knows which instances read the configuration from the cluster's nodes. Implementations are thread-safe, and may wait a few seconds. */
public interface InstanceDirectory {
    /** The instances that are connected now. */
    LiveInstances fleet(MapView view);

    /** At least one instance for each target that was read recently from a running node. */
    LiveInstances recentReaders(MapView view);
}
