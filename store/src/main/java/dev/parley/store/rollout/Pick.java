package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;

/**
 * How the cluster has corrected the stages of a roll-out for one client name. A pick is a cell of its own and not part of each {@link
 * PathTrail}, because a roll-out can have thousands of both. A pick only ever affects later revisions, so it needs no history.
 *
 * @param revision from which the client has the value, whatever the stages say; 0 if the client was not picked
 * @param skippedStages bit n is set if stage n, counted from 0, leaves the client out
 */
public record Pick(long revision, int skippedStages) {
    public static final Pick NONE = new Pick(0, 0);

    public static Pick of(MapView view, long rollout, String client) {
        return view.cell(SystemKeys.rolloutPick(rollout, client))
                .map(BinaryReader::new)
                .map(in -> new Pick(in.i64(), in.i32()))
                .orElse(NONE);
    }

    public void store(StateMap map, long rollout, String client) {
        map.putCell(
                SystemKeys.rolloutPick(rollout, client),
                new BinaryWriter(12).i64(revision).i32(skippedStages).toBytes());
    }

    public boolean isCanary() {
        return revision > 0;
    }

    public boolean skips(int stage) {
        return (skippedStages >> stage & 1) != 0;
    }

    public Pick asCanarySince(long since) {
        return new Pick(since, skippedStages);
    }

    public Pick skipping(int stage) {
        return new Pick(revision, skippedStages | 1 << stage);
    }
}
