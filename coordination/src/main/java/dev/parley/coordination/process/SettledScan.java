package dev.parley.coordination.process;

import dev.parley.coordination.process.ProcessHost.Held;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A scan of all processes that found nothing to do. A node asks the cluster several times a second, and with many idle processes, a scan
 * after each response would take a noticeable part of a processor.
 *
 * @param change completes when a process changes, or when the scan is too old
 */
record SettledScan(List<LiveMember> members, List<Held> held, CompletableFuture<Replica.Change> change) {
    /** The longest validity, in scan intervals. A cluster with few processes thus scans after every response. */
    private static final int INTERVALS_MAX = 40;

    static SettledScan of(Replica replica, StateView view, List<Held> held) {
        var change = new CompletableFuture<Replica.Change>();
        Duration validity = PlacementPlanner.scanInterval(view).multipliedBy(INTERVALS_MAX);
        replica.awaitFirstChange(
                Keyspace.PROCESS, KeyRange.ALL, view.position().revision(), validity, change::complete);
        return new SettledScan(LiveMembers.all(view), held, change);
    }

    /** A node loses its placements with its membership, which changes no key of a process. */
    boolean isValid(StateView view, List<Held> heldNow) {
        return !change.isDone() && held.equals(heldNow) && members.equals(LiveMembers.all(view));
    }
}
