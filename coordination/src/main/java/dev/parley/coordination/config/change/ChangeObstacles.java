package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.CommandNeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why the requester could not make a change now, although the change is valid.
 *
 * @param forbidden the first path that the requester may not write
 * @param areOverridden whether the change is a rollback that passes the restrictions with the incident permission
 * @param suggestedStages for a change that needs a roll-out
 */
public record ChangeObstacles(
        Optional<Key> forbidden,
        List<Outcome.Restricted> restrictions,
        boolean areOverridden,
        Optional<List<RolloutPlan.Stage>> suggestedStages) {
    static ChangeObstacles of(
            ChangeContext context, StateSnapshot read, ConfigProposer.Request change, Optional<Census> census) {
        Optional<Key> forbidden = firstForbidden(context, change.paths(), change);
        ProtectionCheck check = protections(read, change, census);
        List<Outcome.Restricted> restrictions = restrictions(context, check, change);
        return new ChangeObstacles(
                forbidden,
                restrictions,
                !restrictions.isEmpty()
                        && RollbackClaim.verify(context, read, change).passesProtections(),
                restrictions.stream().anyMatch(Outcome.NeedsRollout.class::isInstance)
                        ? Optional.of(check.suggestedStages())
                        : Optional.empty());
    }

    /** Adds everything else that the change lacks to its refusal, so that one more attempt is enough. */
    static ChangeRefusal explained(
            ChangeRefusal.NotCommitted refusal,
            ChangeContext context,
            ConfigProposer.Request change,
            Optional<Census> census) {
        Outcome why = refusal.outcome().orElse(null);
        if (why instanceof Outcome.NotAnApprover) {
            return new ChangeRefusal.UntriedTargets(refusal);
        }
        if (!(why instanceof Outcome.Restricted)) {
            return refusal;
        }
        try (StateSnapshot read = context.readLocal(0, change.timeout())) {
            ProtectionCheck check = protections(read, change, census);
            return new ChangeRefusal.Restricted(
                    refusal,
                    restrictions(context, check, change),
                    RollbackClaim.verify(context, read, change).emptiedLayer(),
                    check.planRefusal(change.plan()).map(needsRollout -> ChangeRefusal.StageAdvice.of(check)));
        } catch (RefusedChange unavailable) {
            return refusal;
        }
    }

    private static ProtectionCheck protections(
            StateSnapshot read, ConfigProposer.Request change, Optional<Census> census) {
        return ProtectionCheck.ofPaths(read.view(), read.revision(), change.paths())
                .with(census);
    }

    private static List<Outcome.Restricted> restrictions(
            ChangeContext context, ProtectionCheck check, ConfigProposer.Request change) {
        List<Outcome.Restricted> restrictions = new ArrayList<>();
        if (check.freezeRefusal().orElse(null) instanceof Outcome.Frozen frozen) {
            restrictions.add(frozen);
        }
        if (check.approvalRefusal(context.user(), 0).orElse(null) instanceof Outcome.NeedsReview review) {
            restrictions.add(review);
        }
        if (check.planRefusal(change.plan()).orElse(null) instanceof Outcome.NeedsRollout rollout) {
            restrictions.add(rollout);
        }
        return restrictions;
    }

    private static Optional<Key> firstForbidden(ChangeContext context, List<Key> paths, ConfigProposer.Request change) {
        return Stream.concat(
                        paths.stream().filter(path -> !context.may(Need.of(Verb.WRITE, AccessKind.CONFIG, path))),
                        ApplicationSchemas.redefinedBy(change.changes()).stream()
                                .filter(application ->
                                        !context.may(CommandNeeds.ofApplicationSchema(application, context::may)))
                                .map(ApplicationSchemas::pathOf))
                .findFirst();
    }
}
