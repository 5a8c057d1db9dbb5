package dev.parley.coordination.config.fleet;

import dev.parley.store.canary.RestartCheck;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What an instance says when it polls. The next request is the report on the previous response, so an instance needs to know neither layers
 * nor roll-outs; this class translates its verdict into both.
 *
 * @param received the version that the verdict is about
 * @param running the last version that the program ran well
 * @param parent identifies the process that forked this worker; empty for any other process
 * @param isOrderly whether the instance is leaving, and knows that it is not failing
 * @param restart with {@code TRYING}, these names are all that keeps the instance from being healthy
 */
public record InstancePoll(
        Verdict verdict,
        Optional<VersionTag> received,
        Optional<VersionTag> running,
        String reason,
        String parent,
        boolean isOrderly,
        RestartNames restart) {
    public enum Verdict {
        TRYING,
        HEALTHY,
        REJECTED,
        LEAVING
    }

    public InstancePoll withReason(String masked) {
        return new InstancePoll(verdict, received, running, masked, parent, isOrderly, restart);
    }

    /** Whether the poll can contain anything to record. The polls of an idle fleet do not. */
    public boolean mayHaveNews() {
        return verdict == Verdict.LEAVING
                || layersToReport() != 0
                || received.filter(tag -> !tag.rollouts().isEmpty()).isPresent();
    }

    /** Whether the instance must not get a response before its report is in the log. */
    public boolean isFinal() {
        return verdict == Verdict.REJECTED || verdict == Verdict.LEAVING;
    }

    /** @param mayReport tests whether the caller may report on the layer with this prefix */
    public InstanceReport report(
            MapView view, InstanceIdentity instance, RolloutExposure exposure, Predicate<String> mayReport) {
        long age = ClusterClock.ageMillis(view);
        String client = instance.client().name();
        List<InstanceReport.Trial> trials = new ArrayList<>();
        for (RolloutExposure.Trial trial : exposure.trials()) {
            status(trial)
                    .map(status -> status == TrialStatus.TRYING && !restart.isEmpty()
                            ? statusUntilRestart(exposure.changedNames(view, instance, trial.rollout()))
                            : status)
                    .filter(status -> Rollouts.isWorthRecording(
                            view,
                            Rollouts.find(view, trial.rollout()).orElseThrow(),
                            new RolloutCommand.ReportTrial(
                                    trial.rollout(),
                                    trial.since(),
                                    client,
                                    instance.session(),
                                    status,
                                    reason,
                                    age,
                                    isOrderly,
                                    List.of())))
                    .ifPresent(status -> trials.add(new InstanceReport.Trial(trial.rollout(), trial.since(), status)));
        }
        int mask = layersToReport();
        List<String> layers = IntStream.range(
                        0, Math.min(Integer.SIZE, instance.layers().size()))
                .filter(i -> (mask >> i & 1) != 0)
                .mapToObj(instance.layers()::get)
                .filter(mayReport)
                .toList();
        long revision = received.map(VersionTag::revision).orElse(0L);
        boolean hasTail = !trials.isEmpty();
        return new InstanceReport(
                client,
                instance.session(),
                instance.target().name(),
                age,
                restart.isEmpty() ? reason : "",
                trials,
                revision,
                verdict == Verdict.HEALTHY,
                layers,
                hasTail ? instance.scope().part() : "",
                hasTail ? parent : "",
                hasTail && isOrderly,
                List.of());
    }

    /** Whether the instance has no values yet, so that its program will start with those of the response. */
    public boolean isFirst() {
        return verdict == Verdict.TRYING && received.isEmpty();
    }

    /** The commands that make the instance a canary of the roll-outs which are waiting for a start. */
    public List<RolloutCommand.NoteStart> starts(MapView view, InstanceIdentity instance) {
        if (!isFirst()) {
            return List.of();
        }
        return Rollouts.underWay(view).stream()
                .map(id -> new RolloutCommand.NoteStart(
                        id,
                        instance.client().name(),
                        instance.client().labels(),
                        instance.session(),
                        instance.target().name(),
                        instance.scope().part()))
                .filter(start -> RestartCheck.picks(view, ClusterState.revision(view), start))
                .toList();
    }

    private TrialStatus statusUntilRestart(Set<String> changed) {
        return restart.includeAny(changed) ? TrialStatus.NEEDS_RESTART : TrialStatus.HEALTHY;
    }

    private Optional<TrialStatus> status(RolloutExposure.Trial trial) {
        boolean isEvidence = trial.reach() == ProgramScope.Reach.FULL;
        if (verdict == Verdict.LEAVING) {
            // The node may have sent the value to the poll that the instance has just cancelled.
            return Optional.of(TrialStatus.LEFT).filter(left -> isEvidence);
        }
        if (trial.reach() == ProgramScope.Reach.NONE
                || received.filter(tag -> tag.rollouts().contains(trial.rollout()))
                        .isEmpty()) {
            return Optional.empty();
        }
        if (verdict == Verdict.REJECTED && isBlamed(trial.rollout())) {
            return Optional.of(TrialStatus.REJECTED);
        }
        TrialStatus status = verdict == Verdict.HEALTHY
                ? TrialStatus.HEALTHY
                : verdict == Verdict.TRYING ? TrialStatus.TRYING : TrialStatus.RETRYING;
        return Optional.of(status).filter(any -> isEvidence);
    }

    /**
     * A failure with a new version is blamed on what that version added. A roll-out that is spared in this way has to be run for its whole
     * time again, because its own failure may have been late. If the version added no roll-out, the failure is late or comes from a
     * combination with a new stable value. Nothing tells which roll-out caused it, so all are blamed.
     */
    private boolean isBlamed(long rollout) {
        List<Long> ranWell = running.map(VersionTag::rollouts).orElse(List.of());
        return !ranWell.contains(rollout)
                || ranWell.containsAll(received.orElseThrow().rollouts());
    }

    private boolean isReceived(VersionTag version) {
        return received.filter(tag -> tag.names(version.digest(), version.rollouts()))
                .isPresent();
    }

    private int layersToReport() {
        return received.map(tag -> switch (verdict) {
                    case HEALTHY -> tag.unreported();
                    case REJECTED -> tag.isRejectionRecorded() ? 0 : tag.layersChangedSince(running);
                    case TRYING, LEAVING -> 0;
                })
                .orElse(0);
    }

    /** The received version with the receipt for this poll's report. */
    public Optional<VersionTag> receipt() {
        return received.map(tag -> switch (verdict) {
            case HEALTHY -> tag.asApplied();
            case REJECTED -> tag.asRejected(layersToReport());
            case TRYING, LEAVING -> tag;
        });
    }

    /** @param isReceivedCurrent whether the node has no newer values for the instance */
    public Sighting.Standing standing(boolean isReceivedCurrent) {
        if (verdict == Verdict.LEAVING) {
            return Sighting.Standing.LEFT;
        }
        if (!isReceivedCurrent || !restart.isEmpty()) {
            return Sighting.Standing.BEHIND;
        }
        if (verdict == Verdict.REJECTED) {
            return Sighting.Standing.REJECTED;
        }
        return verdict == Verdict.HEALTHY || running.filter(this::isReceived).isPresent()
                ? Sighting.Standing.CURRENT
                : Sighting.Standing.BEHIND;
    }
}
