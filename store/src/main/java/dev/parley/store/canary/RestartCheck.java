package dev.parley.store.canary;

import dev.parley.store.command.RolloutCommand.NoteStart;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.Rollouts;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that a value which needs a restart is tried only by a start. A stage pauses until each part has an instance that needs no restart,
 * and is then extended until that instance has stayed. Afterwards, the other instances count as healthy without a restart.
 *
 * <p>A scheduler often gives the successor of a canary a new name, which a census would find only after the successor has started with the
 * stable value. The next instance to start is therefore picked before it gets its first values.
 */
public final class RestartCheck {
    private final StageEvidence evidence;
    private final TargetRules rules;

    /** The parts that hold up the roll-out. */
    private final List<Census.Group> lacking;

    RestartCheck(StageEvidence evidence, TargetRules rules, TargetMarks marks) {
        this.evidence = evidence;
        this.rules = rules;
        this.lacking = rules.census().parts().stream()
                .filter(part -> rules.needsCanary(part.target())
                        && evidence.of(part).starts().isLacking())
                .filter(part -> !marks.tried().contains(part.name()))
                .filter(part -> !marks.accepted().containsKey(part.target().name()))
                .toList();
    }

    public static RestartCheck of(MapView view, long revision, Rollout rollout) {
        TargetRules rules = TargetRules.of(view, revision, rollout);
        return new RestartCheck(
                new StageEvidence(view, rollout, rules.census(), false), rules, TargetMarks.of(view, rollout.id()));
    }

    /** Whether the roll-out may want a starting instance. Unlike {@link #picks}, this reads no reports. */
    public static boolean mayPick(MapView view, Rollout rollout) {
        return RolloutPart.NEEDS_RESTART.read(view, rollout.id()).isPresent()
                && Rollouts.hasTargets(view, rollout.id())
                && (rollout.state() == Rollout.State.RUNNING || PauseCause.RESTART.hasPaused(view, rollout));
    }

    /** Whether the starting instance becomes a canary. A value that keeps ending its canaries gets no further ones. */
    public static boolean picks(MapView view, long revision, NoteStart start) {
        var client = new ConfigClient(start.client(), start.labels());
        return Rollouts.findLazily(view, start.rollout())
                .filter(rollout -> mayPick(view, rollout))
                .filter(rollout -> !TargetMarks.of(view, rollout.id()).tried().contains(start.target()))
                .filter(rollout ->
                        rollout.passage().since(view, client, revision).isEmpty())
                .filter(rollout -> of(view, revision, rollout).wants(rollout, start))
                .isPresent();
    }

    private boolean wants(Rollout rollout, NoteStart start) {
        return withoutCandidate()
                .filter(part -> part.target().name().equals(start.target())
                        && part.part().startsWith(start.uses()))
                .anyMatch(part -> !keepsLeaving(part) && hasLabels(rollout, part, start.labels()));
    }

    /** A part that the stage has missed got its canary by the labels of the next step, and so does the successor. */
    private boolean hasLabels(Rollout rollout, Census.Group part, List<String> labels) {
        int next = rollout.begun().size();
        boolean wasMissed = starts(part).isNeededByPick()
                && part.sample().stream().noneMatch(candidate -> candidate.matches(next - 1));
        return labels.containsAll(rollout.currentStage().audience().labels())
                || (wasMissed
                        && (rollout.isLastStage()
                                || labels.containsAll(rollout.plan()
                                        .stages()
                                        .get(next)
                                        .audience()
                                        .labels())));
    }

    /** Whether a stage that has paused for a restart has nothing left to ask of this target. */
    public boolean hasCandidateIn(String target) {
        return withoutCandidate().noneMatch(part -> part.target().name().equals(target));
    }

    /** The targets that a person accepts by continuing. Any writer can continue, so those under a protection must be named instead. */
    public List<Target> releasable(boolean isEmergency) {
        return withoutCandidate()
                .map(Census.Group::target)
                .filter(target -> isEmergency || !rules.isStaged(target))
                .toList();
    }

    Optional<StageDecision> missingStart(int stage) {
        if (lacking.stream().anyMatch(this::keepsLeaving)) {
            return StageJudge.pauseOnce(
                    PauseCause.DEPARTURES,
                    "canaries keep leaving stage " + stage
                            + " after they have started with the value; find out why, then continue or abort");
        }
        List<Census.Group> waiting = withoutCandidate().toList();
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        List<String> clients = waiting.stream()
                .flatMap(part -> starts(part).toRestart().stream().limit(1))
                .distinct()
                .toList();
        String action =
                clients.isEmpty() ? "start an instance in stage " + stage : "restart " + StageJudge.abbreviate(clients);
        boolean isStaged = waiting.stream().anyMatch(part -> rules.isStaged(part.target()));
        return Optional.of(new StageDecision.Pause(
                PauseCause.RESTART,
                "only a start can try the value; " + action + ", or continue" + (isStaged ? " with --untried" : "")
                        + " to accept the risk",
                List.of()));
    }

    Optional<StageDecision> missingStay() {
        if (lacking.stream().anyMatch(part -> !starts(part).hasHealthySession())) {
            return Optional.of(StageDecision.WAIT);
        }
        return lacking.stream()
                .map(part -> starts(part).stays().missingCanaryMillis())
                .max(Long::compare)
                .map(millis -> new StageDecision.Extend(millis, Collections.emptySortedMap()));
    }

    private Stream<Census.Group> withoutCandidate() {
        return lacking.stream().filter(part -> !starts(part).hasLiveSession());
    }

    private boolean keepsLeaving(Census.Group part) {
        return starts(part).stays().keepLeaving(true);
    }

    private StartEvidence starts(Census.Group part) {
        return evidence.of(part).starts();
    }
}
