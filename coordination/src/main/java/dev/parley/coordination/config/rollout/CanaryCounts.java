package dev.parley.coordination.config.rollout;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Target;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.stream.Stream;

/** How many clients of each target have got the values of a roll-out, and how many of them have rejected these. */
public final class CanaryCounts {
    private final Multiset<String> canaries = HashMultiset.create();
    private final Multiset<String> rejected = HashMultiset.create();

    public CanaryCounts(MapView view, Rollout rollout) {
        Rollouts.readers(view, rollout.id(), reader -> {
            List<String> names = targetsOf(reader);
            canaries.addAll(names);
            if (reader.said() == Rollouts.Said.REJECTED) {
                rejected.addAll(names);
            }
            return true;
        });
    }

    public int canaries(Target target) {
        return canaries.count(target.name());
    }

    public int rejected(Target target) {
        return rejected.count(target.name());
    }

    /** A client that has not been seen to read layers reads plain paths. */
    private static List<String> targetsOf(Rollouts.Reader reader) {
        List<String> targets = Stream.concat(
                        reader.targets().stream(), reader.sessions().stream().map(TrialSession::target))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return targets.isEmpty() ? List.of(Target.PATHS.name()) : targets;
    }
}
