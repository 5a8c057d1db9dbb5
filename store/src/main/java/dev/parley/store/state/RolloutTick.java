package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.stream.Stream;

/**
 * Moves the roll-outs on at a tick of the leader, so that they wait for no particular node.
 *
 * <p>A hundred large roll-outs can be due at once. From format level 24 on, a tick therefore stops once it has done a certain amount of
 * work, and the next tick continues with the roll-out that was left out. A roll-out that waits for evidence cannot starve the others.
 */
final class RolloutTick {
    /** Counts the clients that are judged, and the {@linkplain dev.parley.store.view.RolloutOutline#weight weight} of the changes. */
    static final int WORK_MAX = 10_000;

    private RolloutTick() {}

    /** Runs after the clock has advanced. */
    static void run(BatchContext run, long previousTickMillis, long tickMillis) {
        List<Long> underWay = Rollouts.underWay(run.map());
        if (run.hasTrials()) {
            underWay.forEach(id -> TrialHandler.noteOutage(run, find(run, id), previousTickMillis, tickMillis));
        }
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK) {
            serveInTurn(run, underWay);
            return;
        }
        if (run.hasTrials()) {
            underWay.forEach(id -> TrialHandler.judgeRestarts(run, id));
        }
        Rollouts.underWay(run.map()).forEach(id -> endStageIfDue(run, find(run, id)));
    }

    private static void serveInTurn(BatchContext run, List<Long> underWay) {
        long first = SystemKeys.number(run.map(), SystemKeys.ROLLOUT_TURN, 0);
        List<Long> inTurn = Stream.concat(
                        underWay.stream().filter(id -> id >= first).sorted(),
                        underWay.stream().filter(id -> id < first).sorted())
                .toList();
        long work = 0;
        for (long id : inTurn) {
            if (work >= WORK_MAX) {
                SystemKeys.putNumber(run.map(), SystemKeys.ROLLOUT_TURN, id);
                return;
            }
            work += serve(run, id);
        }
        if (first != 0) {
            run.map().removeCell(SystemKeys.ROLLOUT_TURN);
        }
    }

    /** Returns the work that it took. */
    private static long serve(BatchContext run, long id) {
        long before = run.revision();
        long work = TrialHandler.judgeRestarts(run, id);
        Rollout rollout = find(run, id);
        if (endStageIfDue(run, rollout)) {
            return work + Rollouts.tally(run.map(), id).readers() + rollout.weight();
        }
        return run.revision() == before ? work : work + rollout.weight();
    }

    private static boolean endStageIfDue(BatchContext run, Rollout rollout) {
        if (!rollout.isDue(ClusterClock.ageMillis(run.map()))) {
            return false;
        }
        if (Rollouts.hasTargets(run.map(), rollout.id())) {
            CanaryHandler.endStage(run, rollout);
        } else {
            LegacyStageReview.endStage(run, rollout);
        }
        return true;
    }

    private static Rollout find(BatchContext run, long id) {
        return Rollouts.findLazily(run.map(), id).orElseThrow();
    }
}
