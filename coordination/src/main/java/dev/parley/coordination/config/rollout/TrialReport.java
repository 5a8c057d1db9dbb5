package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Need;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.KeyRange;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What an instance reports on the value of a roll-out that it is trying.
 *
 * @param endsOrderly whether an instance that leaves has stopped on purpose
 */
public record TrialReport(
        long rollout, ConfigClient client, String session, TrialStatus status, String reason, boolean endsOrderly) {
    /** The roll-outs within a range whose values the instance gets, and on which it may therefore report. */
    public static List<Long> reaching(StateSnapshot read, KeyRange range, ConfigClient client) {
        return Rollouts.passages(read.view(), range, read.revision()).stream()
                .filter(passage ->
                        passage.since(read.view(), client, read.revision()).isPresent())
                .map(PathTrail.Passage::rollout)
                .toList();
    }

    /** The report as it is stored, without secrets in its reason. Empty if no stage of the roll-out has reached the instance. */
    public Optional<RolloutCommand.ReportTrial> command(
            StateSnapshot read, Rollout tried, ReasonMask mask, Predicate<Need> may) {
        return tried.passage().since(read.view(), client, read.revision()).map(since -> {
            List<String> layers = tried.paths().stream()
                    .flatMap(path -> ReasonMask.layersAround(path.toString()).stream())
                    .distinct()
                    .toList();
            List<String> own = status == TrialStatus.REJECTED && !reason.isEmpty()
                    ? OwnLayers.presumed(may, read, tried.paths().stream().map(KeyRange::single))
                    : List.of();
            return new RolloutCommand.ReportTrial(
                    tried.id(),
                    since,
                    client.name(),
                    session,
                    status,
                    mask.apply(reason, may, read, ReasonMask.withOwn(layers, own), List.of(since)),
                    ClusterClock.ageMillis(read.view()),
                    status == TrialStatus.LEFT && endsOrderly,
                    own);
        });
    }
}
