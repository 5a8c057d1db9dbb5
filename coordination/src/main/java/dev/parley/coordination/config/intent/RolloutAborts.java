package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.Submitted;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Aborts the roll-outs of one rollback, and remembers which, because a later refusal of the rollback does not bring them back. */
final class RolloutAborts {
    private final ChangeContext context;
    private final List<Rollout> done = new ArrayList<>();

    RolloutAborts(ChangeContext context) {
        this.context = context;
    }

    void abortWithin(Rollback rollback, String comment) {
        List<Rollout> within;
        try (StateSnapshot read = context.readNewest()) {
            if (context.isRepeated(read)) {
                return; // A repeated request must not abort a roll-out that started after the first one.
            }
            var planning = new Planning(context, read);
            // A mistyped revision, or a rollback that is too large, is refused before anything is aborted.
            rollback.changes(planning);
            within = rollback.rollouts(planning).aborted();
        }
        String reason = comment.isEmpty() ? "rolled back to revision " + rollback.revision() : comment;
        within.forEach(rollout -> abort(rollout, reason));
    }

    private void abort(Rollout rollout, String reason) {
        var command = new RolloutCommand.SteerRollout(rollout.id(), RolloutCommand.Wish.ABORT, reason);
        var submission =
                new Submission(command, "", Optional.empty(), context.envelope().fences());
        var submitted = new Submitted(command, context.replica().submit(submission, context.timeout()));
        Outcome outcome = submitted.first().map(Result.Decided::outcome).orElse(null);
        if (outcome instanceof Outcome.Done) {
            done.add(rollout);
        } else if (!(outcome instanceof Outcome.Superseded)) {
            // A roll-out that has just finished is no obstacle, because the rollback reverts its entries too.
            throw new RefusedChange(submitted.asRefusal());
        }
    }

    List<Rollout> done() {
        return List.copyOf(done);
    }
}
