package dev.parley.store.state;

import dev.parley.store.canary.PauseCause;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.view.Access;
import dev.parley.store.view.Ownership;
import dev.parley.store.view.Protections.Protection;
import dev.parley.store.view.References;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutAuthors;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Ends what deleted users could do in the configuration by their names, so that none of it passes to later users with the same names.
 * Each step that changes something commits a revision of its own. All of them belong to one log entry, so readers see them together.
 */
final class UserRetirement {

    private static final String AUTHOR_DELETED = "The author's user was deleted.";

    private final BatchContext run;
    private final String author;
    private final Set<String> users;

    private UserRetirement(BatchContext run, String author, Set<String> users) {
        this.run = run;
        this.author = author;
        this.users = users;
    }

    /**
     * Also takes the users out of the queues of locks.
     *
     * @param author who deleted the users
     */
    static void afterDeletion(BatchContext run, String author, Set<String> users) {
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_PLANS) {
            new UserRetirement(run, author, users).retire();
        }
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_WORKERS
                && users.stream().anyMatch(user -> LeaseCounts.mayHaveLeases(run, user))) {
            LockHandler.removeWaiters(run, author, lease -> Access.ownerOfLease(run.unkept(), lease)
                    .map(Ownership::nameOf)
                    .filter(users::contains)
                    .isPresent());
        }
    }

    /**
     * Ends what is left of an earlier user of this name who was deleted before format level 13. Only a protection or a review proves
     * that such a user existed, because without access control a client can give any name as the author of a change.
     */
    static void beforeCreation(BatchContext run, String user) {
        Set<String> users = Set.of(user);
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_PLANS
                && !(References.exempting(run.unkept(), run.revision(), users).isEmpty()
                        && References.reviewsOf(run.unkept(), run.revision(), users)
                                .isEmpty())) {
            new UserRetirement(run, "", users).retire();
        }
    }

    private void retire() {
        abortProposals(); // first, because a review cannot be closed while the members vote on it
        endExemptions();
        References.reviewsOf(run.unkept(), run.revision(), users).forEach(this::retire);
        References.rolloutsBy(run.unkept(), run.revision(), users).forEach(this::retire);
    }

    private void abortProposals() {
        for (long id : References.pendingProposalsOf(run.unkept(), users)) {
            var abort = new ConfigCommand.AbortProposal(id);
            ConfigHandler.decide(run, Submission.of(abort), abort, Precondition.NONE);
        }
    }

    private void endExemptions() {
        List<Change> written = new ArrayList<>();
        for (Protection former : References.exempting(run.unkept(), run.revision(), users)) {
            var stricter = new Protection(
                    former.scope(), former.policy().withoutExemptionOf(users), former.author(), former.atMillis());
            run.put(Keyspace.CONFIG_PROTECTION, stricter.key(), "", stricter.encode());
            written.add(new Change(Keyspace.CONFIG_PROTECTION, stricter.key()));
        }
        if (!written.isEmpty()) {
            run.commit(author, written);
        }
    }

    private void retire(Review review) {
        if (!users.contains(review.author())) {
            List<String> remaining = review.approvers().stream()
                    .filter(approver -> !users.contains(approver))
                    .toList();
            run.commit(author, List.of(ReviewHandler.put(run, review.withApprovers(remaining))));
            return;
        }
        // Authors see their reviews without any permission, so the name goes from closed reviews too.
        Review retired = review.withAuthor(Ownership.retired(review.author()));
        if (review.isClosed()) {
            run.commit(author, List.of(ReviewHandler.put(run, retired)));
            return;
        }
        Review closed = retired.withStatus(new Review.Status.Rejected(author, AUTHOR_DELETED));
        run.commit(author, ReviewHandler.close(run, closed));
        if (!author.isEmpty()) {
            var change = Reviews.change(run.map(), run.revision(), closed);
            ProtectionEvents.aboutReview(run, "review_rejected", closed, change, author, AUTHOR_DELETED);
        }
    }

    /** A roll-out that relied on an exemption pauses, as it does when the exemption is removed from the protection. */
    private void retire(Rollout rollout) {
        Rollout retired = rollout.withAuthor(Ownership.retired(rollout.author()));
        Key key = Rollouts.keyOf(rollout.id());
        run.put(Keyspace.CONFIG_ROLLOUT, key, "", retired.encode());
        RolloutAuthors.update(run.map(), retired);
        run.commit(author, List.of(new Change(Keyspace.CONFIG_ROLLOUT, key)));
        if (ProtectionCheck.ofPaths(run.map(), run.revision(), retired.paths())
                .rolloutRefusal(retired)
                .isPresent()) {
            RolloutHandler.pause(
                    run,
                    retired,
                    Optional.of(PauseCause.PROTECTION),
                    "its author was deleted, which ended the author's exemption; abort it and request the change again");
        }
    }
}
