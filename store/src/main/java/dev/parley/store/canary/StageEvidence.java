package dev.parley.store.canary;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.Pick;
import dev.parley.store.rollout.Target;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialTiming;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Reader;
import dev.parley.store.view.Rollouts.Said;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the clients of a roll-out have reported, by target, by part and for the current stage. A stage passes on evidence from after its time is
 * over: every session must confirm once more that it is healthy. A client without a session reports only once, and that report stands.
 */
final class StageEvidence {
    private final MapView view;
    private final Rollout rollout;
    private final TrialTiming timing;
    private final long age;
    private final Stays.Terms terms;
    private final boolean isLegacy;
    private final Map<String, List<Census.Group>> partsByTarget;
    private final List<PathTrail.Step> steps;

    /** The live instances that have the labels of the current stage, as far as the census names them. */
    private final Set<String> labelled = new HashSet<>();

    private final Map<String, GroupEvidence> byGroup = new HashMap<>();
    private final GroupEvidence stage;
    private final List<Reader> vanished = new ArrayList<>();
    private int readers;
    private int silent;
    private boolean awaitsReport;

    /** 0 until {@link #lastProgress()} has computed it. */
    private long lastProgress;

    /** @param stopsEarly whether to stop reading at the first report that is still expected, which leaves the other figures incomplete */
    StageEvidence(MapView view, Rollout rollout, Census census, boolean stopsEarly) {
        this.view = view;
        this.rollout = rollout;
        this.timing = Rollouts.timing(view, rollout.id());
        long canaryMillis = rollout.plan().stages().getFirst().length().toMillis();
        this.terms = new Stays.Terms(
                canaryMillis,
                Math.max(canaryMillis, rollout.currentStage().length().toMillis()),
                rollout.due(),
                RolloutPart.DEPARTURES_SINCE
                        .read(view, rollout.id())
                        .map(BinaryReader::i64)
                        .orElse(0L),
                timing.outageAge());
        this.isLegacy = ClusterState.formatLevel(view) < EntryCodec.LEVEL_OF_STAYS;
        this.partsByTarget = census.entries().stream()
                .filter(Census.Group::isPart)
                .collect(Collectors.groupingBy(part -> part.target().name()));
        this.stage = new GroupEvidence(terms, isLegacy);

        this.age = ClusterClock.ageMillis(view);
        this.steps = rollout.passage().steps();
        census.entries().stream()
                .flatMap(group -> group.sample().stream())
                .filter(candidate -> candidate.matches(steps.size() - 1))
                .forEach(candidate -> labelled.add(candidate.client()));
        Rollouts.readers(view, rollout.id(), reader -> {
            add(reader, Pick.of(view, rollout.id(), reader.name()).isCanary());
            return !(stopsEarly && awaitsReport);
        });
    }

    private void add(Reader reader, boolean isPicked) {
        readers++;
        silent += reader.sessions().isEmpty() && reader.said() == Said.NOTHING ? 1 : 0;
        if (reader.said() != Said.REJECTED) {
            awaitsReport |= reader.sessions().stream().anyMatch(session -> isAwaited(reader, session));
            if (reader.sessions().stream().anyMatch(this::isOverdue)) {
                vanished.add(reader.mapSessions(session -> isOverdue(session) ? session.asVanished() : session));
            }
        }
        sessionsByTarget(reader).forEach((target, sessions) -> {
            named(target).add(reader, isPicked, sessions, rollout.due(), this::isOverdue);
            for (Census.Group part : partsByTarget.getOrDefault(target, List.of())) {
                List<TrialSession> users = sessions.stream()
                        .filter(session -> part.part().startsWith(session.uses()))
                        .toList();
                if (sessions.isEmpty() || !users.isEmpty()) {
                    of(part).add(reader, isPicked, users, rollout.due(), this::isOverdue);
                }
            }
        });
        if (isInStage(reader)) {
            stage.add(reader, isPicked, reader.sessions(), rollout.due(), this::isOverdue);
        }
    }

    /** Several services on one machine often share its name. */
    private static Map<String, List<TrialSession>> sessionsByTarget(Reader reader) {
        String paths = Target.PATHS.name();
        if (reader.sessions().isEmpty()) {
            List<String> targets = reader.targets().isEmpty() ? List.of(paths) : reader.targets();
            return targets.stream().collect(Collectors.toMap(target -> target, target -> List.of()));
        }
        return reader.sessions().stream()
                .collect(Collectors.groupingBy(session -> session.target().isEmpty() ? paths : session.target()));
    }

    /** A stage that waited for every newcomer would never end in a fleet that keeps starting instances. */
    private boolean isAwaited(Reader reader, TrialSession session) {
        return session.replacedAge()
                        .filter(replaced -> !isLateRecycling(reader, replaced))
                        .isPresent()
                || (isUnconfirmed(session) && !isOverdue(session) && session.begunAge() < rollout.due());
    }

    /** Each new worker makes its siblings report again, so on a busy server some report is always outstanding. */
    private boolean isLateRecycling(Reader reader, long replacedAge) {
        return replacedAge >= timing.restartDeadline(rollout.due())
                && reader.sessions().stream().anyMatch(session -> session.isWorker() && session.isOrderly());
    }

    private boolean isUnconfirmed(TrialSession session) {
        return session.isOpen() && !session.confirms(rollout.due());
    }

    private boolean isOverdue(TrialSession session) {
        if (!isUnconfirmed(session)) {
            return false;
        }
        long expectedSince = Math.max(session.heardAge(), rollout.due());
        if (expectedSince > rollout.due() + TrialTiming.UNDECIDED_MILLIS_MAX) {
            expectedSince = Math.min(expectedSince, lastProgress() + TrialTiming.UNDECIDED_MILLIS_MAX);
        }
        return age >= timing.reportDeadline(expectedSince);
    }

    /**
     * When the time of the stage ended, or later, when the last awaited session became healthy. Instances that take turns at restarting
     * can need any time in total, so the time limit for a verdict applies to each turn. This reads all clients, and is rarely needed.
     */
    private long lastProgress() {
        if (lastProgress == 0) {
            lastProgress = rollout.due();
            if (ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_INTEGRATIONS) {
                Rollouts.readers(view, rollout.id(), reader -> {
                    reader.sessions().stream()
                            .filter(session -> session.begunAge() < rollout.due())
                            .flatMap(session -> session.firstHealthyAge().stream())
                            .forEach(healthy -> lastProgress = Math.max(lastProgress, healthy));
                    return true;
                });
            }
        }
        return lastProgress;
    }

    /** Labels are not stored, so they are inferred from the census and from the stage that reached the client. */
    private boolean isInStage(Reader reader) {
        List<String> labels = steps.getLast().audience().labels();
        return labels.isEmpty()
                || labelled.contains(reader.name())
                || steps.stream()
                        .anyMatch(step -> step.revision() == reader.since()
                                && step.audience().labels().containsAll(labels));
    }

    boolean awaitsReport() {
        return awaitsReport;
    }

    GroupEvidence ofStage() {
        return stage;
    }

    GroupEvidence of(Target target) {
        return named(target.name());
    }

    GroupEvidence of(Census.Group group) {
        return named(group.name());
    }

    private GroupEvidence named(String name) {
        return byGroup.computeIfAbsent(name, absent -> new GroupEvidence(terms, isLegacy));
    }

    /** Whether a live instance has been given the value so recently that its first report may still arrive. */
    boolean awaitsCanary(Census.Group group, CanaryPicker picker) {
        return age < timing.reportDeadline(rollout.due())
                && group.sample().stream()
                        .anyMatch(candidate -> picker.hasValue(candidate)
                                && !of(group).holders().contains(candidate.client()));
    }

    /** Whether a canary has left so recently that its supervisor may still be starting it again. */
    boolean awaitsRestart(GroupEvidence group) {
        return group.stays().departures().stream()
                .anyMatch(departure ->
                        age < timing.reportDeadline(Math.min(departure.session().heardAge(), rollout.due())));
    }

    boolean hasLostTooMany() {
        return stage.hasLostTooMany() || byGroup.values().stream().anyMatch(GroupEvidence::hasLostTooMany);
    }

    /** The clients that the cluster gives up on, with their overdue sessions marked. */
    List<Reader> vanished() {
        return vanished;
    }

    int readers() {
        return readers;
    }

    int silent() {
        return silent;
    }
}
