package dev.parley.store.state;

import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Processes;
import dev.parley.store.view.RolloutPart;
import java.util.ArrayList;
import java.util.List;

/**
 * What becomes of a state that is to begin a new cluster. It keeps all that clients wrote and loses all that was about
 * the nodes, the log and the agreements of the old one:
 *
 * <ul>
 *   <li>writers, members with their durable reports, who is there, the events of the cluster, the leader and its epoch,
 *       the trim point, the leader's last tick;
 *   <li>what is being agreed or placed, see {@link #DROPPED};
 *   <li>roll-outs that are under way: every client gets its former value back;
 *   <li>what is left of each lease: everyone gets the whole ttl, because nobody knows how long the backup lay.
 * </ul>
 *
 * <p>These changes make one revision, see {@link RevisionJump}.
 */
public final class RestoreCleanup {
    /** Of the step itself, in the history. */
    private static final String NODE = "restore";

    /** Live keys that end with the old cluster. */
    private record Dropped(Keyspace keyspace, KeyRange range) {}

    private static final List<Dropped> DROPPED = List.of(
            new Dropped(Keyspace.PROPOSAL, KeyRange.ALL),
            new Dropped(Keyspace.PROCESS, KeyRange.prefix(Processes.PLACEMENTS)));

    private static final List<Bytes> DROPPED_CELLS = List.of(
            SystemKeys.WRITERS,
            SystemKeys.OPEN,
            SystemKeys.MEMBERS,
            SystemKeys.LEADERSHIP,
            SystemKeys.TRIM,
            SystemKeys.TICK,
            SystemKeys.LOG_BYTES,
            SystemKeys.LOG_BLOCKS,
            SystemKeys.PENDING,
            SystemKeys.VOTES,
            SystemKeys.COMPARED,
            SystemKeys.NEW_NAMES,
            SystemKeys.NAME_PAGES,
            SystemKeys.NEWEST_NAME_PAGE,
            SystemKeys.RESERVATIONS,
            SystemKeys.PROPOSAL_COUNT,
            SystemKeys.PROPOSALS_FROM,
            SystemKeys.LIVE_MEMBERS,
            SystemKeys.FORMED,
            SystemKeys.LAST_NODE,
            SystemKeys.PLACEMENT_OWNERS,
            SystemKeys.RESTARTS,
            SystemKeys.CAUSES,
            SystemKeys.PROCESS_TURNS,
            SystemKeys.EVENT_RING,
            SystemKeys.EVENTS,
            SystemKeys.LOGINS);

    private static final List<Bytes> HOOK_CELLS =
            List.of(SystemKeys.HOOK_RESULTS, SystemKeys.HOOK_BACKLOGS, SystemKeys.HOOKS_MISSED, SystemKeys.HOOKS_TOLD);

    private RestoreCleanup() {}

    /** Begins a new cluster {@link RevisionGap#SIZE} revisions ahead, and returns its first revision. */
    public static long begin(StateMap map) {
        long revision = ClusterState.revision(map) + RevisionGap.SIZE;
        begin(map, revision, false);
        return revision;
    }

    /**
     * Makes the state that of a new cluster, which begins at the given revision.
     *
     * @param isCopy whether the old cluster lives on, so that the new one must call no hook and start no process
     */
    public static void begin(StateMap map, long revision, boolean isCopy) {
        long before = ClusterState.revision(map);
        ConfigProposals.pending(map).forEach(id -> RolloutPart.removeAll(map, id));
        Holdings.PENDING_PROPOSALS.clear(map);
        DROPPED_CELLS.forEach(prefix -> removeCells(map, prefix));
        HOOK_CELLS.forEach(prefix -> removeCells(map, prefix));
        List<Leases.Lease> leases = new ArrayList<>();
        Leases.visit(map, leases::add);
        leases.forEach(lease -> Leases.put(map, lease.withLeft(lease.ttl())));
        RevisionJump.commit(map, new RevisionGap(ClusterState.revision(map), revision), NODE, hashing -> {
            List<Change> changes = new ArrayList<>(RolloutHandler.endAll(hashing, before, revision));
            DROPPED.forEach(dropped -> removeKeys(hashing, dropped, before, revision, changes));
            if (isCopy) {
                changes.addAll(silenceCopy(hashing, before, revision));
            }
            return changes;
        });
    }

    /** Deletes the hooks and stops the processes, as a part of a {@link RevisionJump}, and returns those changes. */
    public static List<Change> silenceCopy(StateMap map, long before, long revision) {
        // The workers belong to the original cluster, so the copy must not ask them to stop.
        removeCells(map, SystemKeys.WORKERS);
        removeCells(map, SystemKeys.WORKERS_BY_LEASE);
        List<Change> changes = new ArrayList<>();
        removeHooks(map, before, revision, changes);
        stopProcesses(map, before, revision, changes);
        return changes;
    }

    private static void removeHooks(StateMap map, long before, long revision, List<Change> changes) {
        removeKeys(map, new Dropped(Keyspace.HOOK, KeyRange.ALL), before, revision, changes);
        removeCells(map, SystemKeys.owner(AccessKind.HOOK.text(), ""));
        map.removeCell(SystemKeys.HOOK_COUNT);
        HOOK_CELLS.forEach(prefix -> removeCells(map, prefix));
    }

    private static void stopProcesses(StateMap map, long before, long revision, List<Change> changes) {
        for (Processes.Process process : Processes.list(map, "", CountedLimit.PROCESSES.ceiling())) {
            if (process.run()) {
                var change = new Change(Keyspace.PROCESS, Processes.keyOf(process.name()));
                Version.Live former =
                        map.liveAt(change.keyspace(), change.key(), before).orElseThrow();
                Bytes stopped = Processes.encode(process.steered(false, process.target(), process.avoid()));
                map.put(
                        change.keyspace(),
                        change.key(),
                        new Version.Live(
                                former.createRevision(),
                                revision,
                                former.version() + 1,
                                former.lease(),
                                former.contentType(),
                                stopped));
                changes.add(change);
            }
        }
    }

    /** A prefix may be the whole name of a single cell. */
    private static void removeCells(StateMap map, Bytes prefix) {
        List<Bytes> names = new ArrayList<>();
        map.cells(prefix, (name, content) -> names.add(name));
        names.forEach(map::removeCell);
    }

    private static void removeKeys(StateMap map, Dropped dropped, long before, long revision, List<Change> changes) {
        List<Key> keys = new ArrayList<>();
        map.scan(dropped.keyspace(), dropped.range(), before, false, (key, version) -> keys.add(key));
        for (Key key : keys) {
            map.put(dropped.keyspace(), key, new Version.Tombstone(revision));
            changes.add(new Change(dropped.keyspace(), key));
        }
    }
}
