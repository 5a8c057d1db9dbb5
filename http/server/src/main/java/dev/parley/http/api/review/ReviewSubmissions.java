package dev.parley.http.api.review;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeAttempts;
import dev.parley.http.api.config.ChangeCensus;
import dev.parley.http.api.config.ChangeComputation;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.PrefixSchemaCheck;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.rollout.ConfigRolloutResource;
import dev.parley.http.api.rollout.RolloutBody;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.message.Problem;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Review;
import dev.parley.store.view.ReviewNeeds;
import dev.parley.store.view.Reviews;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Checks what the state machine cannot check before a review is opened or approved, and builds the submission. One for each request. */
final class ReviewSubmissions {

    private final ConfigChanges changes;
    private final ReviewEffects effects;
    private final ReviewKeys keys;
    private final HealthQueries healthQueries;
    private final PrefixSchemaCheck schemaCheck;
    private final ApiRequest request;
    private final WriteHeaders headers;
    private final Duration timeout;
    private final long deadline;

    ReviewSubmissions(
            ConfigChanges changes,
            ReviewEffects effects,
            ReviewKeys keys,
            HealthQueries healthQueries,
            ApiRequest request,
            Duration timeout) {
        this.changes = changes;
        this.effects = effects;
        this.keys = keys;
        this.healthQueries = healthQueries;
        this.schemaCheck = new PrefixSchemaCheck(changes.applications().checker());
        this.request = request;
        this.headers = WriteHeaders.of(request);
        this.timeout = timeout;
        this.deadline = changes.nanos().getAsLong() + timeout.toNanos();
    }

    Submission opening(ReviewBody body, Bytes content) {
        requireUsable(body.schemas());
        if (body.entries().isEmpty()) {
            var change = new ReviewedChange(Optional.empty(), body.schemas(), body.comment(), Optional.empty());
            return headers.submission(openingCommand(change), request, content);
        }
        ConfigProposer.Request requested = body.entries().get();
        long checkedAt = assuming(body.schemas()).validate(request, requested);
        Optional<Census> census = changes.censuses().take(request, requested);
        ConfigProposer.Request staged = requested.plan().isPresent() || census.isEmpty()
                ? requested
                : RolloutBody.defaultStages(request, timeout, requested.changes(), census)
                        .map(stages -> requested.inStages(RolloutBody.planOf(stages)))
                        .orElse(requested);
        requireHealthy(staged);
        var change = new ReviewedChange(
                Optional.of(staged.commandCheckedAt(checkedAt)), body.schemas(), body.comment(), Optional.empty());
        Command open = ChangeCensus.attach(census, List.of(), openingCommand(change));
        try (OpenRead read = readNewest()) {
            // A repeated request gets its first answer, even if its change would be invalid by now.
            if (!headers.isAnswered(request.caller(), read.view())) {
                changes.applications().requireSchemas(request, read, staged, deadline, OptionalLong.empty());
            }
        }
        return headers.submission(open, request, content);
    }

    /** The permissions come first, because what is wrong with the values reveals them. */
    private void requireUsable(List<SchemaEdit> schemas) {
        Caller caller = request.caller();
        for (int i = 0; i < schemas.size(); i++) {
            SchemaEdit edit = schemas.get(i);
            caller.require(ReviewNeeds.toRequest(edit, caller::may));
            if (edit.json().isPresent()) {
                PrefixSchemaCheck.requireReadable(caller, edit.prefix());
                schemaCheck.requireWellFormed(edit.json().get(), "/schemas/" + i + "/schema");
            }
        }
    }

    private Command openingCommand(ReviewedChange change) {
        try (OpenRead read = readNewest()) {
            // A repeated request gets its first answer, even if values violate its schemas by now.
            if (!headers.isAnswered(request.caller(), read.view())) {
                requireSatisfied(read, change);
            }
            return new ReviewCommand.OpenReviewOfEffect(
                    change.with(effects.of(request, read, change, deadline)), outdatedRival(read));
        }
    }

    /** The id of the oldest outdated review whose place the new one could take at a limit; 0 if there is none. */
    private long outdatedRival(OpenRead read) {
        var outdated = effects.outdatedIn(request, read);
        return Reviews.fullLimit(
                        read.view(), read.revision(), request.caller().user(), ClusterState.formatLevel(read.view()))
                .stream()
                .flatMap(limit -> limit.reviews().stream())
                .filter(review -> outdated.apply(new ReviewCheck(read.view(), read.revision(), review))
                        .isPresent())
                .mapToLong(Review::id)
                .findFirst()
                .orElse(0);
    }

    /** The review as it is now, if the caller may write everything that it changes. */
    ReviewedChange toApprove(long id) {
        try (OpenRead read = readNewest()) {
            ReviewedChange change = ReviewJson.find(request.caller(), read, id).change();
            ReviewNeeds.toAccess(change, Verb.WRITE, request.caller()::may).forEach(request.caller()::require);
            return change;
        }
    }

    /** Approves the review, and has the members vote if that approval was the last one. */
    ConfigProposer.Proposed approve(long id, ReviewedChange change) {
        var attempts = new ChangeAttempts(changes, request, headers, Bytes.EMPTY, timeout);
        attempts.catchUp();
        ChangedPaths paths = ChangedPaths.of(change.changes(), change.schemaPrefixes());
        return attempts.run(ChangeComputation.of(
                        ChangeFootprint.ofReview(change), paths, change.changes(), () -> approval(id)))
                .orElseThrow();
    }

    /** Checks the review against the newest state, because schemas, other layers and metrics may have changed since it was opened. */
    private Command approval(long id) {
        ReviewedChange change;
        long checkedAt;
        Optional<String> missingKey;
        try (OpenRead read = readNewest()) {
            ReviewCheck check = ReviewJson.find(request.caller(), read, id);
            if (refusal(read, check).orElse(null) instanceof Outcome.Refused refusal) {
                throw Outcomes.problem(refusal, read.revision(), Outcomes.Asked.NOTHING);
            }
            change = check.change();
            checkedAt = read.revision();
            missingKey = keys.obstacle(check);
            requireSatisfied(read, change);
        }
        Command approve = new ReviewCommand.ApproveReview(id, checkedAt, timeout.toMillis());
        Optional<ProposeChecked> stored = change.toPropose();
        if (stored.isEmpty()) {
            return approve;
        }
        ConfigProposer.Request entries = ConfigProposer.Request.of(stored.get(), timeout);
        Optional<Census> census = changes.censuses().take(request, entries);
        try {
            assuming(change.schemas()).requireValid(request.caller(), entries);
        } catch (Problem invalid) {
            throw missingKey.map(invalid::withDetail).orElse(invalid);
        }
        requireHealthy(entries);
        long openedAt = stored.get().checkedRevision() > 0 ? stored.get().checkedRevision() : id;
        // These checks read a later state than that of the effect, so the earlier revision stands for both.
        try (OpenRead read = readNewest()) {
            changes.applications().requireSchemas(request, read, entries, deadline, OptionalLong.empty());
            UnsealGuard.checkReviewed(request.caller(), read, entries.changes(), openedAt);
        }
        return ChangeCensus.attach(census, List.of(), approve);
    }

    private Optional<Outcome> refusal(OpenRead read, ReviewCheck check) {
        return check.approvalRefusal(request.caller().user())
                .or(() -> effects.hasChanged(request, read, check, deadline)
                        ? Optional.of(new Outcome.ReviewOutdated(check.review().id(), false))
                        : Optional.empty());
    }

    /** Checks the values that stay against the new schemas. */
    private void requireSatisfied(OpenRead read, ReviewedChange change) {
        Set<Key> replaced = Set.copyOf(change.paths());
        for (SchemaEdit edit : change.schemas()) {
            if (edit.json().isPresent() && !edit.isForced()) {
                schemaCheck.requireSatisfied(
                        read, request.caller(), edit.prefix(), edit.json().get(), replaced);
            }
        }
    }

    private ConfigChanges assuming(List<SchemaEdit> schemas) {
        return new ConfigChanges(
                changes.proposer().assuming(schemas),
                changes.queue(),
                changes.applications(),
                changes.censuses(),
                changes.nanos());
    }

    private void requireHealthy(ConfigProposer.Request change) {
        change.plan()
                .flatMap(RolloutPlan::healthQuery)
                .ifPresent(
                        query -> ConfigRolloutResource.requirePassing(healthQueries, request, headers, change, query));
    }

    private OpenRead readNewest() {
        return new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica());
    }
}
