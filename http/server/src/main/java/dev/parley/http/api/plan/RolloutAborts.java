package dev.parley.http.api.plan;

import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Problem;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Rollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Aborts the roll-outs of one rollback, and remembers which, because a later refusal of the rollback does not bring them back. */
final class RolloutAborts {
    private final ApiRequest request;
    private final Duration timeout;
    private final List<Rollout> done = new ArrayList<>();

    RolloutAborts(ApiRequest request, Duration timeout) {
        this.request = request;
        this.timeout = timeout;
    }

    void abortWithin(Rollback rollback, String comment, WriteHeaders headers) {
        List<Rollout> within;
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            if (headers.isAnswered(request.caller(), read.view())) {
                return; // A repeated request must not abort a roll-out that started after the first one.
            }
            var planning = new Planning(request, read);
            // A mistyped revision, or a rollback that is too large, is refused before anything is aborted.
            rollback.changes(planning);
            within = rollback.rollouts(planning).aborted();
        }
        String reason = comment.isEmpty() ? "rolled back to revision " + rollback.revision() : comment;
        within.forEach(rollout -> abort(rollout, reason, headers.fences()));
    }

    private void abort(Rollout rollout, String reason, List<Submission.Fence> fences) {
        var command = new RolloutCommand.SteerRollout(rollout.id(), RolloutCommand.Wish.ABORT, reason);
        Result result = request.replica().submit(new Submission(command, "", Optional.empty(), fences), timeout);
        // If the roll-out has just finished, the rollback reverts its entries like all others.
        if (!(result instanceof Result.Decided(Outcome.Superseded ended, long revision))) {
            Outcomes.answer(result, Outcomes.Asked.of(command));
            done.add(rollout);
        }
    }

    List<Rollout> done() {
        return List.copyOf(done);
    }

    Problem mentionedIn(Problem refusal) {
        if (done.isEmpty()) {
            return refusal;
        }
        List<String> ids =
                done.stream().map(rollout -> Long.toString(rollout.id())).toList();
        return refusal.withDetail(refusal.detail() + " These roll-outs were aborted nevertheless: "
                        + String.join(", ", ids) + ".")
                .with(json -> ConfigJson.texts(json, "aborted", ids));
    }
}
