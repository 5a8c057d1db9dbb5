package dev.parley.store.canary;

import dev.parley.store.canary.StageDecision.Extend;
import dev.parley.store.canary.StageDecision.Pause;
import dev.parley.store.canary.StageDecision.Stop;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.QueryVerdict;
import dev.parley.store.rollout.TrialTiming;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Reader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides what becomes of a stage whose time is over. An instance only reads the state, and serves one decision.
 *
 * <p>The {@linkplain dev.parley.store.canary package} explains the terms and the order of the checks.
 *
 * <p>Reasons count targets but never name them, because events show reasons to users who may not read every service.
 */
public final class StageJudge {
    private static final int NAMES_SHOWN_MAX = 5;

    /** Several times as long as the leader waits for a node that does not respond. */
    private static final long CENSUS_TIMEOUT_MILLIS = 120_000;

    private final MapView view;
    private final long revision;
    private final Rollout rollout;
    private final Census census;
    private final TrialTiming timing;
    private final long age;
    private final int stage;
    private final long canaryMillis;
    private final StageEvidence evidence;
    private TargetMarks marks;

    /** @param revision the newest one */
    public StageJudge(MapView view, long revision, Rollout rollout) {
        this.view = view;
        this.revision = revision;
        this.rollout = rollout;
        this.census = Rollouts.census(view, rollout.id()).orElseThrow();
        this.timing = Rollouts.timing(view, rollout.id());
        this.age = ClusterClock.ageMillis(view);
        this.stage = rollout.begun().size();
        this.canaryMillis = rollout.plan().stages().getFirst().length().toMillis();
        this.evidence = new StageEvidence(view, rollout, census, true);
        this.marks = TargetMarks.of(view, rollout.id());
    }

    public StageDecision decide() {
        if (evidence.awaitsReport()) {
            return StageDecision.WAIT;
        }
        TargetRules rules = TargetRules.of(view, revision, rollout);
        marks = marks.after(evidence, census, rules);
        var restarts = new RestartCheck(evidence, rules, marks);
        StageDecision decision = missingCensus()
                .or(() -> failures(rules, restarts))
                .or(restarts::missingStay)
                .or(() -> missingTime(rules))
                .or(() -> untriedParts(rules))
                .orElse(StageDecision.PASS);
        boolean isObjection = decision instanceof Pause || decision instanceof Stop;
        return isObjection && timing.isRecovering(age) ? StageDecision.WAIT : decision;
    }

    /** The marks to store after a decision other than waiting. */
    public TargetMarks marks() {
        return marks;
    }

    /** The clients that the decision gives up on, with their overdue sessions marked. */
    public List<Reader> vanished() {
        return evidence.vanished();
    }

    private Optional<StageDecision> missingCensus() {
        boolean isFresh = census.isComplete() && Rollouts.censusAge(view, rollout.id()) >= rollout.due();
        if (isFresh || PauseCause.CENSUS.isExcused(view, rollout)) {
            return Optional.empty();
        }
        return age < Math.max(rollout.due(), timing.outageAge()) + CENSUS_TIMEOUT_MILLIS
                ? Optional.of(StageDecision.WAIT)
                : pauseOnce(
                        PauseCause.CENSUS,
                        "the leader could not list all instances at the end of stage " + stage
                                + "; continue with those that it knows, or abort");
    }

    private Optional<StageDecision> failures(TargetRules rules, RestartCheck restarts) {
        return failedClients()
                .or(() -> restarts.missingStart(stage))
                .or(() -> departures(rules))
                .or(() -> hasLabels() ? emptyStage(rules) : Optional.empty())
                .or(this::failedQuery);
    }

    private Optional<StageDecision> untriedParts(TargetRules rules) {
        return missingCanaries(rules).or(() -> uncoveredTargets(rules)).or(() -> emptyStage(rules));
    }

    private Optional<StageDecision> failedClients() {
        if (rollout.plan().silent().isReachedBy(evidence.silent(), evidence.readers())) {
            return Optional.of(
                    new Stop(evidence.silent() + " of " + evidence.readers() + " clients that read it did not report"));
        }
        if (!evidence.hasLostTooMany()) {
            return Optional.empty();
        }
        String names = abbreviate(evidence.vanished().stream().map(Reader::name).toList());
        return Optional.of(new Pause(
                PauseCause.VANISHED,
                names + " stopped reporting in stage " + stage + "; find out why, then continue or abort",
                evidence.ofStage().isEmpty() ? List.of(PauseCause.NO_READERS) : List.of()));
    }

    private Optional<StageDecision> departures(TargetRules rules) {
        var picker = new CanaryPicker(view, rollout, revision + 1);
        var check = new DepartureCheck(evidence, picker, stage);
        // A deserted stage needs a successor with its own labels, and from any target.
        Optional<StageDecision> decision = evidence.ofStage().hasLiveClient()
                ? check.decide(neededParts(rules), candidate -> picker.isInStage(candidate) || isInNextStep(candidate))
                : check.decide(census.parts(), picker::isInStage);
        marks = marks.failing(check.failed());
        return decision;
    }

    /**
     * A departure may be a crash, so like a rejection it matters in any environment. A person can accept a target whose instances never
     * stay, once the stage has paused for them.
     */
    private List<Census.Group> neededParts(TargetRules rules) {
        boolean hasPaused = PauseCause.DEPARTURES.isExcused(view, rollout);
        return census.parts().stream()
                .filter(part -> rules.needsCanary(part.target())
                        || evidence.of(part).stays().hasDepartures())
                .filter(part -> !(hasPaused
                        && marks.accepted().containsKey(part.target().name())))
                .toList();
    }

    private boolean hasLabels() {
        return !rollout.currentStage().audience().labels().isEmpty();
    }

    /** A first stage for everybody is a person's decision against canaries. */
    private boolean skipsCanaries() {
        return census.onlyReseals()
                || rollout.plan().stages().getFirst().audience().isEverybody();
    }

    private Optional<StageDecision> emptyStage(TargetRules rules) {
        GroupEvidence clients = evidence.ofStage();
        if (!clients.isEmpty() || census.onlyReseals() || isAcceptedWithoutInstances(rules)) {
            return Optional.empty();
        }
        var picker = new CanaryPicker(view, rollout, revision + 1);
        if (clients.hasStartingClient()
                || census.parts().stream().anyMatch(part -> evidence.awaitsCanary(part, picker))) {
            return Optional.of(StageDecision.WAIT);
        }
        if (!picker.replaceCanaries(census, evidence).picks().isEmpty()) {
            long missing = clients.missingMillis(rollout.currentStage().length().toMillis());
            return Optional.of(new Extend(Math.max(missing, Limits.STAGE_MIN.toMillis()), picker.picks()));
        }
        if (PauseCause.NO_READERS.isExcused(view, rollout)) {
            return Optional.empty();
        }
        if (clients.wasRead()) {
            return pauseOnce(
                    PauseCause.NO_READERS,
                    "no instance is left in stage " + stage + "; start one, then continue or abort");
        }
        boolean needsReaders = !skipsCanaries()
                || hasLabels()
                || rollout.plan().silent().amount() > 0
                || rollout.plan().healthQuery().isPresent();
        String labels = hasLabels()
                ? "its labels (" + abbreviate(rollout.currentStage().audience().labels()) + ") and "
                : "";
        return needsReaders && !Rollouts.tally(view, rollout.id()).isFull()
                ? pauseOnce(
                        PauseCause.NO_READERS,
                        "no client read stage " + stage + "; check " + labels
                                + "that clients send their names and get the changed values, then continue or abort")
                : Optional.empty();
    }

    /** Whether people have already accepted that nobody will run the value. */
    private boolean isAcceptedWithoutInstances(TargetRules rules) {
        List<Census.Group> needed = census.groups().stream()
                .filter(group -> rules.needsCanary(group.target()))
                .toList();
        return !needed.isEmpty()
                && needed.stream()
                        .allMatch(group -> group.instances() == 0
                                && rules.acceptance(group.target(), marks).isPresent());
    }

    private Optional<StageDecision> failedQuery() {
        if (rollout.plan().healthQuery().isEmpty()) {
            return Optional.empty();
        }
        QueryVerdict verdict = Rollouts.verdict(view, rollout.id());
        boolean isFresh = verdict.age() >= rollout.due();
        if (!isFresh && age < timing.reportDeadline(rollout.due())) {
            return Optional.of(StageDecision.WAIT);
        }
        Optional<String> objection = isFresh
                ? verdict.objection(age)
                : Optional.of("the leader did not evaluate it, and may lack the setting prometheus.url");
        return objection.map(why -> new Pause(
                PauseCause.HEALTH_QUERY,
                "the health query did not pass at the end of stage " + stage + ": " + why
                        + "; continue to evaluate it again, or abort",
                List.of()));
    }

    /** Extends the stage until an instance has stayed, and the health query has passed, for its whole duration. */
    private Optional<StageDecision> missingTime(TargetRules rules) {
        GroupEvidence clients = evidence.ofStage();
        long missing = Math.max(
                clients.hasHealthyClient()
                        ? clients.missingMillis(rollout.currentStage().length().toMillis())
                        : 0,
                QueryCoverage.of(view, rollout.id())
                        .map(QueryCoverage::missingMillis)
                        .orElse(0L));
        for (Census.Group part : neededParts(rules)) {
            missing = Math.max(missing, evidence.of(part).missingSuccessorMillis());
        }
        return missing > 0 ? Optional.of(new Extend(missing, Collections.emptySortedMap())) : Optional.empty();
    }

    private Optional<StageDecision> missingCanaries(TargetRules rules) {
        if (skipsCanaries()) {
            return Optional.empty();
        }
        var picker = new CanaryPicker(view, rollout, revision + 1);
        List<Census.Group> untested = neededParts(rules).stream()
                .filter(group -> !isTried(group) && isReachedNext(group, picker))
                // A further running instance could not try a value that needs a start.
                .filter(group -> !evidence.of(group).starts().isLacking())
                .toList();
        List<Census.Group> withoutCanary = new ArrayList<>();
        long missing = 0;
        for (Census.Group group : untested) {
            GroupEvidence own = evidence.of(group);
            long remaining = own.missingCanaryMillis();
            if (remaining > 0 && own.hasLiveClient()) {
                missing = Math.max(missing, remaining);
            } else if (own.hasStartingClient() || evidence.awaitsCanary(group, picker)) {
                return Optional.of(StageDecision.WAIT);
            } else if (group.instances() > 0 && !own.hasSilentClient()) {
                withoutCanary.add(group);
            }
        }
        List<Census.Group> stuck = new ArrayList<>();
        for (Census.Group group : withoutCanary) {
            if (picker.pickOne(group, evidence, this::isInNextStep)) {
                missing = canaryMillis;
            } else if (rules.acceptance(group.target(), marks).isEmpty()) {
                stuck.add(group);
            }
        }
        if (missing > 0) {
            return Optional.of(new Extend(missing, picker.picks()));
        }
        boolean isStaged = stuck.stream().anyMatch(group -> rules.isStaged(group.target()));
        return stuck.isEmpty() || (!isStaged && PauseCause.UNTRIED.isExcused(view, rollout))
                ? Optional.empty()
                : pauseOnce(
                        PauseCause.UNTRIED,
                        "no instance of "
                                + targets(stuck.stream()
                                        .map(Census.Group::target)
                                        .distinct()
                                        .count()) + " has confirmed the value; start one"
                                + (isStaged ? " or accept the risk with --untried" : "") + ", then continue, or abort");
    }

    private boolean isTried(Census.Group group) {
        return marks.tried().contains(group.name());
    }

    /** Labels are obeyed: a target waits for its canary until a stage would reach one of its instances anyway. */
    private boolean isReachedNext(Census.Group group, CanaryPicker picker) {
        return rollout.isLastStage()
                || group.sample().stream()
                        .anyMatch(candidate -> isInNextStep(candidate) && !picker.hasValue(candidate));
    }

    private boolean isInNextStep(Census.Candidate candidate) {
        return rollout.isLastStage() || candidate.matches(stage);
    }

    /** Any writer can continue a roll-out, so continuing must not waive the canary that a protection requires. */
    private Optional<StageDecision> uncoveredTargets(TargetRules rules) {
        Predicate<Census.Group> getsCanaryLater = group -> !rollout.isLastStage()
                && group.instances() > 0
                && !evidence.of(group.target()).hasSilentClient();
        Function<Census.Group, Optional<TargetRules.Cover>> covers = rules.covers(marks);
        Predicate<Census.Group> isCoveredLater = rules.coveredByCanary(marks, getsCanaryLater);
        long uncovered = census.groups().stream()
                .filter(group -> rules.isStaged(group.target()) && !isTried(group) && !getsCanaryLater.test(group))
                .filter(group -> covers.apply(group).isEmpty() && !isCoveredLater.test(group))
                .count();
        return uncovered == 0 || census.onlyReseals()
                ? Optional.empty()
                : Optional.of(new Pause(
                        PauseCause.UNTRIED,
                        "no instance can try the value for " + targets(uncovered)
                                + " under protection; start one or accept the risk with --untried, then continue, or abort",
                        List.of()));
    }

    static Optional<StageDecision> pauseOnce(PauseCause cause, String reason) {
        return Optional.of(new Pause(cause, reason, List.of(cause)));
    }

    private static String targets(long count) {
        return count + (count == 1 ? " target" : " targets");
    }

    static String abbreviate(List<String> names) {
        return names.size() <= NAMES_SHOWN_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_SHOWN_MAX)) + " and " + (names.size() - NAMES_SHOWN_MAX)
                        + " more";
    }
}
