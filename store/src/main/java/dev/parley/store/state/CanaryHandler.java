package dev.parley.store.state;

import dev.parley.store.canary.CanaryPicker;
import dev.parley.store.canary.PauseCause;
import dev.parley.store.canary.QueryCoverage;
import dev.parley.store.canary.RestartCheck;
import dev.parley.store.canary.StageDecision;
import dev.parley.store.canary.StageJudge;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetMarks.Acceptance;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WithCensus;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.FirstDraw;
import dev.parley.store.rollout.Pick;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Stores the censuses of roll-outs, and carries out the decisions of the package {@code canary}. It ignores roll-outs without targets. */
final class CanaryHandler {
    private CanaryHandler() {}

    /** The census that comes with a proposal. Whether a reviewed change only reseals was established for its author. */
    static Optional<Census> censusOf(BatchContext run, Submission submission, Optional<Clearance> clearance) {
        Optional<Census> reviewed = reviewedCensus(run, clearance);
        return WithCensus.of(submission).map(WithCensus::census).map(census -> reviewed.map(
                        earlier -> census.withResealedAt(earlier.resealedAt()))
                .orElse(census));
    }

    private static Optional<Census> reviewedCensus(BatchContext run, Optional<Clearance> clearance) {
        return clearance.filter(Clearance::isReviewed).flatMap(present -> Rollouts.census(run.map(), present.review()));
    }

    /** Why the proposer may not accept the untried targets that the submission names. */
    static Optional<Outcome> acceptanceRefusal(BatchContext run, Submission submission, ConfigProposal proposal) {
        return WithCensus.of(submission)
                .filter(counted -> !counted.untried().isEmpty()
                        && ProtectionHandler.emergencyOf(submission).isEmpty())
                .flatMap(counted -> {
                    var rules =
                            new TargetRules(run.map(), run.revision(), proposal.paths(), counted.census(), List.of());
                    return rules.acceptanceRefusal(
                            rules.named(counted.untried()), submission.user(), proposal.author());
                });
    }

    static Optional<Outcome> acceptanceRefusal(
            BatchContext run, Rollout rollout, Submission submission, List<String> untried) {
        if (untried.isEmpty() || !Rollouts.hasTargets(run.map(), rollout.id())) {
            return Optional.empty();
        }
        TargetRules rules = TargetRules.of(run.map(), run.revision(), rollout);
        return rules.acceptanceRefusal(rules.named(untried), submission.user(), rollout.author());
    }

    /** Keeps the census and the accepted targets of a proposal until its commit. */
    static void proposed(BatchContext run, Submission submission, ConfigProposal proposal, Census census) {
        RolloutPart.CENSUS.write(run.map(), proposal.id(), census::writeTo);
        if (proposal.plan().isEmpty()) {
            return;
        }
        var rules = new TargetRules(run.map(), run.revision(), proposal.paths(), census, List.of());
        List<Target> listed = reviewedCensus(run, proposal.clearance()).stream()
                .flatMap(reviewed -> reviewed.groups().stream())
                .filter(group -> group.instances() == 0)
                .map(Census.Group::target)
                .toList();
        List<Target> named =
                rules.named(WithCensus.of(submission).map(WithCensus::untried).orElse(List.of()));
        List<Target> overridden = ProtectionHandler.emergencyOf(submission).isPresent()
                ? rules.untried(TargetMarks.NONE).stream()
                        .filter(rules::isStaged)
                        .toList()
                : List.of();
        TargetMarks.NONE
                .accepting(listed, Acceptance.BY_REVIEW)
                .accepting(named, Acceptance.by(submission.author()))
                .accepting(overridden, Acceptance.by(submission.author()))
                .store(run.map(), proposal.id());
    }

    /** Prepares the first stage, and returns the roll-out with the users who have accepted untried targets. */
    static Rollout begin(BatchContext run, Rollout rollout) {
        Optional<Census> census = Rollouts.census(run.map(), rollout.id());
        if (census.isEmpty()) {
            return rollout;
        }
        if (!census.get().isComplete() && rollout.currentStage().audience().percent() < Audience.EVERYBODY) {
            FirstDraw.postpone(run.map(), rollout.id());
        }
        RolloutPart.CENSUS_AGE.write(run.map(), rollout.id(), out -> out.i64(ClusterClock.ageMillis(run.map())));
        if (rollout.clearance().flatMap(Clearance::emergency).isPresent()) {
            waiveViolatedProtections(run, rollout);
        }
        beginStage(run, rollout);
        List<String> approvers = rollout.clearance().map(Clearance::approvers).orElse(List.of());
        return rollout.withUntriedAcceptedBy(
                new TreeMap<>(TargetMarks.of(run.map(), rollout.id()).accepted())
                        .values().stream()
                                .flatMap(by -> by.isByReview() ? approvers.stream() : Stream.of(by.user()))
                                .toList());
    }

    /** @param rollout with the stage that begins at the next revision */
    static void beginStage(BatchContext run, Rollout rollout) {
        Rollouts.census(run.map(), rollout.id()).ifPresent(census -> {
            store(
                    run,
                    rollout,
                    new CanaryPicker(run.map(), rollout, run.nextRevision())
                            .beginStage(census)
                            .picks());
            forgetDepartures(run, rollout);
            long millis = rollout.currentStage().length().toMillis();
            if (rollout.plan().healthQuery().isPresent()) {
                QueryCoverage.begin(millis, rollout.due() - millis).store(run.map(), rollout.id());
            }
        });
    }

    /**
     * Forgets the departures for which the roll-out has paused.
     *
     * @return the age before which the stage must not end, so that it does not pass between two lives of a crash loop
     */
    static long resume(BatchContext run, Rollout paused) {
        if (!PauseCause.of(run.map(), paused).equals(Optional.of(PauseCause.DEPARTURES))) {
            return 0;
        }
        forgetDepartures(run, paused);
        return Rollouts.timing(run.map(), paused.id()).reportDeadline(ClusterClock.ageMillis(run.map()));
    }

    private static void forgetDepartures(BatchContext run, Rollout rollout) {
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_STAYS) {
            RolloutPart.DEPARTURES_SINCE.write(
                    run.map(), rollout.id(), out -> out.i64(ClusterClock.ageMillis(run.map())));
        }
    }

    private static void store(BatchContext run, Rollout rollout, SortedMap<String, Pick> picks) {
        picks.forEach((client, pick) -> pick.store(run.map(), rollout.id(), client));
    }

    /**
     * Records the targets that a user accepts while steering, and what stood in the way of an emergency. Later obstacles still count.
     *
     * @return the roll-out with that user among those who have accepted untried targets
     */
    static Rollout override(BatchContext run, Rollout rollout, Submission submission, List<String> untried) {
        boolean isEmergency = ProtectionHandler.emergencyOf(submission).isPresent();
        if (!Rollouts.hasTargets(run.map(), rollout.id()) || (!isEmergency && untried.isEmpty())) {
            return rollout;
        }
        TargetRules rules = TargetRules.of(run.map(), run.revision(), rollout);
        TargetMarks marks = TargetMarks.of(run.map(), rollout.id());
        List<Target> accepted = new ArrayList<>(rules.named(untried));
        if (isEmergency) {
            waiveViolatedProtections(run, rollout);
            if (PauseCause.of(run.map(), rollout).equals(Optional.of(PauseCause.UNTRIED))) {
                accepted.addAll(rules.uncovered(marks));
            }
        }
        return accept(run, rollout, accepted, submission.author());
    }

    private static Rollout accept(BatchContext run, Rollout rollout, List<Target> targets, String user) {
        TargetMarks.of(run.map(), rollout.id())
                .accepting(targets, Acceptance.by(user))
                .store(run.map(), rollout.id());
        return rollout.withUntriedAcceptedBy(targets.isEmpty() ? List.of() : List.of(user));
    }

    private static void waiveViolatedProtections(BatchContext run, Rollout rollout) {
        List<ProtectedScope> scopes = ProtectionCheck.ofPaths(run.map(), run.revision(), rollout.paths())
                .violatedBy(rollout);
        RolloutPart.WAIVERS.write(run.map(), rollout.id(), out -> {
            out.i32(scopes.size());
            scopes.forEach(scope -> scope.writeTo(out));
        });
    }

    static Outcome recordCensus(BatchContext run, LeaderCommand.RecordCensus command) {
        long id = command.rollout();
        Optional<Rollout> found = Rollouts.findLazily(run.map(), id).filter(Rollout::isUnderWay);
        if (found.isEmpty()
                || !Rollouts.hasTargets(run.map(), id)
                || command.age() < Rollouts.censusAge(run.map(), id)) {
            return new Outcome.Superseded("roll-out " + id + " needs no such census");
        }
        Census census = command.census()
                .withResealedAt(Rollouts.census(run.map(), id).orElseThrow().resealedAt());
        RolloutPart.CENSUS.write(run.map(), id, census::writeTo);
        RolloutPart.CENSUS_AGE.write(run.map(), id, out -> out.i64(command.age()));
        Rollout rollout = found.get();
        // At the end of a stage the judge picks, after it has seen that the stage is healthy.
        if (rollout.state() != Rollout.State.RUNNING || rollout.isDue(ClusterClock.ageMillis(run.map()))) {
            return new Outcome.Acknowledged();
        }
        if (census.isComplete() && rollout.begun().size() == 1 && FirstDraw.isPostponed(run.map(), id)) {
            FirstDraw.hold(run.map(), id, run.nextRevision());
            store(
                    run,
                    rollout,
                    new CanaryPicker(run.map(), rollout, run.nextRevision())
                            .beginStage(census)
                            .picks());
            RolloutHandler.announcePicks(run, rollout);
        } else {
            addCanaries(
                    run,
                    rollout,
                    new CanaryPicker(run.map(), rollout, run.nextRevision())
                            .refill(census)
                            .picks());
        }
        return new Outcome.Acknowledged();
    }

    /** Returns the revision from which the starting instance has the value, if it has become a canary. */
    static Optional<Long> pickAtStart(BatchContext run, RolloutCommand.NoteStart start) {
        if (!RestartCheck.picks(run.map(), run.revision(), start)) {
            return Optional.empty();
        }
        Pick pick = Pick.of(run.map(), start.rollout(), start.client()).asCanarySince(run.nextRevision());
        addCanaries(
                run,
                Rollouts.findLazily(run.map(), start.rollout()).orElseThrow(),
                new TreeMap<>(Map.of(start.client(), pick)));
        return Optional.of(pick.revision());
    }

    /** An instance that needs no restart has become healthy, which may end a pause. The judge pauses again for other targets. */
    static void started(BatchContext run, Rollout rollout, String target) {
        if (PauseCause.RESTART.hasPaused(run.map(), rollout)
                && RestartCheck.of(run.map(), run.revision(), rollout).hasCandidateIn(target)) {
            watchNewCanary(run, rollout);
            RolloutHandler.goOn(run, rollout);
        }
    }

    /** Accepts the targets for whose restart the roll-out has paused, because a user continues it. */
    static Rollout releaseRestarts(BatchContext run, Rollout rollout, Submission submission) {
        if (!PauseCause.RESTART.hasPaused(run.map(), rollout)) {
            return rollout;
        }
        boolean isEmergency = ProtectionHandler.emergencyOf(submission).isPresent();
        return accept(
                run,
                rollout,
                RestartCheck.of(run.map(), run.revision(), rollout).releasable(isEmergency),
                submission.author());
    }

    private static void addCanaries(BatchContext run, Rollout rollout, SortedMap<String, Pick> picks) {
        if (!picks.isEmpty()) {
            store(run, rollout, picks);
            RolloutHandler.announcePicks(run, rollout);
            watchNewCanary(run, rollout);
        }
    }

    private static void watchNewCanary(BatchContext run, Rollout rollout) {
        long millis = rollout.plan().stages().getFirst().length().toMillis();
        QueryCoverage.of(run.map(), rollout.id())
                .ifPresent(coverage -> coverage.atLeast(millis, ClusterClock.ageMillis(run.map()))
                        .store(run.map(), rollout.id()));
    }

    static void endStage(BatchContext run, Rollout rollout) {
        var judge = new StageJudge(run.map(), run.revision(), rollout);
        StageDecision decision = judge.decide();
        if (!(decision instanceof StageDecision.Wait)) {
            judge.vanished().forEach(reader -> Rollouts.putReader(run.map(), rollout.id(), reader));
            judge.marks().store(run.map(), rollout.id());
        }
        switch (decision) {
            case StageDecision.Wait wait -> {}
            case StageDecision.Pass pass -> RolloutHandler.advance(run, rollout);
            case StageDecision.Stop(String reason) ->
                RolloutHandler.takeBack(run, rollout, Rollout.State.STOPPED, reason);
            case StageDecision.Extend(long millis, SortedMap<String, Pick> picks) -> {
                addCanaries(run, rollout, picks);
                RolloutHandler.extendStage(run, rollout, millis);
            }
            case StageDecision.Pause(PauseCause cause, String reason, List<PauseCause> excused) -> {
                excused.forEach(each -> each.excuse(run.map(), rollout));
                RolloutHandler.pause(run, rollout, Optional.of(cause), reason);
            }
        }
    }

    static void end(BatchContext run, Rollout rollout) {
        Rollouts.census(run.map(), rollout.id())
                .ifPresent(
                        census -> RolloutPart.CENSUS.write(run.map(), rollout.id(), census.withoutSamples()::writeTo));
    }

    static List<Target> untried(BatchContext run, Rollout rollout) {
        return Rollouts.hasTargets(run.map(), rollout.id())
                ? TargetRules.of(run.map(), run.revision(), rollout).untried(TargetMarks.of(run.map(), rollout.id()))
                : List.of();
    }
}
