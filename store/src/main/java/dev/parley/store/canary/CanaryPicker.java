package dev.parley.store.canary;

import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.FirstDraw;
import dev.parley.store.rollout.Pick;
import dev.parley.store.view.Rollout;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses instances from the census. A percentage is a lottery for each name, which often draws none of a few instances, or all of them, so
 * the picker corrects it for each part of each target. An instance serves one decision on one thread.
 */
public final class CanaryPicker {
    private final MapView view;
    private final Rollout rollout;
    private final long revision;

    /** The first stage whose lottery counts. */
    private final int firstStage;

    private final SortedMap<String, Pick> changed = new TreeMap<>();

    /** @param revision the one at which the picks will take effect */
    public CanaryPicker(MapView view, Rollout rollout, long revision) {
        this.view = view;
        this.rollout = rollout;
        this.revision = revision;
        this.firstStage = FirstDraw.isPostponed(view, rollout.id()) ? 1 : 0;
    }

    /** The new picks, by client name. */
    public SortedMap<String, Pick> picks() {
        return changed;
    }

    /** Corrects the stage that begins at the picker's revision. */
    public CanaryPicker beginStage(Census census) {
        if (isPartial()) {
            census.parts().forEach(group -> fill(group, pool(group)));
            census.parts().forEach(this::leaveOneOut);
        }
        return this;
    }

    /**
     * Gives the running stage a canary for each target that has arrived, or whose canary has left. A canary that has merely disappeared is not
     * replaced, because a value that kills its canary would then kill one instance after the other.
     */
    public CanaryPicker refill(Census census) {
        if (isPartial() && census.parts().stream().anyMatch(group -> missing(group) > 0)) {
            var evidence = new StageEvidence(view, rollout, census, false);
            census.parts().stream()
                    // RestartCheck picks the successor of a canary that needed a restart.
                    .filter(group -> !evidence.of(group).starts().isLacking())
                    .filter(group -> group.sample().stream()
                            .map(Census.Candidate::client)
                            .collect(Collectors.toSet())
                            .containsAll(evidence.of(group).holders()))
                    .forEach(group -> fill(group, successors(group, evidence, this::isInStage)));
        }
        return this;
    }

    /** Gives a stage that has ended without any instance a new canary for each target in which none has failed. */
    CanaryPicker replaceCanaries(Census census, StageEvidence evidence) {
        if (isPartial()) {
            census.parts().stream()
                    .filter(group -> !evidence.of(group).hasFailures())
                    .forEach(group -> pickOne(group, evidence, this::isInStage));
        }
        return this;
    }

    private int stage() {
        return rollout.begun().size() - 1;
    }

    private boolean isPartial() {
        return rollout.currentStage().audience().percent() < Audience.EVERYBODY;
    }

    /** The target's instances that have the labels of the stage, in the order of the lottery. */
    private List<Census.Candidate> pool(Census.Group group) {
        return inOrder(group.sample().stream().filter(this::isInStage));
    }

    boolean isInStage(Census.Candidate candidate) {
        return candidate.matches(stage());
    }

    /**
     * The instances that may become the group's next canary, best first. After what may have been a crash, the instances that were already
     * running are spared. A deployment ends the old instances and an autoscaler the new ones, so only every other successor is preferably new.
     */
    private List<Census.Candidate> successors(
            Census.Group group, StageEvidence evidence, Predicate<Census.Candidate> isEligible) {
        Stays stays = evidence.of(group).stays();
        if (stays.keepLeaving(hasOlderBystander(group))) {
            return List.of();
        }
        boolean needsNew = stays.mayHaveCrashed();
        boolean prefersNew = stays.departuresInARow() % 2 == 1;
        return inOrder(group.sample().stream().filter(isEligible)).stream()
                .filter(candidate -> !needsNew || group.newcomers().contains(candidate.client()))
                .sorted(Comparator.comparing(
                        candidate -> prefersNew && !group.newcomers().contains(candidate.client())))
                .toList();
    }

    /** Whether an instance without the value has been there since the roll-out began. */
    boolean hasOlderBystander(Census.Group group) {
        return group.sample().stream()
                .anyMatch(
                        candidate -> !hasValue(candidate) && !group.newcomers().contains(candidate.client()));
    }

    private List<Census.Candidate> inOrder(Stream<Census.Candidate> candidates) {
        return candidates
                .map(candidate -> Map.entry(Audience.placeOf(rollout.id(), candidate.client()), candidate))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private long missing(Census.Group group) {
        List<Census.Candidate> pool = pool(group);
        int wanted = Math.max(1, Math.min(rollout.currentStage().audience().instances(), pool.size() - 1));
        return Math.min(wanted, pool.size())
                - pool.stream().filter(this::hasValue).count();
    }

    private void fill(Census.Group group, List<Census.Candidate> candidates) {
        long missing = Math.max(0, missing(group));
        candidates.stream()
                .filter(candidate -> !hasValue(candidate))
                .limit(missing)
                .toList()
                .forEach(this::pick);
    }

    private void leaveOneOut(Census.Group group) {
        List<Census.Candidate> pool = pool(group);
        if (pool.size() > 1 && pool.stream().allMatch(this::hasValue)) {
            pool.reversed().stream()
                    .filter(candidate -> !hasValue(candidate, stage()))
                    .findFirst()
                    .ifPresent(last -> changed.put(last.client(), pickOf(last).skipping(stage())));
        }
    }

    /**
     * Picks one of the target's instances that do not have the value yet.
     *
     * @return false if no such instance is eligible
     */
    boolean pickOne(Census.Group group, StageEvidence evidence, Predicate<Census.Candidate> isEligible) {
        Optional<Census.Candidate> first = successors(group, evidence, isEligible).stream()
                .filter(candidate -> changed.containsKey(candidate.client()) || !hasValue(candidate))
                .findFirst();
        first.ifPresent(this::pick);
        return first.isPresent();
    }

    private void pick(Census.Candidate candidate) {
        changed.put(candidate.client(), pickOf(candidate).asCanarySince(revision));
    }

    private Pick pickOf(Census.Candidate candidate) {
        Pick fresh = changed.get(candidate.client());
        return fresh != null ? fresh : Pick.of(view, rollout.id(), candidate.client());
    }

    boolean hasValue(Census.Candidate candidate) {
        return hasValue(candidate, stage() + 1);
    }

    /** Whether the instance was picked, or is reached by one of the first so many stages. */
    private boolean hasValue(Census.Candidate candidate, int stages) {
        Pick pick = pickOf(candidate);
        return pick.isCanary()
                || IntStream.range(firstStage, stages)
                        .anyMatch(stage -> candidate.matches(stage)
                                && !pick.skips(stage)
                                && rollout.plan()
                                        .stages()
                                        .get(stage)
                                        .audience()
                                        .draws(rollout.id(), candidate.client()));
    }
}
