package dev.parley.http.api.answer;

import dev.parley.http.message.Durations;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.Key;
import java.time.Duration;
import java.util.List;

/** Explains the refusals of protections, freezes and reviews, for {@link Outcomes}. */
public final class ProtectionAnswers {
    private ProtectionAnswers() {}

    static Problem problem(Outcome.ProtectionRefused refusal, Outcomes.Asked asked) {
        Command command = asked.unconditional();
        return switch (refusal) {
            case Outcome.Frozen(Key path, ProtectedScope scope, String comment) ->
                covered(
                        asked,
                        ProblemType.FROZEN,
                        path,
                        "the freeze of " + describe(scope) + (comment.isEmpty() ? "." : " (" + comment + ")."));
            case Outcome.NeedsReview(Key path, ProtectedScope scope) ->
                covered(
                        asked,
                        ProblemType.NEEDS_REVIEW,
                        path,
                        "the protection of " + describe(scope) + ". " + reviewRule(command));
            case Outcome.NeedsRollout(Key path, ProtectedScope scope, Duration firstStageMin) ->
                covered(
                        asked,
                        ProblemType.NEEDS_ROLLOUT,
                        path,
                        "the protection of " + describe(scope) + ". " + rolloutRule(command, firstStageMin));
            case Outcome.NotEnforced() ->
                Problem.of(
                        ProblemType.NOT_ENFORCED,
                        "Protections and reviews need enforced access control, because they rely on the identity of users.");
            case Outcome.ProtectionUnknown(ProtectedScope scope) ->
                Problem.of(ProblemType.NO_SUCH_PROTECTION, "There is no protection of " + describe(scope) + ".");
            case Outcome.FreezeUnknown(ProtectedScope scope) ->
                Problem.of(ProblemType.NO_SUCH_FREEZE, "There is no freeze of " + describe(scope) + ".");
            case Outcome.ReviewUnknown(long id) ->
                Problem.of(
                        ProblemType.NO_SUCH_REVIEW,
                        "Review " + id + " does not exist or is no longer kept, or you may not read its paths.");
            case Outcome.ReviewClosed(long id) ->
                Problem.of(ProblemType.REVIEW_CLOSED, "Review " + id + " has already been approved or rejected.");
            case Outcome.ReviewOutdated(long id, boolean authorLostPermission) ->
                Problem.of(
                        ProblemType.REVIEW_OUTDATED,
                        authorLostPermission
                                ? "The author of review " + id + " no longer has the permissions for its change."
                                : "The configuration has changed since review " + id
                                        + " was opened. Request a new review.");
            case Outcome.NotAnApprover(boolean isAuthor, List<String> roles) ->
                Problem.of(
                        ProblemType.NOT_AN_APPROVER,
                        isAuthor ? "The author of a review cannot approve it." : approverRule(roles));
        };
    }

    /** What a protection or a freeze requires, as a further sentence of another refusal. */
    public static String requirement(Outcome.Restricted refusal, Outcomes.Asked asked) {
        return switch (refusal) {
            case Outcome.NeedsReview review -> reviewRule(asked.unconditional());
            case Outcome.NeedsRollout rollout -> rolloutRule(asked.unconditional(), rollout.firstStageMin());
            case Outcome.Frozen frozen -> "A freeze covers the change too.";
        };
    }

    /** Rewords the refusal of a user who may not accept untried targets, which has the type of a refused approval. */
    public static Problem ofUntried(Problem refusal) {
        return refusal.withDetail(
                "Only a user who may approve this change, or who needs no review for it, can accept its untried targets.");
    }

    /** The paths of a rollback come from the stored state, so only their readers may learn their names. */
    private static Problem covered(Outcomes.Asked asked, ProblemType type, Key path, String restriction) {
        if (!asked.readable().test(path)) {
            return Problem.of(type, "The change is covered by " + restriction);
        }
        return Problem.of(type, path + " is covered by " + restriction)
                .with(json -> json.name("path").text(path.toString()));
    }

    private static String describe(ProtectedScope scope) {
        if (scope.isProfile()) {
            return "the environment " + scope.name();
        }
        return scope.name().isEmpty() ? "the whole configuration" : "the prefix " + scope.name();
    }

    private static String reviewRule(Command command) {
        return command instanceof RolloutCommand.SteerRollout
                ? "The roll-out lacks the required approvals. Abort it and request a review."
                : "Another user must approve the change.";
    }

    private static String rolloutRule(Command command, Duration firstStageMin) {
        if (command instanceof RolloutCommand.SteerRollout steer && steer.wish() == RolloutCommand.Wish.FINISH) {
            return "A roll-out cannot be finished early.";
        }
        return "The change needs a roll-out whose first stage reaches only some clients and lasts at least "
                + Durations.format(firstStageMin)
                + ", and whose thresholds for rejected and silent clients are each 1, or a percentage from 1% to "
                + ProtectionPolicy.THRESHOLD_PERCENT_MAX + "%.";
    }

    private static String approverRule(List<String> roles) {
        return roles.isEmpty()
                ? "An approver must be a named user who may write all paths of the review."
                : "The review needs an approver with the role " + String.join(" or ", roles) + ".";
    }
}
