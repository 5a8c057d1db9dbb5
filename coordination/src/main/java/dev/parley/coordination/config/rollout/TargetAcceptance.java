package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.TargetList;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.rollout.Census;
import dev.parley.store.view.Rollouts;
import java.util.List;

/** Lets a running roll-out go on although some of its targets get no canary. */
public final class TargetAcceptance {
    private static final String PARAMETER = "untried";

    private TargetAcceptance() {}

    /** A roll-out or a target that the requester may not read counts as unknown. */
    public static RolloutCommand.AcceptUntried of(
            ChangeContext context, long id, List<String> targets, String comment) {
        try (StateSnapshot read = context.readNewest()) {
            if (Rollouts.find(read.view(), id)
                    .filter(rollout -> RolloutAccess.mayRead(context::may, rollout))
                    .isEmpty()) {
                ChangeRefusal unknown = RefusedChange.foreseen(new Outcome.RolloutUnknown(id), read)
                        .refusal();
                throw new RefusedChange(new ChangeRefusal.FoundAt(unknown, read.revision()));
            }
            Census census = Rollouts.census(read.view(), id)
                    .orElseThrow(() -> RefusedChange.of(
                            Flaw.BAD_PARAMETER,
                            PARAMETER,
                            "The roll-out began before the upgrade, and has no targets."));
            TargetList.unknownAmong(context::may, census, targets).ifPresent(why -> {
                throw RefusedChange.of(Flaw.BAD_PARAMETER, PARAMETER, why);
            });
        }
        return new RolloutCommand.AcceptUntried(id, targets, comment);
    }
}
