package dev.parley.coordination.config.review;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeAttempts;
import dev.parley.coordination.config.change.ChangeCensus;
import dev.parley.coordination.config.change.ChangeComputation;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ConfigChanges;
import dev.parley.coordination.config.change.Doubts;
import dev.parley.coordination.config.change.NewSchemas;
import dev.parley.coordination.config.change.PrefixSchemaCheck;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.Staging;
import dev.parley.coordination.config.change.Submitted;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.Census;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Review;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Checks what the state machine cannot check before a review is opened or approved, and submits the command. One for each request. */
public final class ReviewSubmissions {
    /** @param replayed whether an earlier copy of the request had opened the review */
    public record Opened(long id, long revision, boolean replayed, List<PlanWarning> warnings) {}

    /** What became of an approval that passed the checks. */
    public sealed interface Approval {
        /** The approval made no proposal, for example because more approvals are needed. */
        record WithoutVote(Submitted submitted) implements Approval {}

        /** The approval was the last one, and the change is in force or is being rolled out. */
        record Published(Agreed agreed) implements Approval {}
    }

    private final ConfigChanges changes;
    private final ReviewEffects effects;
    private final ReviewKeys keys;
    private final PrefixSchemaCheck schemaCheck;
    private final ChangeContext context;
    private final long deadline;
    private List<PlanWarning> warnings = List.of();

    public ReviewSubmissions(ConfigChanges changes, ReviewEffects effects, ReviewKeys keys, ChangeContext context) {
        this.changes = changes;
        this.effects = effects;
        this.keys = keys;
        this.schemaCheck = new PrefixSchemaCheck(changes.applications().checker());
        this.context = context;
        this.deadline = changes.nanos().getAsLong() + context.timeout().toNanos();
    }

    public Opened open(ReviewRequest review) {
        Submitted submitted = context.submit(opening(withUsableSchemas(review)));
        if (submitted.first().orElse(null) instanceof Result.Decided(Outcome.ReviewStored(long id), long revision)) {
            return new Opened(id, revision, submitted.isReplay(), warnings);
        }
        Command asked =
                review.entries().map(release -> release.request().command()).orElse(submitted.command());
        ChangeRefusal.NotCommitted refusal = new Submitted(asked, submitted.result()).asRefusal();
        if (submitted.result() instanceof Result.Decided(Outcome.NeedsRollout needed, long revision)) {
            List<Key> paths = review.entries().map(Release::paths).orElse(List.of());
            try (StateSnapshot read = context.readNewest()) {
                throw new RefusedChange(new ChangeRefusal.NeedsStages(
                        refusal,
                        ChangeRefusal.StageAdvice.of(ProtectionCheck.ofPaths(read.view(), read.revision(), paths))));
            }
        }
        throw new RefusedChange(refusal);
    }

    private Command opening(ReviewRequest review) {
        if (review.entries().isEmpty()) {
            var change = new ReviewedChange(Optional.empty(), review.schemas(), review.comment(), Optional.empty());
            return openingCommand(change);
        }
        ConfigChanges.Validated validated = changes.assuming(review.schemas())
                .validate(context, review.entries().get());
        ConfigProposer.Request requested = validated.request();
        warnings = validated.warnings();
        Optional<Census> census = changes.censuses().take(context, requested);
        ConfigProposer.Request staged = requested.plan().isPresent() || census.isEmpty()
                ? requested
                : Staging.defaultStages(context, requested.changes(), census)
                        .map(stages -> requested.inStages(Staging.planOf(stages)))
                        .orElse(requested);
        changes.requireHealthy(context, staged);
        var change = new ReviewedChange(
                Optional.of(staged.commandCheckedAt(validated.checkedRevision())),
                review.schemas(),
                review.comment(),
                Optional.empty());
        Command open = ChangeCensus.attach(census, List.of(), openingCommand(change));
        try (StateSnapshot read = context.readNewest()) {
            // A repeated request gets its first answer, even if its change would be invalid by now.
            if (!context.isRepeated(read)) {
                changes.applications().requireSchemas(context, read, staged, deadline, OptionalLong.empty());
            }
        }
        return open;
    }

    private ReviewRequest withUsableSchemas(ReviewRequest review) {
        requireUsable(review.schemas());
        return new ReviewRequest(review.entries(), NewSchemas.admit(context, review.schemas()), review.comment());
    }

    /** The permissions come first, because what is wrong with the values reveals them. */
    private void requireUsable(List<SchemaEdit> schemas) {
        for (int i = 0; i < schemas.size(); i++) {
            SchemaEdit edit = schemas.get(i);
            context.require(ReviewNeeds.toRequest(edit, context::may));
            if (edit.json().isPresent()) {
                PrefixSchemaCheck.requireReadable(context, edit.prefix());
                schemaCheck.requireWellFormed(edit.json().get(), "/schemas/" + i + "/schema");
            }
        }
    }

    private Command openingCommand(ReviewedChange change) {
        try (StateSnapshot read = context.readNewest()) {
            // A repeated request gets its first answer, even if values violate its schemas by now.
            if (!context.isRepeated(read)) {
                requireSatisfied(read, change);
            }
            return new ReviewCommand.OpenReviewOfEffect(
                    change.with(effects.of(context, read, change, deadline)), outdatedRival(read));
        }
    }

    /** The id of the oldest outdated review whose place the new one could take at a limit; 0 if there is none. */
    private long outdatedRival(StateSnapshot read) {
        var outdated = effects.outdatedIn(context, read);
        return Reviews.fullLimit(read.view(), read.revision(), context.user(), ClusterState.formatLevel(read.view()))
                .stream()
                .flatMap(limit -> limit.reviews().stream())
                .filter(review -> outdated.apply(new ReviewCheck(read.view(), read.revision(), review))
                        .isPresent())
                .mapToLong(Review::id)
                .findFirst()
                .orElse(0);
    }

    /** The review as it is now, if the caller may write everything that it changes. */
    public ReviewedChange toApprove(long id) {
        try (StateSnapshot read = context.readNewest()) {
            ReviewedChange change = find(read, id).change();
            ReviewNeeds.toAccess(change, Verb.WRITE, context::may).forEach(context::require);
            return change;
        }
    }

    /** Approves the review, and has the members vote if that approval was the last one. */
    public Approval approve(long id, ReviewedChange change) {
        var attempts = new ChangeAttempts(changes, context);
        attempts.catchUp();
        ChangedPaths paths = ChangedPaths.of(change.changes(), change.schemaPrefixes());
        ConfigProposer.Proposed proposed = attempts.run(ChangeComputation.of(
                        ChangeFootprint.ofReview(change), paths, change.changes(), () -> approval(id)))
                .orElseThrow();
        Command asked = change.toPropose()
                .map(entries ->
                        ConfigProposer.Request.of(entries, context.timeout()).command())
                .orElseGet(() ->
                        new ReviewCommand.ApproveReview(id, 0, context.timeout().toMillis()));
        return proposed.agreement() instanceof ConfigProposer.Agreement.NotProposed(Result result)
                ? new Approval.WithoutVote(new Submitted(asked, result))
                : new Approval.Published(ConfigChanges.requireCommitted(context, asked, proposed));
    }

    private ReviewCheck find(StateSnapshot read, long id) {
        return new ReviewAccess(context.user(), context::may)
                .find(read, id)
                .orElseThrow(() -> RefusedChange.foreseen(new Outcome.ReviewUnknown(id), read));
    }

    /** Checks the review against the newest state, because schemas, other layers and metrics may have changed since it was opened. */
    private Command approval(long id) {
        ReviewedChange change;
        long checkedAt;
        Optional<String> missingKey;
        try (StateSnapshot read = context.readNewest()) {
            ReviewCheck check = find(read, id);
            if (refusal(read, check).orElse(null) instanceof Outcome.Refused refusal) {
                throw RefusedChange.foreseen(refusal, read);
            }
            change = check.change();
            checkedAt = read.revision();
            missingKey = keys.obstacle(check);
            requireSatisfied(read, change);
        }
        Command approve =
                new ReviewCommand.ApproveReview(id, checkedAt, context.timeout().toMillis());
        Optional<ProposeChecked> stored = change.toPropose();
        if (stored.isEmpty()) {
            return approve;
        }
        ConfigProposer.Request entries = ConfigProposer.Request.of(stored.get(), context.timeout());
        Optional<Census> census = changes.censuses().take(context, entries);
        try {
            changes.assuming(change.schemas()).requireValid(context, entries);
        } catch (RefusedChange invalid) {
            throw missingKey.map(why -> invalid.explained(detail -> why)).orElse(invalid);
        }
        changes.requireHealthy(context, entries);
        long openedAt = stored.get().checkedRevision() > 0 ? stored.get().checkedRevision() : id;
        // These checks read a later state than that of the effect, so the earlier revision stands for both.
        try (StateSnapshot read = context.readNewest()) {
            changes.applications().requireSchemas(context, read, entries, deadline, OptionalLong.empty());
            Doubts.checkReviewed(read, entries.changes(), openedAt);
        }
        return ChangeCensus.attach(census, List.of(), approve);
    }

    private Optional<Outcome> refusal(StateSnapshot read, ReviewCheck check) {
        return check.approvalRefusal(context.user())
                .or(() -> effects.hasChanged(context, read, check, deadline)
                        ? Optional.of(new Outcome.ReviewOutdated(check.review().id(), false))
                        : Optional.empty());
    }

    /** Checks the values that stay against the new schemas. */
    private void requireSatisfied(StateSnapshot read, ReviewedChange change) {
        Set<Key> replaced = Set.copyOf(change.paths());
        for (SchemaEdit edit : change.schemas()) {
            if (edit.json().isPresent() && !edit.isForced()) {
                schemaCheck.requireSatisfied(
                        read, context, edit.prefix(), edit.json().get(), replaced);
            }
        }
    }
}
