package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutAuthors;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts the listed roll-outs, and chooses the one that makes room in a full list. */
final class ListedRollouts {
    private ListedRollouts() {}

    /** Counts a roll-out that has just begun, and returns the one that the caller must delete for it. */
    static Optional<Rollout> add(BatchContext run, Rollout rollout) {
        boolean isIndexed = run.formatLevel() >= EntryCodec.LEVEL_OF_SHARES;
        if (isIndexed) {
            RolloutAuthors.add(run.map(), run.unkept(), run.revision(), rollout);
        }
        long count = SystemKeys.number(run.map(), SystemKeys.ROLLOUT_COUNT, 0);
        if (count < Limits.ROLLOUTS_KEPT_MAX) {
            SystemKeys.putNumber(run.map(), SystemKeys.ROLLOUT_COUNT, count + 1);
            return Optional.empty();
        }
        Rollout forgotten = toForget(run);
        if (isIndexed) {
            RolloutAuthors.remove(run.map(), forgotten.id());
        }
        return Optional.of(forgotten);
    }

    private static Rollout toForget(BatchContext run) {
        if (Shares.evictsByHolder(run)) {
            Map<Long, String> ended = RolloutAuthors.all(run.unkept(), run.revision());
            Rollouts.underWay(run.map()).forEach(ended::remove);
            long id = ListEviction.oldestOfLargestHolder(List.copyOf(ended.entrySet()), Map.Entry::getValue)
                    .getKey();
            return Rollouts.find(run.map(), id).orElseThrow();
        }
        List<Rollout> oldest = new ArrayList<>(1);
        run.map().scan(Keyspace.CONFIG_ROLLOUT, KeyRange.ALL, run.revision(), false, (key, live) -> {
            Rollout found = Rollout.of(run.unkept(), live);
            if (!found.isUnderWay()) {
                oldest.add(found);
            }
            return oldest.isEmpty();
        });
        return oldest.getFirst();
    }
}
