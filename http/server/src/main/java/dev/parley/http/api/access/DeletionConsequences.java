package dev.parley.http.api.access;

import dev.parley.coordination.config.rollout.RolloutAccess;
import dev.parley.http.api.caller.Caller;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Protections.Protection;
import dev.parley.store.view.References;
import dev.parley.store.view.Review;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what ended together with the users that a command deleted. It names only what the caller may read. */
final class DeletionConsequences {

    private final Caller caller;
    private final MapView view;
    private final long before;
    private final long after;
    private final Set<String> users;

    private DeletionConsequences(Caller caller, MapView view, long before, long after) {
        this.caller = caller;
        this.view = view;
        this.before = before;
        this.after = after;
        this.users = Access.users(view, before).stream()
                .map(Access.User::name)
                .filter(user -> Access.user(view, user, after).isEmpty())
                .collect(Collectors.toSet());
    }

    /**
     * @param deleted the key of the user or the issuer that the command deleted
     * @param after the revision after the command
     * @return empty if the state before the command is no longer known
     */
    static Optional<DeletionConsequences> of(Caller caller, MapView view, Key deleted, long after) {
        long before = view.at(Keyspace.ACCESS, deleted, after)
                        .map(Version::modRevision)
                        .orElse(0L)
                - 1;
        return before < ClusterState.compactionRevision(view)
                ? Optional.empty()
                : Optional.of(new DeletionConsequences(caller, view, before, after));
    }

    Set<String> users() {
        return users;
    }

    List<String> sentences() {
        return Stream.of(
                        References.exempting(view, before, users).stream().map(this::endedExemption),
                        References.reviewsOf(view, before, users).stream()
                                .filter(review -> !review.isClosed())
                                .map(this::changedReview),
                        References.rolloutsBy(view, before, users).stream()
                                .filter(this::wasPaused)
                                .map(this::pausedRollout))
                .flatMap(sentences -> sentences)
                .toList();
    }

    private String endedExemption(Protection protection) {
        return References.describe(protection.scope(), caller::may) + " no longer exempts "
                + deletedAmong(protection.policy().exemptUsers());
    }

    private String changedReview(Review review) {
        boolean isReadable = ReviewNeeds.toAccess(Reviews.change(view, before, review), Verb.READ, caller::may).stream()
                .allMatch(caller::may);
        String subject = isReadable ? "review " + review.id() : "a review";
        return users.contains(review.author())
                ? subject + " by " + review.author() + " was closed"
                : subject + " lost the approval of " + deletedAmong(review.approvers());
    }

    private boolean wasPaused(Rollout rollout) {
        return rollout.state() == Rollout.State.RUNNING
                && view.liveAt(Keyspace.CONFIG_ROLLOUT, Rollouts.keyOf(rollout.id()), after)
                        .filter(stored -> Rollout.of(view, stored).state() == Rollout.State.PAUSED)
                        .isPresent();
    }

    private String pausedRollout(Rollout rollout) {
        return (RolloutAccess.mayRead(caller::may, rollout) ? "roll-out " + rollout.id() : "a roll-out")
                + " was paused, because it relied on the exemption of " + rollout.author();
    }

    private String deletedAmong(List<String> names) {
        return names.stream().filter(users::contains).collect(Collectors.joining(", "));
    }
}
