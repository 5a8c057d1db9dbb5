package dev.parley.coordination.config.fleet;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which roll-outs one response gives to a named instance, and what is recorded about that. */
public final class ServedRollouts {
    private final InstanceIdentity instance;
    private final RolloutExposure exposure;
    private final @Nullable InstancePoll poll;
    private final boolean isSnapshot;
    private final Set<Long> withheld;

    /**
     * @param view the state as a client without a name sees it
     * @param poll null for a client that does not report in its polls
     * @param snapshot the version that the client asks for again, if any
     */
    public ServedRollouts(
            MapView view,
            long revision,
            InstanceIdentity instance,
            RolloutExposure exposure,
            @Nullable InstancePoll poll,
            Optional<VersionTag> snapshot) {
        this.instance = instance;
        this.exposure = exposure;
        this.poll = poll;
        this.isSnapshot = snapshot.isPresent();
        this.withheld = Set.copyOf(snapshot.isPresent() ? absentFrom(snapshot.get(), view, revision) : withheldNow());
    }

    /** The roll-outs may have ended since, so they are looked up at the revision of the read. */
    private List<Long> absentFrom(VersionTag snapshot, MapView view, long revision) {
        return instance.layers().stream()
                .flatMap(layer -> Rollouts.passages(view, KeyRange.prefix(Bytes.utf8(layer)), revision).stream())
                .map(PathTrail.Passage::rollout)
                .filter(id -> !snapshot.rollouts().contains(id))
                .toList();
    }

    private List<Long> withheldNow() {
        if (poll != null) {
            return exposure.withheld();
        }
        // A session of version 1.0 reverts a rejected value itself, but a program that reads under its name cannot.
        return instance.session().isEmpty() ? exposure.ids(RolloutExposure.Trial::isRejected) : List.of();
    }

    /** The configuration as the instance sees it. */
    public MapView seen(MapView entries) {
        return new ClientMap(entries, instance.client(), ClientMap.Reader.NOBODY, withheld);
    }

    /** The running roll-outs whose values are part of {@link #seen}. */
    public List<Long> included() {
        return exposure.ids(trial -> !withheld.contains(trial.rollout()));
    }

    /** The roll-outs on which a session that does not report in its polls is asked to report. */
    public List<Long> announced() {
        return exposure.ids(trial -> trial.reach() != ProgramScope.Reach.NONE);
    }

    /** Neither an earlier version nor the response to an instance that is leaving counts as a delivery. */
    public boolean isRecorded() {
        return !isSnapshot && (poll == null || poll.verdict() != InstancePoll.Verdict.LEAVING);
    }

    /** What the node must record after a response that {@linkplain #isRecorded counts}. */
    public Map<RolloutExposure.Trial, TrialStatus> notes() {
        return exposure.notes(instance, poll == null ? TrialStatus.OFFERED : TrialStatus.TRYING);
    }
}
