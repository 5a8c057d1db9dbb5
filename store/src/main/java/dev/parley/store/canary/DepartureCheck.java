package dev.parley.store.canary;

import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Census;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Decides what follows from the canaries that have left a stage. An instance serves one decision of a {@link StageJudge}. */
final class DepartureCheck {
    private final StageEvidence evidence;
    private final CanaryPicker picker;
    private final int stage;
    private final Set<String> failed = new HashSet<>();

    DepartureCheck(StageEvidence evidence, CanaryPicker picker, int stage) {
        this.evidence = evidence;
        this.picker = picker;
        this.stage = stage;
    }

    /**
     * @param parts those that can hold up the stage
     * @param isEligible tests whether the labels of the stages allow an instance to take over
     */
    Optional<StageDecision> decide(List<Census.Group> parts, Predicate<Census.Candidate> isEligible) {
        List<Census.Group> affected = parts.stream()
                .filter(part -> evidence.of(part).stays().hasDepartures())
                .toList();
        List<Census.Group> unsteady =
                affected.stream().filter(this::keepsLosingCanaries).toList();
        if (!unsteady.isEmpty() || evidence.ofStage().stays().keepLeaving(false)) {
            return pause(unsteady, "canaries keep leaving stage " + stage);
        }
        List<Census.Group> deserted = affected.stream()
                .filter(part -> !evidence.of(part).hasLiveClient())
                .toList();
        if (deserted.stream()
                .anyMatch(part -> evidence.awaitsRestart(evidence.of(part)) || evidence.awaitsCanary(part, picker))) {
            return Optional.of(StageDecision.WAIT);
        }
        List<Census.Group> withoutSuccessor = new ArrayList<>();
        for (Census.Group part : deserted) {
            if (evidence.of(part).stays().mayHaveCrashed() && !picker.pickOne(part, evidence, isEligible)) {
                withoutSuccessor.add(part);
            }
        }
        if (!withoutSuccessor.isEmpty()) {
            return pause(
                    withoutSuccessor,
                    "a canary may have crashed in stage " + stage + ", and no new instance took over");
        }
        // The stage is extended by the rest once the successors have reported.
        return picker.picks().isEmpty()
                ? Optional.empty()
                : Optional.of(new StageDecision.Extend(Limits.STAGE_MIN.toMillis(), picker.picks()));
    }

    /** The names of the parts for which the stage pauses, and of their targets. */
    Set<String> failed() {
        return failed;
    }

    private boolean keepsLosingCanaries(Census.Group part) {
        GroupEvidence own = evidence.of(part);
        return own.stays().keepLeaving(picker.hasOlderBystander(part)) || own.hasTooManyCrashLoops();
    }

    private Optional<StageDecision> pause(List<Census.Group> parts, String what) {
        parts.forEach(part -> failed.addAll(List.of(part.name(), part.target().name())));
        List<GroupEvidence> groups = parts.isEmpty()
                ? List.of(evidence.ofStage())
                : parts.stream().map(evidence::of).toList();
        List<String> departures = groups.stream()
                .flatMap(group -> group.stays().departures().reversed().stream())
                .distinct()
                .map(departure -> departure.client() + " left after " + departure.lifeMillis() / 1_000 + " s")
                .toList();
        return StageJudge.pauseOnce(
                PauseCause.DEPARTURES,
                what + ": " + StageJudge.abbreviate(departures) + "; find out why, then continue or abort");
    }
}
