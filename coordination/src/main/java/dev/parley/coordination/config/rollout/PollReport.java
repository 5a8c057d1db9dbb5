package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.fleet.Confirmations;
import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.InstancePoll;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.fleet.VersionTag;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Need;
import dev.parley.store.rollout.InstanceReport;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the log and the node keep of one poll. The reason is masked only once, although a waiting poll is evaluated repeatedly. One thread at
 * a time uses an instance.
 */
public final class PollReport {
    private final InstancePoll poll;
    private final InstanceIdentity instance;
    private final ReasonMask mask;
    private final Predicate<Need> may;
    private @Nullable String maskedReason;
    private @Nullable List<String> ownLayers;

    /** @param may tests the reporter's permissions */
    public PollReport(InstancePoll poll, InstanceIdentity instance, ReasonMask mask, Predicate<Need> may) {
        this.poll = poll;
        this.instance = instance;
        this.mask = mask;
        this.may = may;
    }

    public InstancePoll poll() {
        return poll;
    }

    /** Whether there may be anything for the log: news, or a start that a roll-out is waiting for. */
    public boolean isDue(Confirmations confirmations) {
        return poll.mayHaveNews() || (poll.isFirst() && confirmations.mayPickAtStart());
    }

    /** An instance reports only on the layers that it may read. */
    public InstanceReport forLog(StateSnapshot read, RolloutExposure exposure) {
        return poll.withReason(maskedReason(read))
                .report(read.view(), instance, exposure, layer -> may.test(LayerAccess.toRead(layer)))
                .withOwnLayers(ownLayers(read));
    }

    /** @param isReceivedCurrent whether the node has no newer values for the instance */
    public Sighting.Report forNode(StateSnapshot read, boolean isReceivedCurrent) {
        return new Sighting.Report(
                poll.standing(isReceivedCurrent), maskedReason(read), read.revision(), ownLayers(read));
    }

    private String maskedReason(StateSnapshot read) {
        if (poll.reason().isEmpty()) {
            return "";
        }
        if (maskedReason == null) {
            List<Long> revisions = Stream.concat(poll.received().stream(), poll.running().stream())
                    .map(VersionTag::revision)
                    .toList();
            maskedReason = mask.apply(poll.reason(), may, read, instance.layers(), revisions);
        }
        return maskedReason;
    }

    private List<String> ownLayers(StateSnapshot read) {
        if (ownLayers == null) {
            ownLayers = poll.reason().isEmpty() ? List.of() : OwnLayers.among(may, read, instance.layers());
        }
        return ownLayers;
    }
}
