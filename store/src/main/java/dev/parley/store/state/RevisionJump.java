package dev.parley.store.state;

import dev.parley.store.config.ConfigArchive;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.proof.HashingStateMap;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.ClusterState;
import java.util.List;
import java.util.function.Function;

/** Writes the first revision of a restored or recovered cluster, and records the {@link RevisionGap} below that revision. */
public final class RevisionJump {

    private RevisionJump() {}

    /**
     * @param tool appears in the history in place of a node's id
     * @param writes makes the changes of the new revision in the map that it is given, and returns them
     */
    public static void commit(StateMap map, RevisionGap gap, String tool, Function<StateMap, List<Change>> writes) {
        long before = gap.before();
        long revision = gap.next();
        var hashing = new HashingStateMap(map, before);
        var record = new RevisionRecord(
                revision, ClusterState.timeMillis(map), tool, "", List.copyOf(writes.apply(hashing)));
        hashing.record(record);
        if (ConfigArchive.since(map).isPresent()) {
            ConfigArchive.open(map, ConfigArchive.Retention.AGREED, before)
                    .add(ConfigHistoryItem.of(map, record, KeyRange.ALL));
        }
        RevisionGap.put(map, gap);
        SystemKeys.putNumber(map, SystemKeys.REVISION, revision);
        hashing.end();
    }
}
