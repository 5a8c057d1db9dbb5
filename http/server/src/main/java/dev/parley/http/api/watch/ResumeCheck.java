package dev.parley.http.api.watch;

import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Checks that this cluster can have sent the {@code Last-Event-ID} of a watch. A watch that resumes with an id of a former cluster would
 * silently miss every change up to that id. An id beyond this node's state proves nothing, because the node may lag, so only a
 * linearizable read decides. Used by the thread that serves the watch.
 */
final class ResumeCheck {
    /** The timeout of a check, and the time until the next one. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Replica replica;
    private final WatchFeed feed;
    private long unconfirmedId;

    /** @param id the id to check, or 0 if there is none */
    ResumeCheck(Replica replica, WatchFeed feed, long id) {
        this.replica = replica;
        this.feed = feed;
        this.unconfirmedId = id;
    }

    boolean isPending() {
        return unconfirmedId > 0;
    }

    /** If the id is void, returns the revision at which this cluster's history begins. Without a quorum, the check stays pending. */
    OptionalLong refute() {
        if (!isPending()
                || !replica.status().ready()
                || !(replica.readLinearizable(0, INTERVAL) instanceof Replica.Reading.Ready ready)) {
            return OptionalLong.empty();
        }
        try (StateView view = ready.view()) {
            if (unconfirmedId > feed.newestId(view)) {
                return OptionalLong.of(Math.max(1, ClusterState.compactionRevision(view)));
            }
        }
        unconfirmedId = 0;
        return OptionalLong.empty();
    }
}
