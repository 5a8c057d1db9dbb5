package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.DryRun;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.ResultWarnings;
import dev.parley.coordination.config.change.ShownValue;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.RolloutPlan;
import java.util.List;
import java.util.Optional;

/**
 * What an intent would do to the state of one revision.
 *
 * @param release empty if nothing would change
 * @param comment the default comment for the history; may be empty
 * @param promotion shows a promotion by setting, in place of the entries
 */
public record IntentPlan(
        long revision,
        Optional<Planned> release,
        String comment,
        List<EntryChange> entries,
        Optional<Promotion.Result> promotion,
        RolloutList rollouts,
        List<PlanWarning> warnings) {
    /**
     * The release with which a client carries out the plan.
     *
     * @param namesSource whether the release is to say where its values come from, so that it is judged as its plan was
     * @param assessment empty if the requester may write the entries, but not read them
     * @param defaultStages those of the protections, unless the requester has asked for a roll-out
     */
    public record Planned(
            List<ConfigChange> changes,
            ReleaseTerms terms,
            boolean namesSource,
            Optional<DryRun.Assessment> assessment,
            Optional<List<RolloutPlan.Stage>> defaultStages,
            ResultWarnings.Checked checked) {}

    public record EntryChange(Key path, ShownValue from, ShownValue to) {}
}
