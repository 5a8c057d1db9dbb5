package dev.parley.store.state;

import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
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
            case ReviewCommand.OpenReview(ProposeChecked entries) ->
                tryOpen(run, user, ReviewedChange.of(entries), census, 0);
            case ReviewCommand.OpenReviewOfEffect(ReviewedChange change, long outdated) ->
                tryOpen(run, user, change, census, outdated);
            case ReviewCommand.ApproveReview approve ->
                withReview(run, approve.review(), check -> check.approvalRefusal(user)
                        .or(() -> check.checkRefusal(approve.checkedRevision()))
                        .orElseGet(() -> approve(run, submission, check, approve)));
            case ReviewCommand.RejectReview(long id, String reason) ->
                withReview(run, id, check -> check.rejectionRefusal(user)
                        .orElseGet(() -> reject(run, check, submission.author(), run.commentOr(reason))));
        };
    }

    private static Outcome withReview(BatchContext run, long id, Function<ReviewCheck, Outcome> action) {
        return Reviews.find(run.map(), run.revision(), id)
                .map(review -> action.apply(new ReviewCheck(run.map(), run.revision(), review)))
                .orElseGet(() -> new Outcome.ReviewUnknown(id));
    }

    /** A review cannot be edited, so a change that would fail after its approval is refused now. A freeze may be over by then. */
    private static Outcome tryOpen(
            BatchContext run, String author, ReviewedChange change, Optional<Census> census, long outdatedReview) {
        if (!run.enforcesRights()) {
            return new Outcome.NotEnforced();
        }
        return change.entries()
                .flatMap(entries -> entriesRefusal(run, author, entries, census))
                .or(() -> SchemaHandler.refusal(run, author, change.schemas()))
                .or(() -> SchemaHandler.rolloutInTheWay(run, change.schemas()))
                .or(() -> Reviews.fullLimit(run.map(), run.revision(), author, run.formatLevel())
                        .flatMap(limit -> makeRoom(run, limit, outdatedReview)))
                .orElseGet(() -> open(run, author, change.withComment(run.commentOr(change.comment())), census));
    }

    private static Optional<Outcome> entriesRefusal(
            BatchContext run, String author, ProposeChecked change, Optional<Census> census) {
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
                .or(() -> conditions.refusal(run.map(), run.revision(), author, run.formatLevel()));
    }

    /** At a limit of open reviews, closes the oldest outdated ones. Returns a refusal, and closes none, if too few are outdated. */
    private static Optional<Outcome> makeRoom(BatchContext run, Reviews.FullLimit limit, long outdatedReview) {
        List<Review> outdated = limit.reviews().stream()
                .filter(review -> review.awaitsDecision(run.map()))
                .filter(review -> review.id() == outdatedReview
                        || new ReviewCheck(run.map(), run.revision(), review)
                                .outdated()
                                .isPresent())
                .limit(limit.excess())
                .toList();
        if (outdated.size() < limit.excess()) {
            return Optional.of(limit.refusal());
        }
        for (Review review : outdated) {
            run.commit("", close(run, review.withStatus(new Review.Status.Rejected("", "The review was outdated."))));
        }
        return Optional.empty();
    }

    private static Outcome open(BatchContext run, String author, ReviewedChange change, Optional<Census> census) {
        var review = new Review(run.nextRevision(), author, run.atMillis(), List.of(), 0, new Review.Status.Open());
        List<Change> written = new ArrayList<>(forgetOldest(run));
        census.ifPresent(taken -> RolloutPart.CENSUS.write(run.map(), review.id(), taken.withoutSamples()::writeTo));
        written.add(put(run, review));
        written.add(put(run, Reviews.changeKeyOf(review.id()), Reviews.encode(change)));
        run.commit(author, written);
        ProtectionEvents.aboutReview(run, "review_opened", review, change, author, "");
        return new Outcome.ReviewStored(review.id());
    }

    private static List<Change> forgetOldest(BatchContext run) {
        List<Review> kept = Reviews.all(run.map(), run.revision());
        if (kept.size() < Limits.REVIEWS_KEPT_MAX) {
            return List.of();
        }
        List<Review> closed = kept.stream().filter(Review::isClosed).toList();
        Review oldest = Shares.evictsByHolder(run)
                ? ListEviction.oldestOfLargestHolder(closed, Review::author)
                : closed.getFirst();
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
        ReviewedChange change = check.change();
        if (check.missingApprovals(approvers) == 0) {
            return SchemaHandler.refusal(run, review.author(), change.schemas())
                    .or(() -> SchemaHandler.rolloutInTheWay(run, change.schemas()))
                    .orElseGet(() -> submit(run, submission, check, approve, approvers));
        }
        if (!review.approvers().contains(user)) {
            run.commit(user, List.of(put(run, review.withApprovers(approvers))));
            ProtectionEvents.aboutReview(run, "review_approved", review, change, user, "");
        }
        return new Outcome.ReviewStored(review.id());
    }

    /** The members vote on values, so schemas alone are stored at once, as they are without a review. */
    private static Outcome submit(
            BatchContext run,
            Submission submission,
            ReviewCheck check,
            ReviewCommand.ApproveReview approve,
            List<String> approvers) {
        Review review = check.review();
        ProposeChecked entries = check.change().toPropose().orElse(null);
        if (entries == null) {
            return check.schemaFreezeRefusal().orElseGet(() -> {
                run.commit(review.author(), apply(run, review, approvers));
                return new Outcome.ReviewStored(review.id());
            });
        }
        Propose stored = entries.proposal();
        return ConfigHandler.propose(
                run,
                submission,
                new Propose(
                        stored.changes(),
                        stored.quorum(),
                        stored.precondition(),
                        stored.comment(),
                        approve.timeoutMillis()),
                entries.plan(),
                entries.unchanged(),
                approve.checkedRevision() > 0 ? approve.checkedRevision() : ConfigHandler.NEVER_CHECKED,
                Optional.of(new Clearance(review.author(), review.id(), approvers, Optional.empty())));
    }

    private static Outcome reject(BatchContext run, ReviewCheck check, String user, String reason) {
        Review rejected = check.review().withStatus(new Review.Status.Rejected(user, reason));
        run.commit(user, close(run, rejected));
        ProtectionEvents.aboutReview(run, "review_rejected", rejected, check.change(), user, reason);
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
        return reviewOf(run, proposal.clearance())
                .map(review ->
                        apply(run, review, proposal.clearance().orElseThrow().approvers()))
                .orElse(List.of());
    }

    /** Changes the schemas and closes the review, as of the next revision. A roll-out can be reverted, so it deletes no schema yet. */
    private static List<Change> apply(BatchContext run, Review review, List<String> approvers) {
        Review applied = review.withApprovers(approvers).withStatus(new Review.Status.Applied(run.nextRevision()));
        ReviewedChange change = Reviews.change(run.map(), run.revision(), applied);
        ProtectionEvents.aboutReview(run, "review_approved", applied, change, approvers.getLast(), "");
        List<Change> written = new ArrayList<>(close(run, applied));
        written.addAll(SchemaHandler.write(
                run,
                review.author(),
                change.schemas().stream()
                        .filter(schema ->
                                schema.json().isPresent() || change.plan().isEmpty())
                        .toList()));
        return written;
    }

    /** Deletes the schemas that the review of a finished roll-out deletes, unless they were changed since. Returns what this adds. */
    static List<Change> rolloutFinished(BatchContext run, Rollout rollout) {
        List<SchemaEdit> deletions = reviewOf(run, rollout.clearance()).stream()
                .flatMap(review -> Reviews.change(run.map(), run.revision(), review).schemas().stream())
                .filter(schema -> schema.json().isEmpty())
                .filter(schema -> {
                    long stored = SchemaHandler.revision(run, schema.prefix());
                    return stored > 0 && stored < rollout.id();
                })
                .toList();
        return SchemaHandler.write(run, rollout.author(), deletions);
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

    static List<Change> close(BatchContext run, Review closed) {
        ReviewedChange summary =
                Reviews.change(run.map(), run.revision(), closed).withoutValues();
        return List.of(put(run, closed), put(run, Reviews.changeKeyOf(closed.id()), Reviews.encode(summary)));
    }

    static Change put(BatchContext run, Review review) {
        return put(run, Reviews.keyOf(review.id()), review.encode());
    }

    private static Change put(BatchContext run, Key key, Bytes value) {
        run.put(Keyspace.CONFIG_REVIEW, key, "", value);
        return new Change(Keyspace.CONFIG_REVIEW, key);
    }
}
