package dev.parley.coordination.config.review;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What one user may know of reviews, and do with them. */
public record ReviewAccess(String user, Predicate<Need> permits) {
    /** A review that the user may not know of is treated like one that does not exist. */
    public Optional<ReviewCheck> find(StateSnapshot read, long id) {
        return Reviews.find(read.view(), read.revision(), id)
                .map(review -> new ReviewCheck(read.view(), read.revision(), review))
                .filter(this::isVisible);
    }

    /** Whether the user may know of the review. Only readers of all its paths see the values. */
    public boolean isVisible(ReviewCheck check) {
        return user.equals(check.review().author()) || may(Verb.READ, check) || may(Verb.WRITE, check);
    }

    /** Whether the user's approval is still missing and would be accepted. A freeze refuses only the last approval. */
    public boolean canAdvance(StateSnapshot read, ReviewCheck check) {
        List<String> approvers = check.approvers();
        if (approvers.contains(user) || check.approvalRefusal(user).isPresent()) {
            return false;
        }
        List<String> withCaller =
                Stream.concat(approvers.stream(), Stream.of(user)).toList();
        return check.missingApprovals(withCaller) > 0
                || ProtectionCheck.ofPaths(read.view(), read.revision(), check.paths())
                        .freezeRefusal()
                        .or(check::schemaFreezeRefusal)
                        .isEmpty();
    }

    public boolean may(Verb verb, ReviewCheck check) {
        return ReviewNeeds.toAccess(check.change(), verb, permits).stream().allMatch(permits);
    }
}
