package dev.parley.store.state;

import dev.parley.store.canary.PauseCause;
import dev.parley.store.canary.QueryCoverage;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.ValuePaths;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.PathTrail.Passage;
import dev.parley.store.rollout.PathTrail.Running;
import dev.parley.store.rollout.PathTrail.Step;
import dev.parley.store.rollout.QueryVerdict;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollout.Begun;
import dev.parley.store.view.Rollout.State;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.RolloutPaths;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Changes of the configuration in stages. Every stage, and the end, is a revision that writes the {@link PathTrail} of each path, from which
 * follows who sees what. Only the end of one that went well writes the configuration itself.
 */
final class RolloutHandler {
    private static final int PATHS_TOLD_MAX = 5;

    private RolloutHandler() {}

    static Outcome decide(BatchContext run, Submission submission, RolloutCommand command) {
        return switch (command) {
            case RolloutCommand.ProposeRollout(ConfigCommand.Propose proposal, RolloutPlan plan) ->
                ConfigHandler.propose(run, submission, proposal, Optional.of(plan), Optional.empty());
            case RolloutCommand.SteerRollout steer -> steer(run, submission, steer, List.of());
            case RolloutCommand.AcceptUntried(long id, List<String> targets, String reason) ->
                steer(
                        run,
                        submission,
                        new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.CONTINUE, reason),
                        targets);
            case RolloutCommand.NoteInstances note -> TrialHandler.note(run, note);
            case RolloutCommand.ReportInstance(InstanceReport report) -> {
                ConfigAckHandler.record(run, submission.author(), report);
                yield TrialHandler.report(run, report);
            }
            case RolloutCommand.NoteStart note -> TrialHandler.note(run, note);
            case RolloutCommand.NoteReaders note -> RolloutReports.note(run, note);
            case RolloutCommand.NoteSessions note -> TrialHandler.note(run, note);
            case RolloutCommand.ReportTrial report -> TrialHandler.report(run, report);
        };
    }

    // -- the beginning --------------------------------------------------------------------------------------------

    /** Begins the first stage, as of the next revision. @return what it writes */
    static List<Change> begin(BatchContext run, ConfigProposal proposal, RolloutPlan plan) {
        long revision = run.nextRevision();
        Passage passage = new Passage(
                proposal.id(),
                List.of(new Step(revision, plan.stages().getFirst().audience())));
        List<Change> written = new ArrayList<>();

        for (ConfigChange change : proposal.changes()) {
            Key path = change.path();

            boolean isThere =
                    run.map().liveAt(Keyspace.CONFIG, path, run.revision()).isPresent();
            if (change.json().isPresent() || isThere) {
                var entry = change.json()
                        .map(json ->
                                new ConfigEntry(proposal.id(), proposal.node(), proposal.comment(), json).encode());
                PathTrail trail = Rollouts.trail(run.map(), path, run.revision());
                putTrail(run, path, trail.begin(new Running(passage, entry)));
                written.add(new Change(Keyspace.CONFIG_TRAIL, path));
            }
        }
        Rollout rollout = new Rollout(
                        proposal.id(),
                        storePaths(run, proposal, written),
                        plan,
                        proposal.node(),
                        proposal.author(),
                        proposal.comment(),
                        List.of(),
                        State.RUNNING,
                        0,
                        "",
                        run.atMillis(),
                        revision,
                        proposal.clearance())
                .withStage(new Begun(revision, run.atMillis()), ClusterClock.ageMillis(run.map(), run.atMillis()));
        written.addAll(put(run, CanaryHandler.begin(run, rollout)));
        Rollouts.putUnderWay(run.map(), Stream.concat(Rollouts.underWay(run.map()).stream(), Stream.of(rollout.id())));
        ListedRollouts.add(run, rollout).ifPresent(evicted -> forget(run, evicted, written));
        return written;
    }

    private static List<Key> storePaths(BatchContext run, ConfigProposal proposal, List<Change> written) {
        if (run.formatLevel() < EntryCodec.LEVEL_OF_BOUNDED_WORK) {
            return proposal.paths();
        }
        RolloutPaths paths = RolloutPaths.separate(proposal);
        Key key = Rollouts.keyOf(proposal.id());
        run.put(Keyspace.CONFIG_ROLLOUT_PATHS, key, "", RolloutPaths.encode(paths));
        written.add(new Change(Keyspace.CONFIG_ROLLOUT_PATHS, key));
        return paths;
    }

    static void started(BatchContext run, long id) {
        tell(run, "rollout_started", Rollouts.findLazily(run.map(), id).orElseThrow());
    }

    private static void putTrail(BatchContext run, Key path, PathTrail trail) {
        run.put(Keyspace.CONFIG_TRAIL, path, "", trail.encode());
    }

    private static List<Change> put(BatchContext run, Rollout rollout) {
        Key key = Rollouts.keyOf(rollout.id());
        run.put(Keyspace.CONFIG_ROLLOUT, key, "", rollout.encode());
        return List.of(new Change(Keyspace.CONFIG_ROLLOUT, key));
    }

    /** With the roll-out that is forgotten goes what it left behind of paths that do not exist any more. */
    private static void forget(BatchContext run, Rollout forgotten, List<Change> written) {
        delete(run, new Change(Keyspace.CONFIG_ROLLOUT, Rollouts.keyOf(forgotten.id())), written);
        if (RolloutPaths.of(forgotten.paths()).isSeparate()) {
            delete(run, new Change(Keyspace.CONFIG_ROLLOUT_PATHS, Rollouts.keyOf(forgotten.id())), written);
        }
        Rollouts.forgetReaders(run.map(), forgotten.id());
        ReviewHandler.rolloutForgotten(run, forgotten);
        Set<Change> alreadyWritten = Set.copyOf(written);
        for (Key path : forgotten.paths()) {
            Change trail = new Change(Keyspace.CONFIG_TRAIL, path);
            boolean gone =
                    run.map().liveAt(Keyspace.CONFIG, path, run.revision()).isEmpty();
            // A later roll-out may be creating the path. Nodes below level 7 overlook that, and all nodes must decide
            // alike.
            boolean inUse = run.hasAppConfig()
                    && Rollouts.trail(run.map(), path, run.revision()).running().isPresent();
            if (gone && !inUse && isThere(run, trail) && !alreadyWritten.contains(trail)) {
                delete(run, trail, written);
            }
        }
    }

    private static boolean isThere(BatchContext run, Change change) {
        return run.map().liveAt(change.keyspace(), change.key(), run.revision()).isPresent();
    }

    private static void delete(BatchContext run, Change change, List<Change> written) {
        run.map().put(change.keyspace(), change.key(), new Tombstone(run.nextRevision()));
        written.add(change);
    }

    /** The stable value of a path changes for everybody alike, so what roll-outs did to it counts no more. */
    static void startAnew(BatchContext run, Key path, List<Change> written) {
        Change trail = new Change(Keyspace.CONFIG_TRAIL, path);
        if (isThere(run, trail)) {
            delete(run, trail, written);
        }
    }

    // -- how it goes on -------------------------------------------------------------------------------------------

    /** @param untried the names of the targets that the user accepts without a canary */
    private static Outcome steer(
            BatchContext run, Submission submission, RolloutCommand.SteerRollout steer, List<String> untried) {
        Optional<Clearance.Emergency> emergency = ProtectionHandler.emergencyOf(submission);
        Optional<Rollout> found = Rollouts.findLazily(run.map(), steer.rollout());
        if (found.isEmpty()) {
            return new Outcome.RolloutUnknown(steer.rollout());
        }
        Rollout rollout = found.get();
        if (!rollout.isUnderWay()) {
            return new Outcome.Superseded("roll-out " + rollout.id() + " has ended already");
        }
        Optional<Outcome> refusal = emergency.isPresent()
                ? Optional.empty()
                : protectionRefusal(run, rollout, steer.wish())
                        .or(() -> CanaryHandler.acceptanceRefusal(run, found.get(), submission, untried));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (emergency.isPresent()) {
            rollout = rollout.with(emergency.get());
            ProtectionEvents.emergency(run, emergency.get(), rollout.paths());
        }
        rollout = CanaryHandler.override(run, rollout, submission, untried);
        if (!untried.isEmpty() && rollout.state() == State.RUNNING) {
            extendStage(run, rollout, rollout.due() - ClusterClock.ageMillis(run.map())); // only stores the acceptance
        }
        switch (steer.wish()) {
            case PAUSE -> pause(run, rollout, Optional.of(PauseCause.OPERATOR), run.commentOr(steer.reason()));
            case CONTINUE ->
                goOn(run, untried.isEmpty() ? CanaryHandler.releaseRestarts(run, rollout, submission) : rollout);
            case FINISH -> finish(run, rollout, run.commentOr(steer.reason()));
            case ABORT -> takeBack(run, rollout, State.ABORTED, run.commentOr(steer.reason()));
        }
        return new Outcome.Acknowledged();
    }

    private static Optional<Outcome> protectionRefusal(BatchContext run, Rollout rollout, RolloutCommand.Wish wish) {
        ProtectionCheck check = ProtectionCheck.ofPaths(run.map(), run.revision(), rollout.paths());
        return switch (wish) {
            case PAUSE, ABORT -> Optional.empty();
            case CONTINUE -> check.freezeRefusal().or(() -> check.rolloutRefusal(rollout));
            case FINISH ->
                check.freezeRefusal().or(() -> check.rolloutRefusal(rollout)).or(() -> check.with(
                                Rollouts.census(run.map(), rollout.id()))
                        .planRefusal(Optional.empty()));
        };
    }

    static void pause(BatchContext run, Rollout rollout, Optional<PauseCause> cause, String reason) {
        // A pause for a restart would end by itself, so any other cause replaces it.
        if (rollout.state() == State.RUNNING || PauseCause.RESTART.hasPaused(run.map(), rollout)) {
            cause.filter(known -> run.formatLevel() >= EntryCodec.LEVEL_OF_TARGETS)
                    .ifPresentOrElse(
                            known -> known.store(run.map(), rollout.id()),
                            () -> RolloutPart.CAUSE.remove(run.map(), rollout.id()));
            long left = rollout.state() == State.PAUSED
                    ? rollout.due()
                    : Math.max(0, rollout.due() - ClusterClock.ageMillis(run.map(), run.atMillis()));
            change(run, "rollout_paused", rollout.in(State.PAUSED, left, reason, run.atMillis(), run.nextRevision()));
        }
    }

    static void goOn(BatchContext run, Rollout rollout) {
        if (rollout.state() == State.PAUSED) {
            long due = ClusterClock.ageMillis(run.map(), run.atMillis()) + rollout.due();
            due = Math.max(due, LegacyStageReview.endOfReplacementsTrial(run, rollout));
            due = Math.max(due, CanaryHandler.resume(run, rollout));
            change(run, "rollout_continued", rollout.in(State.RUNNING, due, "", run.atMillis(), run.nextRevision()));
        }
    }

    private static void change(BatchContext run, String event, Rollout changed) {
        List<Change> written = put(run, changed);
        run.commit(changed.author(), written);
        tell(run, event, changed);
    }

    /** Begins the next stage, or finishes the roll-out after its last one. */
    static void advance(BatchContext run, Rollout rollout) {
        if (rollout.isLastStage()) {
            finish(run, rollout, "");
        } else {
            nextStage(run, rollout);
        }
    }

    /** Commits a revision that rewrites the trails unchanged, which makes waiting clients notice their new picks. */
    static void announcePicks(BatchContext run, Rollout rollout) {
        run.commit(rollout.author(), putTrails(run, rollout, UnaryOperator.identity()));
    }

    /** Gives the current stage this much time from now on. */
    static void extendStage(BatchContext run, Rollout rollout, long millis) {
        long due = rollout.state() == State.PAUSED ? millis : ClusterClock.ageMillis(run.map()) + millis;
        Rollout extended =
                rollout.in(rollout.state(), due, rollout.reason(), rollout.changedMillis(), run.nextRevision());
        run.commit(rollout.author(), put(run, extended));
    }

    static Outcome recordQueryResult(BatchContext run, LeaderCommand.RecordQueryResult command) {
        Rollouts.findLazily(run.map(), command.rollout())
                .filter(Rollout::isUnderWay)
                .ifPresent(rollout -> {
                    QueryVerdict verdict =
                            Rollouts.verdict(run.map(), rollout.id()).after(command.result(), command.age());
                    run.map().putCell(SystemKeys.rolloutVerdict(rollout.id()), verdict.encode());
                    QueryCoverage.of(run.map(), rollout.id())
                            .ifPresent(coverage -> coverage.after(command.result(), command.age())
                                    .store(run.map(), rollout.id()));
                    if (verdict.failuresInARow() >= QueryVerdict.FAILURES_TO_STOP) {
                        String reason = "the health query "
                                + rollout.plan().healthQuery().orElse("") + " failed " + verdict.failuresInARow()
                                + " times in a row: " + verdict.latest().detail();
                        takeBack(run, rollout, State.STOPPED, reason);
                    }
                });
        return new Outcome.Acknowledged();
    }

    private static void nextStage(BatchContext run, Rollout rollout) {
        long revision = run.nextRevision();
        Step step = new Step(
                revision, rollout.plan().stages().get(rollout.begun().size()).audience());
        List<Change> written = putTrails(run, rollout, trail -> trail.next(step));
        Rollout next = rollout.withStage(
                new Begun(revision, run.atMillis()), ClusterClock.ageMillis(run.map(), run.atMillis()));
        CanaryHandler.beginStage(run, next);
        written.addAll(put(run, next));
        ConfigRevisions.commit(run, rollout.author(), written);
        tell(run, "rollout_stage", next);
    }

    private static List<Change> putTrails(BatchContext run, Rollout rollout, UnaryOperator<PathTrail> change) {
        List<Change> written = new ArrayList<>();
        for (Key path : rollout.paths()) {
            PathTrail trail = Rollouts.trail(run.map(), path, run.revision());
            if (isChangedBy(rollout, trail)) {
                putTrail(run, path, change.apply(trail));
                written.add(new Change(Keyspace.CONFIG_TRAIL, path));
            }
        }
        return written;
    }

    /** It leaves alone what it was to delete and was not there. */
    private static boolean isChangedBy(Rollout rollout, PathTrail trail) {
        return trail.running()
                .filter(running -> running.passage().rollout() == rollout.id())
                .isPresent();
    }

    // -- the end --------------------------------------------------------------------------------------------------

    private static void finish(BatchContext run, Rollout rollout, String reason) {
        List<Change> written = new ArrayList<>();
        for (Key path : rollout.paths()) {
            PathTrail trail = Rollouts.trail(run.map(), path, run.revision());
            if (isChangedBy(rollout, trail)) {
                trail.running()
                        .flatMap(Running::entry)
                        .ifPresentOrElse(entry -> run.put(Keyspace.CONFIG, path, "", entry), () -> run.map()
                                .put(Keyspace.CONFIG, path, new Tombstone(run.nextRevision())));
                written.add(new Change(Keyspace.CONFIG, path));
            }
        }
        written.addAll(putTrails(run, rollout, PathTrail::adopt));
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_PLANS) {
            ApplicationSchemas.recordFinish(run.map(), rollout.paths(), run.nextRevision());
            written.addAll(ReviewHandler.rolloutFinished(run, rollout));
        }
        end(run, rollout, State.FINISHED, reason, written);
    }

    /** Every client gets its former value back. */
    static void takeBack(BatchContext run, Rollout rollout, State state, String reason) {
        long revision = run.nextRevision();
        end(run, rollout, state, reason, putTrails(run, rollout, trail -> trail.takeBack(revision)));
    }

    private static void end(BatchContext run, Rollout rollout, State state, String reason, List<Change> written) {
        Rollout ended = rollout.in(state, 0, reason, run.atMillis(), run.nextRevision());
        CanaryHandler.end(run, rollout);
        written.addAll(put(run, ended));
        Rollouts.putUnderWay(run.map(), Rollouts.underWay(run.map()).stream().filter(id -> id != rollout.id()));
        ConfigRevisions.commit(run, rollout.author(), written);
        tell(run, state == State.FINISHED ? "rollout_finished" : "rollout_stopped", ended);
    }

    /** Ends all of them in a cluster that begins from a backup, within a revision that does more. @return what it writes */
    static List<Change> endAll(StateMap map, long newest, long revision) {
        List<Change> written = new ArrayList<>();
        for (long id : Rollouts.underWay(map)) {
            Rollout rollout = Rollouts.find(map, id).orElseThrow();
            for (Key path : rollout.paths()) {
                PathTrail trail = Rollouts.trail(map, path, newest);
                if (isChangedBy(rollout, trail)) {
                    Change change = new Change(Keyspace.CONFIG_TRAIL, path);
                    replace(
                            map,
                            change,
                            newest,
                            revision,
                            trail.takeBack(revision).encode(),
                            written);
                }
            }
            Rollout ended = rollout.in(State.ABORTED, 0, "the cluster was restored", rollout.changedMillis(), revision);
            Change change = new Change(Keyspace.CONFIG_ROLLOUT, Rollouts.keyOf(id));
            replace(map, change, newest, revision, ended.encode(), written);
        }
        map.removeCell(SystemKeys.ROLLOUTS_UNDER_WAY);
        return written;
    }

    private static void replace(
            StateMap map, Change change, long newest, long revision, Bytes value, List<Change> written) {
        Live former = map.liveAt(change.keyspace(), change.key(), newest).orElseThrow();
        map.put(
                change.keyspace(),
                change.key(),
                new Live(former.createRevision(), revision, former.version() + 1, former.lease(), "", value));
        written.add(change);
    }

    private static void tell(BatchContext run, String event, Rollout rollout) {
        ValuePaths changed = ConfigEvents.split(run, rollout.paths());
        List<Field> data = new ArrayList<>(List.of(
                new Field("rollout", Long.toString(rollout.id())),
                new Field("state", rollout.state().name().toLowerCase(Locale.ROOT)),
                new Field(
                        "stage",
                        rollout.begun().size() + "/" + rollout.plan().stages().size()),
                ConfigEvents.paths(changed, PATHS_TOLD_MAX)));
        if (!rollout.reason().isEmpty()) {
            data.add(new Field("reason", rollout.reason()));
        }
        PauseCause.of(run.map(), rollout).ifPresent(cause -> data.add(new Field("cause", cause.text())));
        int untried = CanaryHandler.untried(run, rollout).size();
        if (untried > 0) {
            data.add(new Field("untried", Integer.toString(untried)));
        }
        ConfigEvents.add(
                run,
                event,
                ConfigEvents.touching(rollout.paths()),
                data,
                ConfigEvents.count(changed),
                ConfigEvents.keyOrder(changed, PATHS_TOLD_MAX),
                new Field("author", rollout.author()),
                new Field("comment", rollout.comment()));
    }
}
