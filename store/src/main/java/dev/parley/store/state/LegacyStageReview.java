package dev.parley.store.state;

import dev.parley.store.canary.StageCoverage;
import dev.parley.store.canary.StageJudge;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.QueryVerdict;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialTiming;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what becomes of a stage whose time is over, for a roll-out that began below format level 12 and so has no targets. These rules are
 * frozen, because logs are replayed with them; {@link StageJudge} has the current ones. A review serves for one decision.
 *
 * <p>A stage passes on evidence from after that moment: every session must report once more that it is healthy, and the health query must
 * pass once more. Evidence that does not arrive pauses the roll-out. Clients without a session report only once, and that report stands.
 * Below format level 9 there are no sessions, queries or recorded outages, so only the rules for those clients apply.
 */
final class LegacyStageReview {
    /** In a large fleet, some machine is always failing for reasons of its own. */
    private static final int VANISHED_PERCENT_TOLERATED = 5;

    private static final int NAMES_SHOWN_MAX = 5;

    enum Action {
        WAIT,
        PASS,
        /** The instances are healthy, but have not run the value for long enough. */
        EXTEND,
        PAUSE,
        /** Pauses for a lack of instances, which an operator accepts by continuing unless a protection requires them. */
        PAUSE_ONCE,
        STOP
    }

    record Decision(Action action, String reason) {
        static final Decision WAIT = new Decision(Action.WAIT, "");
        static final Decision PASS = new Decision(Action.PASS, "");
    }

    /** Counts the clients of one group. */
    private static final class Clients {
        private int readers;
        private int withSessions;
        private int healthy;
        private int vanished;

        void add(Reader reader, boolean isHealthy, boolean hasVanished) {
            readers++;
            withSessions += reader.sessions().isEmpty() ? 0 : 1;
            healthy += isHealthy ? 1 : 0;
            vanished += hasVanished ? 1 : 0;
        }

        boolean hasLostTooMany() {
            return vanished * 100 > VANISHED_PERCENT_TOLERATED * (healthy + vanished);
        }

        boolean isDeserted() {
            return withSessions > 0 && healthy == 0;
        }
    }

    private final BatchContext run;
    private final Rollout rollout;
    private final List<PathTrail.Step> steps;
    private final TrialTiming timing;
    private final long age;

    private final Clients allStages = new Clients();
    private final Clients thisStage = new Clients();
    private final List<Reader> vanished = new ArrayList<>();
    private final StageCoverage coverage = new StageCoverage();
    private int silent;
    private boolean awaitsReport;
    private boolean awaitsNewcomer;

    LegacyStageReview(BatchContext run, Rollout rollout) {
        this.run = run;
        this.rollout = rollout;
        this.steps = rollout.passage().steps();
        this.timing = Rollouts.timing(run.map(), rollout.id());
        this.age = ClusterClock.ageMillis(run.map());
    }

    static void endStage(BatchContext run, Rollout rollout) {
        LegacyStageReview review = new LegacyStageReview(run, rollout);
        Decision decision = review.decide();
        if (decision.action() != Action.WAIT) {
            review.vanished().forEach(reader -> Rollouts.putReader(run.map(), rollout.id(), reader));
        }
        switch (decision.action()) {
            case WAIT -> {}
            case EXTEND -> RolloutHandler.extendStage(run, rollout, review.missingMillis());
            case STOP -> RolloutHandler.takeBack(run, rollout, Rollout.State.STOPPED, decision.reason());
            case PAUSE -> RolloutHandler.pause(run, rollout, Optional.empty(), decision.reason());
            case PAUSE_ONCE -> {
                SystemKeys.putNumber(
                        run.map(),
                        SystemKeys.rolloutUnread(rollout.id()),
                        rollout.begun().size());
                RolloutHandler.pause(run, rollout, Optional.empty(), decision.reason());
            }
            case PASS -> RolloutHandler.advance(run, rollout);
        }
    }

    /** If a stage has paused for a lack of instances, those that were started since must run the value for the stage's whole time. */
    static long endOfReplacementsTrial(BatchContext run, Rollout rollout) {
        long[] end = {0};
        if (SystemKeys.number(run.map(), SystemKeys.rolloutUnread(rollout.id()), 0)
                >= rollout.begun().size()) {
            long length = rollout.currentStage().length().toMillis();
            Rollouts.readers(run.map(), rollout.id(), reader -> {
                reader.sessions().stream()
                        .filter(TrialSession::isOpen)
                        .forEach(session -> end[0] = Math.max(end[0], session.begunAge() + length));
                return true;
            });
        }
        return end[0];
    }

    private Decision decide() {
        Rollouts.readers(run.map(), rollout.id(), reader -> {
            count(reader);
            return !awaitsReport;
        });
        if (awaitsReport || (awaitsNewcomer && isDeserted())) {
            return Decision.WAIT;
        }
        Decision decision = objectionOfClients().or(this::objectionOfQuery).orElse(Decision.PASS);
        if (decision.action() == Action.PASS && missingMillis() > 0) {
            return new Decision(Action.EXTEND, "");
        }
        return decision.action() != Action.PASS && timing.isRecovering(age) ? Decision.WAIT : decision;
    }

    /** The clients that {@link #decide} gave up on, with their overdue sessions marked. */
    List<Reader> vanished() {
        return vanished;
    }

    /** How much longer the instances must run the value. A stage without healthy instances gains nothing by waiting. */
    long missingMillis() {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_STAGE_COVERAGE && thisStage.healthy > 0
                ? coverage.missingMillis(rollout.currentStage().length().toMillis())
                : 0;
    }

    private void count(Reader reader) {
        boolean isHealthy = false;
        boolean hasVanished = false;
        if (reader.sessions().isEmpty()) {
            isHealthy = reader.said() == Said.APPLIED;
            silent += reader.said() == Said.NOTHING ? 1 : 0;
        } else if (reader.said() != Said.REJECTED) {
            awaitsReport |= TrialHandler.hasReplacedSession(reader);
            for (TrialSession session : reader.sessions()) {
                if (session.confirms(rollout.due())) {
                    isHealthy = true;
                } else if (isOverdue(session)) {
                    hasVanished = true;
                } else if (session.isOpen()) {
                    // A stage that waited for every newcomer would never end in a fleet that keeps starting instances.
                    awaitsReport |= session.begunAge() < rollout.due();
                    awaitsNewcomer |= session.begunAge() >= rollout.due();
                }
            }
        }
        if (hasVanished) {
            vanished.add(reader.mapSessions(session -> isOverdue(session) ? session.asVanished() : session));
        }
        allStages.add(reader, isHealthy, hasVanished);
        if (isInThisStage(reader)) {
            thisStage.add(reader, isHealthy, hasVanished);
            coverage.add(reader);
        }
    }

    private boolean isOverdue(TrialSession session) {
        long expectedSince =
                Math.clamp(session.heardAge(), rollout.due(), rollout.due() + TrialTiming.UNDECIDED_MILLIS_MAX);
        return session.isOpen() && !session.confirms(rollout.due()) && age >= timing.reportDeadline(expectedSince);
    }

    /** Labels are not stored, so a client of an earlier stage is only known to have the labels of that stage. */
    private boolean isInThisStage(Reader reader) {
        if (reader.since() == steps.getLast().revision()) {
            return true;
        }
        List<String> labels = steps.stream()
                .filter(step -> run.hasTrials() && step.revision() == reader.since())
                .flatMap(step -> step.audience().labels().stream())
                .toList();
        return new PathTrail.Passage(rollout.id(), List.of(steps.getLast()))
                .since(new ConfigClient(reader.name(), labels))
                .isPresent();
    }

    private Optional<Decision> objectionOfClients() {
        int stage = steps.size();
        if (rollout.plan().silent().isReachedBy(silent, allStages.readers)) {
            return object(Action.STOP, silent + " of " + allStages.readers + " clients that read it did not report");
        }
        if (allStages.hasLostTooMany() || thisStage.hasLostTooMany()) {
            return object(
                    isDeserted() ? Action.PAUSE_ONCE : Action.PAUSE,
                    vanishedNames() + " stopped reporting in stage " + stage
                            + "; find out why, then continue or abort");
        }
        if (stage == 1 && lacksRequiredCanaries()) {
            return object(
                    Action.PAUSE_ONCE,
                    "stage 1 has too few healthy clients for a protected change; check its labels" + labelsToCheck()
                            + ", then start an instance and continue, or abort");
        }
        if (SystemKeys.number(run.map(), SystemKeys.rolloutUnread(rollout.id()), 0) >= stage) {
            return Optional.empty();
        }
        if (needsReaders()
                && thisStage.readers == 0
                && !Rollouts.tally(run.map(), rollout.id()).isFull()) {
            return object(
                    Action.PAUSE_ONCE,
                    "no client read stage " + stage + "; check its labels" + labelsToCheck()
                            + " and that clients send their names, then continue or abort");
        }
        return isDeserted()
                ? object(
                        Action.PAUSE_ONCE,
                        "no instance is left in stage " + stage + "; start one, then continue or abort")
                : Optional.empty();
    }

    /** Any writer can continue a roll-out, so continuing must not waive the trial that a protection requires. */
    private boolean lacksRequiredCanaries() {
        long required = Math.max(1, Rollouts.tally(run.map(), rollout.id()).vanished());
        return thisStage.healthy < required
                && ProtectionCheck.ofPaths(run.map(), run.revision(), rollout.paths())
                        .requiresCanaries(rollout);
    }

    private boolean isDeserted() {
        return allStages.isDeserted() || thisStage.isDeserted();
    }

    private boolean needsReaders() {
        return (run.hasAppConfig() && rollout.plan().silent().amount() > 0)
                || (run.hasTrials()
                        && !rollout.currentStage().audience().labels().isEmpty())
                || rollout.plan().healthQuery().isPresent();
    }

    /** Reasons are part of the state, so their wording depends on the format level too. */
    private String labelsToCheck() {
        List<String> labels = rollout.currentStage().audience().labels();
        return run.hasTrials() && !labels.isEmpty() ? " (" + abbreviate(labels) + ")" : "";
    }

    private String vanishedNames() {
        return abbreviate(vanished.stream().map(Reader::name).toList());
    }

    private static String abbreviate(List<String> names) {
        return names.size() <= NAMES_SHOWN_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_SHOWN_MAX)) + " and " + (names.size() - NAMES_SHOWN_MAX)
                        + " more";
    }

    private Optional<Decision> objectionOfQuery() {
        if (rollout.plan().healthQuery().isEmpty()) {
            return Optional.empty();
        }
        QueryVerdict verdict = Rollouts.verdict(run.map(), rollout.id());
        boolean isFresh = verdict.age() >= rollout.due();
        if (!isFresh && age < timing.reportDeadline(rollout.due())) {
            return Optional.of(Decision.WAIT);
        }
        Optional<String> objection = isFresh
                ? verdict.objection(age)
                : Optional.of("the leader did not evaluate it, and may lack the setting prometheus.url");
        return objection.flatMap(why -> object(
                Action.PAUSE,
                "the health query did not pass at the end of stage " + steps.size() + ": " + why
                        + "; continue to evaluate it again, or abort"));
    }

    private static Optional<Decision> object(Action action, String reason) {
        return Optional.of(new Decision(action, reason));
    }
}
