package dev.parley.http.api.cluster;

import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import java.time.Duration;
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

    /** Whether the voters have changed since the cluster was founded. */
    default boolean haveChanged() {
        return false;
    }

    /** Waits until the change is committed, or the timeout has passed. */
    default ChangeResult change(VoterChange change, Duration timeout) {
        return new ChangeResult.Refused("the cluster uses an external ZooKeeper");
    }

    /** Each reason is a sentence without its full stop. */
    sealed interface ChangeResult {

        record Committed() implements ChangeResult {}

        /** Nothing was changed. */
        record Refused(String reason) implements ChangeResult {}

        /** Nothing was changed, because this node does not reach the ensemble. */
        record Unavailable() implements ChangeResult {}

        /** The change was requested, and may have been committed since this node last looked. */
        record Unknown(String reason) implements ChangeResult {}
    }
}
