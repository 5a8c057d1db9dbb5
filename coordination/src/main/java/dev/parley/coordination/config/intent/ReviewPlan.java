package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeEffect;
import dev.parley.coordination.config.change.ChangeObstacles;
import dev.parley.coordination.config.change.ConfigChanges;
import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.ResultWarnings;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Key;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What approving a review would do. It has no release, because only the approval may make the change, and that approval validates it. */
public record ReviewPlan(
        long revision,
        ChangeEffect effect,
        ChangeObstacles obstacles,
        List<IntentPlan.EntryChange> entries,
        RolloutList rollouts,
        ResultWarnings.Checked checked,
        List<PlanWarning> warnings) {
    static ReviewPlan of(ConfigChanges rules, Planning planning, long id, boolean withValues) {
        ChangeContext context = planning.context();
        StateSnapshot read = planning.read();
        ReviewCheck check = find(planning, id);
        HistoryRedactor redactor = context.redactor();
        List<ConfigChange> changes = check.change().changes().stream()
                .map(change -> new ConfigChange(
                        change.path(),
                        change.json().map(value -> redactor.redact(read.view(), change.path(), id, value))))
                .toList();
        long deadline = rules.nanos().getAsLong() + context.timeout().toNanos();
        var layers =
                new ProposedLayers(read, context, changes, () -> rules.nanos().getAsLong() - deadline > 0);
        var effect = ChangeEffect.of(layers, read, changes, rules.censuses().directory(), withValues);
        var rollouts = RolloutList.of(
                planning, check.paths().stream().map(Key::toString).toList(), Optional.empty());
        ResultWarnings.Checked checked =
                new ResultWarnings(context, changes, ChangeSource.ENTRIES).preview(read, Occasion.PLAN);
        List<PlanWarning> warnings = Stream.concat(
                        checked.warnings().stream(), LostAccess.warning(planning, changes).stream())
                .toList();
        return new ReviewPlan(
                read.revision(),
                effect,
                obstacles(read, check),
                planning.differences(changes),
                rollouts,
                checked,
                warnings);
    }

    private static ChangeObstacles obstacles(StateSnapshot read, ReviewCheck check) {
        List<Outcome.Restricted> freezes = ProtectionCheck.ofPaths(read.view(), read.revision(), check.paths())
                                .freezeRefusal()
                                .or(check::schemaFreezeRefusal)
                                .orElse(null)
                        instanceof Outcome.Frozen frozen
                ? List.of(frozen)
                : List.of();
        return new ChangeObstacles(Optional.empty(), freezes, false, Optional.empty());
    }

    private static ReviewCheck find(Planning planning, long id) {
        StateSnapshot read = planning.read();
        ReviewCheck check = Reviews.find(read.view(), read.revision(), id)
                .map(review -> new ReviewCheck(read.view(), read.revision(), review))
                .filter(found -> ReviewNeeds.toAccess(found.change(), Verb.READ, planning.context()::may).stream()
                        .allMatch(planning.context()::may))
                .orElseThrow(() -> RefusedChange.foreseen(new Outcome.ReviewUnknown(id), read));
        if (check.review().isClosed()) {
            throw RefusedChange.foreseen(new Outcome.ReviewClosed(id), read);
        }
        return check;
    }
}
