package dev.parley.store.config;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.data.Key;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Access;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.IncidentRights;
import dev.parley.store.view.Protections;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Decides whether the protections and freezes at one revision allow a change. The change must satisfy all that cover one of its paths. */
public final class ProtectionCheck {
    private static final Duration SUGGESTED_STAGE_LENGTH = Duration.ofMinutes(10);

    /** @param path the first path of the change that the protection covers */
    private record Match(Key path, ProtectedScope scope, ProtectionPolicy policy) {}

    private final MapView view;
    private final long revision;
    private final List<Key> paths;
    private final BiPredicate<ProtectedScope, Key> covers;
    private final Optional<StagingExemptions> exemptions;

    private ProtectionCheck(
            MapView view,
            long revision,
            List<Key> paths,
            BiPredicate<ProtectedScope, Key> covers,
            Optional<StagingExemptions> exemptions) {
        this.exemptions = exemptions;
        this.view = view;
        this.revision = revision;
        this.paths = paths;
        this.covers = covers;
    }

    public static ProtectionCheck ofPaths(MapView view, long revision, List<Key> paths) {
        return new ProtectionCheck(view, revision, paths, ProtectedScope::covers, Optional.empty());
    }

    /** This check with the {@link StagingExemptions} that a census proves. */
    public ProtectionCheck with(Optional<Census> census) {
        return new ProtectionCheck(
                view, revision, paths, covers, census.map(taken -> new StagingExemptions(view, revision, taken)));
    }

    private ProtectionCheck without(List<ProtectedScope> waived) {
        return new ProtectionCheck(
                view,
                revision,
                paths,
                (scope, path) -> covers.test(scope, path) && !waived.contains(scope),
                exemptions);
    }

    /** The check for changes to the schemas of these prefixes. */
    public static ProtectionCheck ofSchemas(MapView view, long revision, List<Key> prefixes) {
        return new ProtectionCheck(
                view, revision, prefixes, (scope, schema) -> new SchemaScope(schema).overlaps(scope), Optional.empty());
    }

    /** Why the user may not put or delete the schema of a prefix. */
    public static Optional<Outcome> schemaRefusal(MapView view, long revision, Key prefix, String user) {
        ProtectionCheck check = ofSchemas(view, revision, List.of(prefix));
        return check.freezeRefusal().or(() -> check.approvalRefusal(user, 0));
    }

    /** Why a proposal may not be made, or may not be committed now. */
    public static Optional<Outcome> refusal(
            MapView view, long revision, ConfigProposal proposal, Optional<Census> census) {
        if (proposal.clearance().flatMap(Clearance::emergency).isPresent()
                || isPermittedRollback(view, revision, proposal)) {
            return Optional.empty();
        }
        ProtectionCheck check = ofPaths(view, revision, proposal.paths()).with(census);
        return check.freezeRefusal()
                .or(() -> proposal.clearance().filter(Clearance::isReviewed).flatMap(check::reviewRefusal))
                .or(() -> check.approvalRefusal(proposal.author(), approvals(proposal.clearance())))
                .or(() -> check.planRefusal(proposal.plan()));
    }

    private static boolean isPermittedRollback(MapView view, long revision, ConfigProposal proposal) {
        return proposal.clearance().filter(Clearance::isRollback).isPresent()
                && IncidentRights.of(view, revision, proposal.author()).mayRollBack(proposal.paths())
                && EmptiedLayers.first(view, revision, proposal.changes()).isEmpty();
    }

    private Optional<Outcome> reviewRefusal(Clearance clearance) {
        Review review = Reviews.find(view, revision, clearance.review()).orElseThrow();
        return new ReviewCheck(view, revision, review).commitRefusal(clearance.approvers());
    }

    /**
     * Why the protections do not let a roll-out of these paths go on. The approvers' roles were checked when the roll-out started, so an
     * approver who leaves the team afterwards does not block it.
     */
    public Optional<Outcome> rolloutRefusal(Rollout rollout) {
        if (Rollouts.hasTargets(view, rollout.id())) {
            return without(Rollouts.waivers(view, rollout.id())).unmetRequirement(rollout);
        }
        return rollout.clearance().flatMap(Clearance::emergency).isPresent()
                ? Optional.empty()
                : unmetRequirement(rollout);
    }

    private Optional<Outcome> unmetRequirement(Rollout rollout) {
        return approvalRefusal(rollout.author(), approvals(rollout.clearance()))
                .or(() -> with(Rollouts.census(view, rollout.id())).planRefusal(Optional.of(rollout.plan())));
    }

    /** The scopes of the protections that a roll-out does not satisfy. */
    public List<ProtectedScope> violatedBy(Rollout rollout) {
        List<ProtectedScope> scopes = matches(paths).map(Match::scope).toList();
        return scopes.stream()
                .filter(scope -> without(scopes.stream()
                                .filter(other -> !other.equals(scope))
                                .toList())
                        .unmetRequirement(rollout)
                        .isPresent())
                .toList();
    }

    /** Whether the first stage of a roll-out without targets may end only with healthy clients. */
    public boolean requiresCanaries(Rollout rollout) {
        return rollout.clearance().flatMap(Clearance::emergency).isEmpty()
                && planRefusal(Optional.empty()).isPresent();
    }

    private static int approvals(Optional<Clearance> clearance) {
        return clearance.map(present -> present.approvers().size()).orElse(0);
    }

    public Optional<Outcome> freezeRefusal() {
        return Protections.freezes(view, revision).stream()
                .<Outcome>flatMap(freeze -> firstCovered(freeze.scope(), paths)
                        .map(path -> new Outcome.Frozen(path, freeze.scope(), freeze.comment())))
                .findFirst();
    }

    public Optional<Outcome> approvalRefusal(String author, int approvals) {
        return matches(paths)
                .filter(match -> approvals < match.policy().approvals() && !isExempt(author, match.policy()))
                .findFirst()
                .map(match -> new Outcome.NeedsReview(match.path(), match.scope()));
    }

    /** Unless access control is enforced, a client can claim to be any author. */
    private boolean isExempt(String author, ProtectionPolicy policy) {
        return policy.exemptUsers().contains(author) && Access.state(view).mode() == Access.Mode.ENFORCE;
    }

    /** @param plan empty if all clients are to get the change at once */
    public Optional<Outcome> planRefusal(Optional<RolloutPlan> plan) {
        return stagedMatches()
                .filter(match -> plan.filter(match.policy()::accepts).isEmpty())
                .findFirst()
                .map(match -> new Outcome.NeedsRollout(
                        match.path(), match.scope(), match.policy().firstStageMin()));
    }

    /**
     * The default stages of the protections that require a roll-out. Of several, those with the longest first stage are chosen, and that
     * stage is extended if another protection requires a longer one.
     */
    public Optional<List<RolloutPlan.Stage>> defaultStages() {
        return stagedMatches()
                .map(match -> match.policy().defaultStages())
                .filter(stages -> !stages.isEmpty())
                .max(Comparator.comparing(stages -> stages.getFirst().length()))
                .map(this::longEnough);
    }

    /** Stages that satisfy all protections of the change: the default stages if there are any, and otherwise a single canary. */
    public List<RolloutPlan.Stage> suggestedStages() {
        return defaultStages()
                .orElseGet(() -> longEnough(
                        List.of(new RolloutPlan.Stage(Audience.ofInstances(1, List.of()), SUGGESTED_STAGE_LENGTH))));
    }

    private List<RolloutPlan.Stage> longEnough(List<RolloutPlan.Stage> stages) {
        RolloutPlan.Stage first = stages.getFirst();
        Duration length = stagedMatches()
                .map(match -> match.policy().firstStageMin())
                .reduce(first.length(), BinaryOperator.maxBy(Comparator.naturalOrder()));
        return Stream.concat(
                        Stream.of(new RolloutPlan.Stage(first.audience(), length)),
                        stages.stream().skip(1))
                .toList();
    }

    private Stream<Match> stagedMatches() {
        return Protections.all(view, revision).stream()
                .filter(protection -> protection.policy().requiresRollout())
                .flatMap(protection -> paths.stream()
                        .filter(path -> covers.test(protection.scope(), path) && needsStages(protection.scope(), path))
                        .limit(1)
                        .map(path -> new Match(path, protection.scope(), protection.policy())));
    }

    /** No instance reads an application's schema, so a roll-out of the schema could never collect evidence. */
    private boolean needsStages(ProtectedScope scope, Key path) {
        return ApplicationSchemas.describedBy(path).isEmpty()
                && exemptions.filter(known -> known.exempts(scope, path)).isEmpty();
    }

    List<ProtectionPolicy> policies() {
        return matches(paths).map(Match::policy).toList();
    }

    private Stream<Match> matches(List<Key> candidates) {
        return Protections.all(view, revision).stream()
                .flatMap(protection -> firstCovered(protection.scope(), candidates)
                        .map(path -> new Match(path, protection.scope(), protection.policy())));
    }

    private Stream<Key> firstCovered(ProtectedScope scope, List<Key> candidates) {
        return candidates.stream().filter(path -> covers.test(scope, path)).limit(1);
    }
}
