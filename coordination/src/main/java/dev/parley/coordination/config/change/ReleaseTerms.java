package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.AppliedBy;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.RolloutPlan;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How changes are to be released, whether the requester lists them or the node works them out.
 *
 * @param staging empty unless the release is a roll-out
 * @param restores the revision whose values the changes claim to restore, see {@link RollbackClaim}; a roll-out makes no such claim
 * @param source decides the warnings
 */
public record ReleaseTerms(
        Quorum quorum,
        AppliedBy appliedBy,
        Precondition precondition,
        String comment,
        Optional<UnchangedSince> unchanged,
        Optional<Staging> staging,
        OptionalLong restores,
        ChangeSource source) {
    public static final String TOO_LARGE = "A release can contain at most " + Limits.CHANGES_PER_PROPOSAL_MAX
            + " changes and " + Limits.VALUE_BYTES_MAX + " bytes of values.";

    /** The comment and the stages are stored with every path. This bounds their sum for proposals of more than 1,000 changes. */
    private static final int REPEATED_BYTES_MAX = 16 << 20;

    public static ReleaseTerms of(Quorum quorum, AppliedBy appliedBy, Precondition precondition, String comment) {
        return new ReleaseTerms(
                quorum,
                appliedBy,
                precondition,
                comment,
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                ChangeSource.ENTRIES);
    }

    public ReleaseTerms onlyIf(Optional<UnchangedSince> condition) {
        return new ReleaseTerms(quorum, appliedBy, precondition, comment, condition, staging, restores, source);
    }

    public ReleaseTerms inStages(Optional<Staging> stages) {
        return new ReleaseTerms(quorum, appliedBy, precondition, comment, unchanged, stages, restores, source);
    }

    public ReleaseTerms restoring(OptionalLong revision) {
        return new ReleaseTerms(quorum, appliedBy, precondition, comment, unchanged, staging, revision, source);
    }

    public ReleaseTerms from(ChangeSource origin) {
        return new ReleaseTerms(quorum, appliedBy, precondition, comment, unchanged, staging, restores, origin);
    }

    /** @throws RefusedChange if the changes cannot be one release, or if a roll-out has no stages */
    public Release release(ChangeContext context, List<ConfigChange> changes) {
        requireFits(changes);
        Optional<RolloutPlan> plan = staging.map(stages -> stages.plan(context, changes));
        requireRepeatable(changes.size(), plan);
        var request = new ConfigProposer.Request(
                changes,
                quorum,
                appliedBy,
                precondition,
                comment,
                context.timeout(),
                plan,
                unchanged,
                plan.isPresent() ? OptionalLong.empty() : restores);
        return new Release(request, source, staging.map(Staging::untried).orElse(List.of()));
    }

    /** @throws RefusedChange if the changes cannot be one release */
    public void requireFits(List<ConfigChange> changes) {
        if (changes.isEmpty()) {
            throw RefusedChange.field("/changes", "A release must contain at least one change.");
        }
        if (changes.stream().map(ConfigChange::path).distinct().count() < changes.size()) {
            throw RefusedChange.field("/changes", "A release may change a path only once.");
        }
        if (changes.size() > 1 && !precondition.equals(Precondition.NONE)) {
            throw new RefusedChange(new ChangeRefusal.AmbiguousCondition(precondition));
        }
        requireWithinLimits(changes);
    }

    static void requireWithinLimits(List<ConfigChange> changes) {
        long valueBytes = changes.stream()
                .mapToLong(change -> change.json().map(Bytes::size).orElse(0))
                .sum();
        if (changes.size() > Limits.CHANGES_PER_PROPOSAL_MAX || valueBytes > Limits.VALUE_BYTES_MAX) {
            throw RefusedChange.of(Flaw.TOO_LARGE, "/changes", TOO_LARGE);
        }
        if (changes.stream().mapToLong(change -> change.path().bytes().size()).sum() > Limits.PROPOSAL_PATH_BYTES_MAX) {
            throw RefusedChange.of(
                    Flaw.TOO_LARGE,
                    "/changes",
                    "The paths in a release must not exceed " + Limits.PROPOSAL_PATH_BYTES_MAX + " bytes in total.");
        }
    }

    private void requireRepeatable(int count, Optional<RolloutPlan> plan) {
        if (count <= Limits.CHANGES_PER_SMALL_PROPOSAL_MAX) {
            return;
        }
        BinaryWriter repeated = new BinaryWriter(256).text(comment);
        plan.ifPresent(stages -> stages.writeTo(repeated));
        int bytesMax = REPEATED_BYTES_MAX / count;
        if (repeated.toBytes().size() > bytesMax) {
            throw RefusedChange.of(
                    Flaw.TOO_LARGE,
                    "/changes",
                    "In a release of " + count + " changes, the comment and the stages must not exceed " + bytesMax
                            + " bytes in total, because they are stored with every path.");
        }
    }
}
