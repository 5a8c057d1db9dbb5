package dev.parley.coordination.config.review;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.view.Review;
import java.util.List;
import java.util.Optional;

/**
 * How far a review has come in one snapshot, and what keeps it from being approved.
 *
 * @param missingKey as {@link ReviewKeys#obstacle}
 */
public record ReviewStanding(
        StateSnapshot read, ReviewCheck check, Optional<Outcome.ReviewOutdated> outdated, Optional<String> missingKey) {
    public enum State {
        OPEN,
        OUTDATED,
        SUBMITTED,
        APPLIED,
        REJECTED
    }

    /**
     * @param users whose approvals count
     * @param awaitedRoles the roles of which a further approver needs one
     */
    public record Approvals(List<String> users, int missing, List<String> awaitedRoles) {}

    public State state() {
        return switch (check.review().status()) {
            case Review.Status.Applied _ -> State.APPLIED;
            case Review.Status.Rejected _ -> State.REJECTED;
            case Review.Status.Open _ when check.review().isSubmitted(read.view()) -> State.SUBMITTED;
            case Review.Status.Open _ -> outdated.isPresent() ? State.OUTDATED : State.OPEN;
        };
    }

    /** Until a review is decided, its approvals are judged by today's protections and roles. */
    public Approvals approvals() {
        if (!check.review().awaitsDecision(read.view())) {
            return new Approvals(check.review().approvers(), 0, List.of());
        }
        List<String> users = check.approvers();
        return new Approvals(users, check.missingApprovals(users), check.awaitedRoles());
    }

    /**
     * Whether the user's approval would be accepted and have an effect. If none is missing, a repeated one publishes the change.
     *
     * @param approvals from {@link #approvals}
     */
    public boolean mayApprove(String user, Approvals approvals) {
        return (approvals.missing() == 0 || !approvals.users().contains(user))
                && outdated.isEmpty()
                && missingKey.isEmpty()
                && check.approvalRefusal(user).isEmpty();
    }
}
