package dev.parley.http.api.cluster;

import dev.parley.coordination.zookeeper.voters.VoterCount;
import java.util.Optional;

/** The voters of the embedded ensemble, as this node sees them. Thread-safe. */
public interface Voters {

    /** For a node without an embedded ensemble. */
    Voters NONE = Optional::empty;

    /** Returns at once. Empty if the ensemble is external, or if this node has not reached it since it started. */
    Optional<VoterCount> count();

    /** Whether this node runs in its stored ensemble although {@code zookeeper.embedded.peers} says something else. */
    default boolean overridesPeers() {
        return false;
    }
}
