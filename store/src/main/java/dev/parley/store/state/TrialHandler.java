package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.NoteSessions;
import dev.parley.store.command.RolloutCommand.ReportTrial;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.ForkedWorkers;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.rollout.TrialTiming;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the sessions of the instances that run the value of a roll-out, and notices those that crashed without a word.
 *
 * <p>A process that is killed cannot reject the value, but its supervisor starts it again, and a new session appears under the same name.
 * Two live processes that share a name look the same at first. The earlier session therefore gets a short time to report again, and only
 * its silence counts as a rejection.
 */
final class TrialHandler {
    /** What a node has learned about the process behind a session. Each text is empty if it is unknown. */
    private record Source(String target, String uses, String parent) {}

    private TrialHandler() {}

    static Outcome note(BatchContext run, NoteSessions note) {
        long age = ClusterClock.ageMillis(run.map());
        Optional<Rollout> noted = underWay(run, note.rollout());
        for (int i = 0; i < note.clients().size(); i++) {
            String client = note.clients().get(i);
            boolean isNew = Rollouts.reader(run.map(), note.rollout(), client).isEmpty();
            report(
                    run,
                    new ReportTrial(
                            note.rollout(),
                            note.since(),
                            client,
                            note.sessions().get(i),
                            TrialStatus.OFFERED,
                            "",
                            age),
                    note.uses());
            if (isNew) { // a rejecting ack may have overtaken this note
                noted.ifPresent(rollout -> RolloutReports.countIfUnderWay(run, rollout, client, note.since()));
            }
        }
        return new Outcome.Acknowledged();
    }

    static Outcome note(BatchContext run, RolloutCommand.NoteInstances note) {
        Optional<Rollout> noted = underWay(run, note.rollout());
        for (int i = 0; i < note.clients().size(); i++) {
            String client = note.clients().get(i);
            String session = note.sessions().get(i);
            Optional<Reader> known = Rollouts.reader(run.map(), note.rollout(), client);
            if (session.isEmpty()) {
                Reader reader = known.orElse(new Reader(client, note.since(), Said.NOTHING))
                        .withTarget(note.target());
                underWay(run, note.rollout())
                        .filter(rollout -> reader.said() != Said.REJECTED)
                        .ifPresent(rollout -> RolloutReports.put(run, rollout, reader));
            } else {
                TrialStatus status = statusOfNote(note.status(), known.flatMap(reader -> reader.session(session)));
                long age = ClusterClock.ageMillis(run.map());
                report(
                        run,
                        new ReportTrial(note.rollout(), note.since(), client, session, status, "", age),
                        new Source(note.target(), note.uses(), ""));
            }
            // An instance that was only offered the value reports by acks, which may have overtaken this note.
            if (known.isEmpty() && note.status() == TrialStatus.OFFERED) {
                noted.ifPresent(rollout -> RolloutReports.countIfUnderWay(run, rollout, client, note.since()));
            }
        }
        return new Outcome.Acknowledged();
    }

    /** The session is stored with its pick, so that of several instances which start together only one gets the value. */
    static Outcome note(BatchContext run, RolloutCommand.NoteStart start) {
        long age = ClusterClock.ageMillis(run.map());
        CanaryHandler.pickAtStart(run, start)
                .ifPresent(since -> report(
                        run,
                        new ReportTrial(
                                start.rollout(), since, start.client(), start.session(), TrialStatus.TRYING, "", age),
                        new Source(start.target(), start.uses(), "")));
        return new Outcome.Acknowledged();
    }

    /** The instance's own report may have overtaken the note, which then only adds the target. */
    private static TrialStatus statusOfNote(TrialStatus noted, Optional<TrialSession> stored) {
        if (stored.isEmpty() || noted == TrialStatus.HIDDEN) {
            return noted;
        }
        return stored.get().status() == TrialStatus.HIDDEN ? TrialStatus.TRYING : TrialStatus.OFFERED;
    }

    static Outcome report(BatchContext run, InstanceReport report) {
        for (InstanceReport.Trial trial : report.trials()) {
            var own = new ReportTrial(
                    trial.rollout(),
                    trial.since(),
                    report.client(),
                    report.session(),
                    trial.status(),
                    report.reason(),
                    report.age(),
                    report.isOrderly(),
                    report.ownLayers());
            report(run, own, new Source(report.target(), report.uses(), report.parent()));
        }
        return new Outcome.Acknowledged();
    }

    static Outcome report(BatchContext run, ReportTrial report) {
        return report(run, report, "");
    }

    /** Only a node can tell that a hidden value has reached the program again, so the session's own reports are ignored until then. */
    private static Outcome report(BatchContext run, ReportTrial report, String uses) {
        boolean isHidden = Rollouts.reader(run.map(), report.rollout(), report.client())
                .flatMap(reader -> reader.session(report.session()))
                .filter(session -> session.status() == TrialStatus.HIDDEN)
                .isPresent();
        return isHidden ? new Outcome.Acknowledged() : report(run, report, new Source("", uses, ""));
    }

    private static Outcome report(BatchContext run, ReportTrial report, Source source) {
        String target = source.target();
        Optional<Rollout> rollout = underWay(run, report.rollout());
        Reader former = Rollouts.reader(run.map(), report.rollout(), report.client())
                .map(stored -> withFirstHealthyAges(run, stored)) // for sessions from before an upgrade
                .orElse(new Reader(report.client(), report.since(), Said.NOTHING));
        if (rollout.isEmpty() || former.said() == Said.REJECTED) {
            return new Outcome.Acknowledged();
        }
        Reader reader = former.session(report.session()).isPresent()
                ? former.mapSessions(session -> session.id().equals(report.session())
                        ? session.afterReport(report.status(), report.age())
                                .withTarget(target.isEmpty() ? session.target() : target)
                        : session)
                : withNewSession(former, report, target, ClusterClock.ageMillis(run.map()));
        if (hasReplacedSession(reader)) {
            run.map().putCell(SystemKeys.rolloutRestart(report.rollout(), reader.name()), Bytes.EMPTY);
        }
        RolloutReports.put(
                run,
                rollout.get(),
                report.status() == TrialStatus.REJECTED
                        ? reader.asRejected(report.reason(), report.ownLayers())
                        : describe(
                                withFirstHealthyAges(run, reader), former.session(report.session()), report, source));
        if (report.status() == TrialStatus.NEEDS_RESTART) {
            RolloutPart.NEEDS_RESTART.write(run.map(), report.rollout(), out -> out.flag(true));
        } else if (report.status() == TrialStatus.HEALTHY
                && former.session(report.session())
                        .flatMap(TrialSession::firstHealthyAge)
                        .isEmpty()) {
            CanaryHandler.started(run, rollout.get(), target);
        }
        return new Outcome.Acknowledged();
    }

    /**
     * Stores what the report says about its process, and what follows for the family of a worker.
     *
     * @param former the session before the report
     */
    private static Reader describe(Reader reader, Optional<TrialSession> former, ReportTrial report, Source source) {
        TrialSession reported = reader.session(report.session()).orElseThrow();
        // A session that reads layers may also read paths, whose prefix says nothing about its target.
        String uses = reported.target().equals(source.target()) ? source.uses() : "";
        TrialSession own = reported.describedAs(
                uses, source.parent(), report.isOrderly(), report.status() == TrialStatus.NEEDS_RESTART);
        Reader described = reader.mapSessions(session -> session.id().equals(own.id()) ? own : session);
        boolean hasStarted = own.isWorker()
                && own.firstHealthyAge().isPresent()
                && former.flatMap(TrialSession::firstHealthyAge).isEmpty();
        return hasStarted ? described.withSessions(ForkedWorkers.afterStart(described.sessions(), own)) : described;
    }

    private static Reader withFirstHealthyAges(BatchContext run, Reader reader) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_STAGE_COVERAGE
                        && !reader.sessions().isEmpty()
                ? reader.mapSessions(TrialSession::withFirstHealthyAge)
                : reader;
    }

    private static Reader withNewSession(Reader reader, ReportTrial report, String target, long age) {
        // Another service on the same machine may have the same name, and replaces nothing.
        Predicate<TrialSession> isOtherService = session -> !target.isEmpty()
                && !session.target().isEmpty()
                && !session.target().equals(target);
        // A session that never reported has not tried the value, so its end proves nothing.
        List<TrialSession> sessions = reader.sessions().stream()
                .filter(session -> session.status() != TrialStatus.OFFERED || isOtherService.test(session))
                .map(session -> isOtherService.test(session) ? session : session.asReplaced(age))
                .collect(Collectors.toCollection(ArrayList::new));
        if (sessions.size() == Limits.TRIAL_SESSIONS_MAX) {
            // The oldest open sessions stay, or a fast crash loop would evict each one before its deadline.
            // Recycled workers must not push out the few that may have crashed.
            boolean isMostlyOrderly =
                    sessions.stream().filter(TrialSession::isOrderly).count() > sessions.size() / 2;
            sessions.remove(sessions.stream()
                    .filter(session -> isMostlyOrderly
                            ? session.isOrderly()
                            : session.status().isFinal())
                    .findFirst()
                    .orElse(sessions.getLast()));
        }
        sessions.add(TrialSession.begin(report.session(), report.status(), report.age())
                .withTarget(target));
        return reader.withSessions(sessions);
    }

    static void noteOutage(BatchContext run, Rollout rollout, long previousTickMillis, long tickMillis) {
        // An idle leader ticks rarely, so the time before the roll-out began is no outage.
        long begunMillis = rollout.begun().getFirst().atMillis();
        long expectedSince = begunMillis > tickMillis ? previousTickMillis : Math.max(previousTickMillis, begunMillis);
        if (tickMillis - expectedSince > TrialTiming.OUTAGE_MILLIS) {
            SystemKeys.putNumber(run.map(), SystemKeys.rolloutOutage(rollout.id()), ClusterClock.ageMillis(run.map()));
        }
    }

    /** Notices crashes, and must run before the stage ends. Returns how many clients it has looked at. */
    static int judgeRestarts(BatchContext run, long id) {
        List<Reader> restarted = Rollouts.restartedReaders(run.map(), id);
        for (Reader reader : restarted) {
            if (reader.said() == Said.REJECTED || !hasReplacedSession(reader)) {
                run.map().removeCell(SystemKeys.rolloutRestart(id, reader.name()));
            } else {
                underWay(run, id).ifPresent(rollout -> judgeRestart(run, rollout, reader));
            }
        }
        return restarted.size();
    }

    private static void judgeRestart(BatchContext run, Rollout rollout, Reader reader) {
        long age = ClusterClock.ageMillis(run.map());
        TrialTiming timing = Rollouts.timing(run.map(), rollout.id());
        List<TrialSession> dead = reader.sessions().stream()
                .filter(session -> session.replacedAge()
                        .filter(replaced -> age >= timing.restartDeadline(replaced))
                        .isPresent())
                .toList();
        if (dead.stream().anyMatch(session -> session.heardAge() >= timing.outageAge())) {
            RolloutReports.put(run, rollout, reader.asRejected("it ended unexpectedly and was restarted", List.of()));
        } else if (!dead.isEmpty()) {
            // During an outage, an orderly stop looks like a crash. Repeating the stage shows which of them it was.
            List<TrialSession> others = reader.sessions().stream()
                    .filter(session -> !dead.contains(session))
                    .toList();
            RolloutReports.put(run, rollout, reader.withSessions(others));
            repeatStage(run, rollout);
        }
    }

    /** Thousands of clients can ask for this in one tick, and one revision is enough for all of them. */
    private static void repeatStage(BatchContext run, Rollout rollout) {
        long millis = rollout.currentStage().length().toMillis();
        long left = rollout.state() == Rollout.State.PAUSED
                ? rollout.due()
                : rollout.due() - ClusterClock.ageMillis(run.map());
        if (left != millis || run.formatLevel() < EntryCodec.LEVEL_OF_BOUNDED_WORK) {
            RolloutHandler.extendStage(run, rollout, millis);
        }
    }

    static boolean hasReplacedSession(Reader reader) {
        return reader.sessions().stream()
                .anyMatch(session -> session.replacedAge().isPresent());
    }

    private static Optional<Rollout> underWay(BatchContext run, long id) {
        return Rollouts.findLazily(run.map(), id).filter(Rollout::isUnderWay);
    }
}
