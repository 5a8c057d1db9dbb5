package dev.parley.coordination.config.fleet;

import dev.parley.store.canary.RestartCheck;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialTiming;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The reports that the running roll-outs are waiting for. A node ends the waiting polls from which one is due, and so instances need no timer.
 *
 * @param age of the cluster's clock
 */
public record Confirmations(long age, Map<Long, Need> byRollout) {
    public static final Confirmations NONE = new Confirmations(0, Map.of());

    /**
     * @param dueAge when the time of the stage ended; 0 if it has not
     * @param replaced the sessions that must show that they are alive, because another one has appeared under their name
     * @param mayPickAtStart whether an instance that starts may become a canary
     */
    public record Need(long dueAge, TrialTiming timing, Set<String> replaced, boolean mayPickAtStart) {}

    public static Confirmations of(MapView view) {
        long age = ClusterClock.ageMillis(view);
        Map<Long, Need> needs = new HashMap<>();
        for (long id : Rollouts.underWay(view)) {
            Rollout rollout = Rollouts.find(view, id).orElseThrow();
            Set<String> replaced = Rollouts.restartedReaders(view, id).stream()
                    .filter(reader -> reader.said() != Rollouts.Said.REJECTED)
                    .flatMap(reader -> reader.sessions().stream())
                    .filter(session -> session.replacedAge().isPresent())
                    .map(TrialSession::id)
                    .collect(Collectors.toSet());
            needs.put(
                    id,
                    new Need(
                            rollout.isDue(age) ? rollout.due() : 0,
                            Rollouts.timing(view, id),
                            replaced,
                            RestartCheck.mayPick(view, rollout)));
        }
        return new Confirmations(age, needs);
    }

    public boolean mayPickAtStart() {
        return byRollout.values().stream().anyMatch(Need::mayPickAtStart);
    }

    /** @param reportAge when the waiting poll arrived */
    public boolean isDue(InstancePoll poll, String session, long reportAge) {
        for (long rollout : poll.received().map(VersionTag::rollouts).orElse(List.of())) {
            Need need = byRollout.get(rollout);
            if (need == null) {
                continue;
            }
            // An instance without a verdict holds the stage only for as long as it shows that it is alive.
            boolean mustRepeat = need.dueAge() > 0
                    && poll.verdict() != InstancePoll.Verdict.HEALTHY
                    && age - reportAge >= need.timing().intervalMillis();
            if (mustRepeat
                    || reportAge < Math.max(need.dueAge(), need.timing().outageAge())
                    || need.replaced().contains(session)) {
                return true;
            }
        }
        return false;
    }
}
