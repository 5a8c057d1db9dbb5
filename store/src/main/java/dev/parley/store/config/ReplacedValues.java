package dev.parley.store.config;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.Optional;

/** Looks up the values that an item of the history replaced, in the archive if the revision before the item is compacted. */
public final class ReplacedValues {

    private ReplacedValues() {}

    public sealed interface Replaced {
        /** @param since a revision at or before the one that wrote or staged the value */
        record Value(Bytes json, long since) implements Replaced {}

        record Absent() implements Replaced {}

        /** The history no longer says whether there was a value. */
        record Unknown() implements Replaced {}
    }

    /** The stable value of the item's path just before the item. */
    public static Replaced stable(MapView view, ConfigHistoryItem item) {
        MapView source = isCompactedBefore(view, item) ? new ArchivedConfig(view, ClusterState.revision(view)) : view;
        Optional<Version.Live> former;
        try {
            former = source.liveAt(Keyspace.CONFIG, item.path(), item.revision() - 1);
        } catch (ArchivedConfig.VersionGone gone) {
            return new Replaced.Unknown();
        }
        return former.<Replaced>map(
                        live -> new Replaced.Value(ConfigEntry.of(live).json(), live.modRevision()))
                .orElseGet(Replaced.Absent::new);
    }

    /** The value that a roll-out gave its clients until this step; absent if the roll-out deleted the path for them. */
    public static Replaced staged(MapView view, ConfigHistoryItem.RolloutStep step) {
        if (!isCompactedBefore(view, step)) {
            return staged(step, Rollouts.stagedValue(view, step.path(), step.revision() - 1));
        }
        return ArchivedHistory.stepBefore(view, step)
                .map(former -> staged(step, former.value()))
                .orElseGet(Replaced.Unknown::new);
    }

    private static Replaced staged(ConfigHistoryItem.RolloutStep step, Optional<Bytes> json) {
        return json.<Replaced>map(value -> new Replaced.Value(value, step.rollout()))
                .orElseGet(Replaced.Absent::new);
    }

    private static boolean isCompactedBefore(MapView view, ConfigHistoryItem item) {
        return item.revision() <= ClusterState.compactionRevision(view);
    }
}
