package dev.parley.coordination.config.service;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.config.change.ApplicationGate;
import dev.parley.coordination.config.change.ChangeCensus;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.ConfigChanges;
import dev.parley.coordination.config.change.DryRun;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.Released;
import dev.parley.coordination.config.change.SchemaChanges;
import dev.parley.coordination.config.change.ScopeDoubts;
import dev.parley.coordination.config.change.SecretSealing;
import dev.parley.coordination.config.change.Submitted;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.intent.ApplyFiles;
import dev.parley.coordination.config.intent.Intent;
import dev.parley.coordination.config.intent.IntentPlan;
import dev.parley.coordination.config.intent.Planner;
import dev.parley.coordination.config.intent.ReviewPlan;
import dev.parley.coordination.config.intent.Rollback;
import dev.parley.coordination.config.intent.RollbackRun;
import dev.parley.coordination.config.intent.RolledBack;
import dev.parley.coordination.config.intent.SecretCopies;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.read.KnownNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.config.review.ReviewEffects;
import dev.parley.coordination.config.review.ReviewKeys;
import dev.parley.coordination.config.review.ReviewRequest;
import dev.parley.coordination.config.review.ReviewSubmissions;
import dev.parley.coordination.config.review.VisibleReviews;
import dev.parley.coordination.config.rollout.TargetAcceptance;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Plans intents and commits every change of the configuration. An API parses its request, calls these methods with a
 * {@link ChangeContext}, and renders the result. The methods block, for about the context's timeout at most. Thread-safe.
 */
public final class ConfigService {
    private final ConfigChanges changes;
    private final Planner planner;
    private final ReviewEffects effects;
    private final ReviewKeys reviewKeys;
    private final KnownNames names;
    private final ScopeDoubts scopes;
    private final SecretSealing sealing;

    /**
     * @param nonces cryptographically strong
     * @param nanos a monotonic clock
     */
    public ConfigService(
            ConfigProposer proposer,
            ConfigChecker checker,
            ChangeQueue queue,
            InstanceDirectory directory,
            HealthQueries healthQueries,
            SealingKeys keys,
            RandomGenerator nonces,
            LongSupplier nanos) {
        this.changes = new ConfigChanges(
                proposer,
                queue,
                new ApplicationGate(checker, nanos),
                new ChangeCensus(directory, keys),
                healthQueries,
                nanos);
        this.planner = new Planner(changes, new SecretCopies(keys, nonces));
        this.effects = new ReviewEffects(directory, nanos);
        this.reviewKeys = new ReviewKeys(keys);
        this.names = new KnownNames(directory);
        this.scopes = new ScopeDoubts(names);
        this.sealing = new SecretSealing(keys, nonces);
    }

    /** The services and environments that reads are checked against. */
    public KnownNames names() {
        return names;
    }

    /** Works out the release for an intent, and says what it would do. */
    public ChangeResult<IntentPlan> plan(ChangeContext context, Intent intent, ReleaseTerms terms, boolean withValues) {
        return ChangeResult.of(() -> planner.plan(context, intent, terms, withValues));
    }

    /** Lists the differences between files and their layers, even if applying the files would be refused. */
    public ChangeResult<Planner.Comparison> compare(ChangeContext context, ApplyFiles files) {
        return ChangeResult.of(() -> planner.compare(context, files));
    }

    /** Makes a release of the changes, to be previewed, committed or reviewed. This checks only its limits and its stages. */
    public ChangeResult<Release> prepare(ChangeContext context, List<ConfigChange> entries, ReleaseTerms terms) {
        return ChangeResult.of(() -> terms.release(context, entries));
    }

    public ChangeResult<DryRun.Preview> preview(ChangeContext context, Release release, DryRun.Detail detail) {
        return ChangeResult.of(() -> new DryRun(changes, context).preview(release, detail));
    }

    /** Checks a release and has the members vote on it. A release with stages begins a roll-out. */
    public ChangeResult<Released> commit(ChangeContext context, Release release) {
        return ChangeResult.of(() -> changes.commit(context, release));
    }

    public ChangeResult<RolledBack> rollBack(
            ChangeContext context, Rollback rollback, ReleaseTerms terms, boolean abortsRollouts) {
        return new RollbackRun(changes, context, rollback, terms).run(abortsRollouts);
    }

    /** Lets an API refuse a change of a schema before it reads the request's body. */
    public ChangeResult<Key> authorizeSchema(ChangeContext context, Key prefix) {
        return ChangeResult.of(() -> {
            SchemaChanges.requirePermission(context, prefix);
            return prefix;
        });
    }

    /** @param force attaches the schema even if existing values violate it */
    public ChangeResult<Submitted> putSchema(
            ChangeContext context, Key prefix, Bytes schema, Precondition precondition, boolean force) {
        return ChangeResult.of(() -> new SchemaChanges(changes).put(context, prefix, schema, precondition, force));
    }

    /** Submits a command that needs no vote, such as a freeze, a step of a roll-out or the deletion of a schema. */
    public ChangeResult<Submitted> submit(ChangeContext context, Command command) {
        return ChangeResult.of(() -> {
            scopes.check(context, command);
            return context.submit(context.withEmergency(command));
        });
    }

    /** Makes the command, for {@link #submit}, that lets a roll-out go on without canaries in these targets. */
    public ChangeResult<RolloutCommand.AcceptUntried> prepareAcceptance(
            ChangeContext context, long rollout, List<String> targets, String comment) {
        return ChangeResult.of(() -> TargetAcceptance.of(context, rollout, targets, comment));
    }

    /** Returns the sealed text, which a change can then store. */
    public ChangeResult<String> seal(ChangeContext context, SecretSealing.Secret secret) {
        return ChangeResult.of(() -> sealing.seal(context, secret));
    }

    /** Checks the part of the configuration to which a hook is limited. */
    public ChangeResult<HookCommand.Save> checkHook(ChangeContext context, HookCommand.Save hook) {
        return ChangeResult.of(() -> {
            scopes.check(context, hook);
            return hook;
        });
    }

    /** As {@link #prepare}, for a rollback that is to be reviewed. */
    public ChangeResult<Release> prepareReview(ChangeContext context, Rollback rollback, ReleaseTerms terms) {
        return ChangeResult.of(() -> RollbackRun.forReview(context, rollback, terms));
    }

    public ChangeResult<ReviewSubmissions.Opened> openReview(ChangeContext context, ReviewRequest review) {
        return ChangeResult.of(() -> reviews(context).open(review));
    }

    public ChangeResult<ReviewPlan> planReview(ChangeContext context, long id, boolean withValues) {
        return ChangeResult.of(() -> planner.planReview(context, id, withValues));
    }

    /** The change of a review as it is now, if the requester may write all of it. */
    public ChangeResult<ReviewedChange> toApprove(ChangeContext context, long id) {
        return ChangeResult.of(() -> reviews(context).toApprove(id));
    }

    /**
     * Approves a review, and has the members vote if that approval was the last one.
     *
     * @param change from {@link #toApprove}
     */
    public ChangeResult<ReviewSubmissions.Approval> approve(ChangeContext context, long id, ReviewedChange change) {
        return ChangeResult.of(() -> reviews(context).approve(id, change));
    }

    /** The result is valid while the snapshot is open. */
    public VisibleReviews visibleReviews(ChangeContext context, StateSnapshot read) {
        return new VisibleReviews(context, read, effects, reviewKeys);
    }

    private ReviewSubmissions reviews(ChangeContext context) {
        return new ReviewSubmissions(changes, effects, reviewKeys, context);
    }
}
