package dev.parley.store.state;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WithCensus;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.rollout.Census;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.Members;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.RolloutPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Opens, approves and rejects reviews. The last approval and the proposal of the change are one command, so no node has to survive between
 * the two, and a second approval always finds the review already submitted.
 */
final class ReviewHandler {
    private ReviewHandler() {}

    static Outcome decide(BatchContext run, Submission submission, ReviewCommand command) {
        String user = submission.user();
        Optional<Census> census = WithCensus.of(submission).map(WithCensus::census);
        return switch (command) {
            case ReviewCommand.OpenReview(ProposeChecked change) ->
                openingRefusal(run, change, census)
                        .or(() -> makeRoom(run, user))
                        .orElseGet(() -> open(run, user, change, census));
            case ReviewCommand.ApproveReview approve ->
                withReview(run, approve.review(), check -> check.approvalRefusal(user)
                        .orElseGet(() -> approve(run, submission, check, approve)));
            case ReviewCommand.RejectReview(long id, String reason) ->
                withReview(run, id, check -> check.rejectionRefusal(user)
                        .orElseGet(() -> reject(run, check, submission.author(), reason)));
        };
    }

    private static Outcome withReview(BatchContext run, long id, Function<ReviewCheck, Outcome> action) {
        return Reviews.find(run.map(), run.revision(), id)
                .map(review -> action.apply(new ReviewCheck(run.map(), run.revision(), review)))
                .orElseGet(() -> new Outcome.ReviewUnknown(id));
    }

    /** A review cannot be edited, so a change that would fail after its approval is refused now. A freeze may be over by then. */
    private static Optional<Outcome> openingRefusal(BatchContext run, ProposeChecked change, Optional<Census> census) {
        if (!run.enforcesRights()) {
            return Optional.of(new Outcome.NotEnforced());
        }
        Propose proposal = change.proposal();
        int voters = Members.all(run.map()).size();
        if (proposal.quorum().of(voters) > voters) {
            return Optional.of(new Outcome.QuorumImpossible(proposal.quorum().of(voters), voters));
        }
        var conditions = new ConfigConditions(
                proposal.changes(),
                proposal.precondition(),
                change.unchanged(),
                change.plan().isPresent());
        return ProtectionCheck.ofPaths(run.map(), run.revision(), proposal.paths())
                .with(census)
                .planRefusal(change.plan())
                .or(() -> conditions.refusal(run.map(), run.revision()));
    }

    /** At a limit of open reviews, closes the oldest outdated one. Returns a refusal if none is outdated. */
    private static Optional<Outcome> makeRoom(BatchContext run, String author) {
        List<Review> open = Reviews.all(run.map(), run.revision()).stream()
                .filter(review -> !review.isClosed())
                .toList();
        List<Review> own =
                open.stream().filter(review -> review.author().equals(author)).toList();
        if (own.size() >= Limits.REVIEWS_OPEN_PER_AUTHOR_MAX) {
            return closeOutdated(run, own, "open-reviews-per-author");
        }
        return open.size() >= Limits.REVIEWS_OPEN_MAX ? closeOutdated(run, open, "open-reviews") : Optional.empty();
    }

    private static Optional<Outcome> closeOutdated(BatchContext run, List<Review> reviews, String limit) {
        for (Review review : reviews) {
            var check = new ReviewCheck(run.map(), run.revision(), review);
            if (review.awaitsDecision(run.map()) && check.outdated().isPresent()) {
                run.commit(
                        "", close(run, review.withStatus(new Review.Status.Rejected("", "The review was outdated."))));
                return Optional.empty();
            }
        }
        return Optional.of(new Outcome.LimitReached(limit, reviews.size()));
    }

    private static Outcome open(BatchContext run, String author, ProposeChecked change, Optional<Census> census) {
        var review = new Review(run.nextRevision(), author, run.atMillis(), List.of(), 0, new Review.Status.Open());
        List<Change> written = new ArrayList<>(forgetOldest(run));
        census.ifPresent(taken -> RolloutPart.CENSUS.write(run.map(), review.id(), taken.withoutSamples()::writeTo));
        written.add(put(run, review));
        written.add(put(run, Reviews.changeKeyOf(review.id()), Reviews.encode(change)));
        run.commit(author, written);
        ProtectionEvents.aboutReview(run, "review_opened", review, change.proposal(), author, "");
        return new Outcome.ReviewStored(review.id());
    }

    private static List<Change> forgetOldest(BatchContext run) {
        List<Review> kept = Reviews.all(run.map(), run.revision());
        if (kept.size() < Limits.REVIEWS_KEPT_MAX) {
            return List.of();
        }
        Review oldest = kept.stream().filter(Review::isClosed).findFirst().orElseThrow();
        RolloutPart.removeAll(run.map(), oldest.id());
        List<Key> keys = List.of(Reviews.keyOf(oldest.id()), Reviews.changeKeyOf(oldest.id()));
        keys.forEach(key -> run.map().put(Keyspace.CONFIG_REVIEW, key, new Version.Tombstone(run.nextRevision())));
        return keys.stream().map(key -> new Change(Keyspace.CONFIG_REVIEW, key)).toList();
    }

    private static Outcome approve(
            BatchContext run, Submission submission, ReviewCheck check, ReviewCommand.ApproveReview approve) {
        Review review = check.review();
        String user = submission.user();
        List<String> approvers = Stream.concat(check.approvers().stream(), Stream.of(user))
                .distinct()
                .toList();
        if (approvers.size() > Limits.APPROVALS_PER_REVIEW_MAX) {
            return new Outcome.LimitReached("approvals", Limits.APPROVALS_PER_REVIEW_MAX);
        }
        ProposeChecked change = check.change();
        if (check.missingApprovals(approvers) == 0) {
            return ConfigHandler.propose(
                    run,
                    submission,
                    copy(change.proposal(), change.proposal().changes(), approve.timeoutMillis()),
                    change.plan(),
                    change.unchanged(),
                    approve.checkedRevision() > 0 ? approve.checkedRevision() : ConfigHandler.NEVER_CHECKED,
                    Optional.of(new Clearance(review.author(), review.id(), approvers, Optional.empty())));
        }
        if (!review.approvers().contains(user)) {
            run.commit(user, List.of(put(run, review.withApprovers(approvers))));
            ProtectionEvents.aboutReview(run, "review_approved", review, change.proposal(), user, "");
        }
        return new Outcome.ReviewStored(review.id());
    }

    private static Outcome reject(BatchContext run, ReviewCheck check, String user, String reason) {
        Review rejected = check.review().withStatus(new Review.Status.Rejected(user, reason));
        run.commit(user, close(run, rejected));
        ProtectionEvents.aboutReview(
                run, "review_rejected", rejected, check.change().proposal(), user, reason);
        return new Outcome.ReviewStored(rejected.id());
    }

    /** Links a new proposal to its review, if it has one. Returns what this adds to the next revision. */
    static List<Change> proposed(BatchContext run, ConfigProposal proposal) {
        return reviewOf(run, proposal.clearance())
                .map(review -> List.of(put(run, review.withProposal(proposal.id()))))
                .orElse(List.of());
    }

    /** Closes the review of a proposal that the next revision commits, if it has one. Returns what this adds to that revision. */
    static List<Change> committed(BatchContext run, ConfigProposal proposal) {
        Optional<Review> review = reviewOf(run, proposal.clearance());
        if (review.isEmpty()) {
            return List.of();
        }
        List<String> approvers = proposal.clearance().orElseThrow().approvers();
        Review applied =
                review.get().withApprovers(approvers).withStatus(new Review.Status.Applied(run.nextRevision()));
        Propose change = Reviews.change(run.map(), run.revision(), applied).proposal();
        ProtectionEvents.aboutReview(run, "review_approved", applied, change, approvers.getLast(), "");
        return close(run, applied);
    }

    /** A review can be kept for longer than its roll-out, and must still say how that ended. */
    static void rolloutForgotten(BatchContext run, Rollout rollout) {
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_PLANS) {
            reviewOf(run, rollout.clearance())
                    .ifPresent(review -> RolloutPart.END.write(
                            run.map(),
                            review.id(),
                            out -> out.text(rollout.state().name())));
        }
    }

    private static Optional<Review> reviewOf(BatchContext run, Optional<Clearance> ofChange) {
        return ofChange.filter(Clearance::isReviewed)
                .flatMap(clearance -> Reviews.find(run.map(), run.revision(), clearance.review()));
    }

    /** Drops the values, because a review may have been rejected for containing a secret in plain text. */
    static List<Change> close(BatchContext run, Review closed) {
        ProposeChecked change = Reviews.change(run.map(), run.revision(), closed);
        List<ConfigChange> paths = change.proposal().changes().stream()
                .map(ConfigChange::withoutValue)
                .toList();
        var summary = new ProposeChecked(copy(change.proposal(), paths, 0), change.plan(), Optional.empty(), 0);
        return List.of(put(run, closed), put(run, Reviews.changeKeyOf(closed.id()), Reviews.encode(summary)));
    }

    private static Propose copy(Propose proposal, List<ConfigChange> changes, long timeoutMillis) {
        return new Propose(changes, proposal.quorum(), proposal.precondition(), proposal.comment(), timeoutMillis);
    }

    static Change put(BatchContext run, Review review) {
        return put(run, Reviews.keyOf(review.id()), review.encode());
    }

    private static Change put(BatchContext run, Key key, Bytes value) {
        run.put(Keyspace.CONFIG_REVIEW, key, "", value);
        return new Change(Keyspace.CONFIG_REVIEW, key);
    }
}
