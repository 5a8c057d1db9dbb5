package dev.parley.coordination.config.change;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import java.util.List;
import java.util.Optional;

/**
 * The roll-out that a requester asks for. The protections of the changed paths fill in what is missing.
 *
 * @param untried the names of the targets that the requester accepts without a canary
 */
public record Staging(
        List<Stage> stages,
        Optional<Threshold> rejected,
        Optional<Threshold> silent,
        Optional<String> healthQuery,
        List<String> untried) {
    /** One client that cannot run a value is reason enough to look at it. */
    private static final Threshold REJECTED_DEFAULT = new Threshold(1, false);

    private static final Threshold PROTECTED_SILENT = new Threshold(ProtectionPolicy.THRESHOLD_PERCENT_MAX, true);

    RolloutPlan plan(ChangeContext context, List<ConfigChange> changes) {
        List<Stage> chosen = !stages.isEmpty()
                ? stages
                : defaultStages(context, changes, Optional.empty())
                        .orElseThrow(() -> RefusedChange.field(
                                "/stages",
                                "A roll-out needs at least one stage, such as {\"percent\": 5, \"for\": \"10m\"}."));
        return new RolloutPlan(
                chosen,
                rejected.orElse(REJECTED_DEFAULT),
                silent.orElse(stages.isEmpty() ? PROTECTED_SILENT : Threshold.NONE),
                healthQuery);
    }

    /** The plan of a protection's default stages, with the thresholds that a protection requires. */
    public static RolloutPlan planOf(List<Stage> defaults) {
        return new RolloutPlan(defaults, REJECTED_DEFAULT, PROTECTED_SILENT);
    }

    /** The default stages of the protections that cover the changes. */
    public static Optional<List<Stage>> defaultStages(
            ChangeContext context, List<ConfigChange> changes, Optional<Census> census) {
        List<Key> paths = changes.stream().map(ConfigChange::path).toList();
        try (StateSnapshot read = context.readNewest()) {
            return ProtectionCheck.ofPaths(read.view(), read.revision(), paths)
                    .with(census)
                    .defaultStages();
        }
    }
}
