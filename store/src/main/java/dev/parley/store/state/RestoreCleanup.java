package dev.parley.store.state;

import dev.parley.store.config.ConfigArchive;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.proof.HashingStateMap;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Processes;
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
 * <p>The revision goes up by {@link RevisionGap#SIZE}, and that revision is this step's own.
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
            SystemKeys.PROPOSAL_COUNT,
            SystemKeys.PROPOSALS_FROM,
            SystemKeys.LIVE_MEMBERS,
            SystemKeys.FORMED,
            SystemKeys.LAST_NODE,
            SystemKeys.CAUSES,
            SystemKeys.EVENT_RING,
            SystemKeys.EVENTS,
            SystemKeys.HOOKS_TOLD);

    private RestoreCleanup() {}

    /**
     * Makes the state that of a new cluster.
     *
     * @return its newest revision
     */
    public static long begin(StateMap map) {
        long before = ClusterState.revision(map);
        long revision = before + RevisionGap.SIZE;
        HashingStateMap hashing = new HashingStateMap(map, before);
        DROPPED_CELLS.forEach(prefix -> removeCells(map, prefix));
        List<Change> changes = new ArrayList<>(RolloutHandler.endAll(hashing, before, revision));
        DROPPED.forEach(dropped -> removeKeys(hashing, dropped, before, revision, changes));
        List<Leases.Lease> leases = new ArrayList<>();
        Leases.visit(map, leases::add);
        leases.forEach(lease -> Leases.put(map, lease.withLeft(lease.ttl())));
        RevisionRecord record =
                new RevisionRecord(revision, ClusterState.timeMillis(map), NODE, "", List.copyOf(changes));
        hashing.record(record);
        if (ConfigArchive.since(map).isPresent()) {
            ConfigArchive.open(map, ConfigArchive.Retention.AGREED, before)
                    .add(ConfigHistoryItem.of(map, record, KeyRange.ALL));
        }
        RevisionGap.put(map, new RevisionGap(before, revision));
        SystemKeys.putNumber(map, SystemKeys.REVISION, revision);
        hashing.end();
        return revision;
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
