package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A rollback is complete.
 *
 * @param release the last one that the rollback made; empty if no value had to change
 * @param changes all changes of the first release, including those that the requester may not read
 * @param aborted the roll-outs that this copy of the request has aborted
 * @param rollouts those that the response mentions
 */
public record RolledBack(
        long revision,
        boolean replayed,
        Optional<Agreed> release,
        List<ConfigChange> changes,
        List<Rollout> aborted,
        RolloutList rollouts,
        List<PlanWarning> warnings,
        Optional<OpenTie> openTie) {
    /**
     * The values are restored, but the spelling that won at the revision may still lose.
     *
     * @param cause why the release that would make it win was refused
     */
    public record OpenTie(Optional<ChangeRefusal> cause) {
        /** @param wording explains a refusal */
        public PlanWarning warning(Function<ChangeRefusal, String> wording) {
            String why =
                    cause.map(refusal -> " (" + wording.apply(refusal) + ")").orElse("");
            return new PlanWarning(
                    PlanWarning.Type.PARTLY_RESTORED,
                    "the values are restored, but another spelling of a name may still win" + why
                            + "; roll back again");
        }
    }
}
