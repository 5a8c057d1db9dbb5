package dev.parley.store.config;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.data.Key;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Access;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.Protections;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Decides whether the protections and freezes at one revision allow a change. The change must satisfy all that cover one of its paths. */
public final class ProtectionCheck {
    /** @param path the first path of the change that the protection covers */
    private record Match(Key path, ProtectedScope scope, ProtectionPolicy policy) {}

    private final MapView view;
    private final long revision;
    private final List<Key> paths;
    private final BiPredicate<ProtectedScope, Key> covers;

    private ProtectionCheck(MapView view, long revision, List<Key> paths, BiPredicate<ProtectedScope, Key> covers) {
        this.view = view;
        this.revision = revision;
        this.paths = paths;
        this.covers = covers;
    }

    public static ProtectionCheck ofPaths(MapView view, long revision, List<Key> paths) {
        return new ProtectionCheck(view, revision, paths, ProtectedScope::covers);
    }

    /** Why the user may not put or delete the schema of a prefix. */
    public static Optional<Outcome> schemaRefusal(MapView view, long revision, Key prefix, String user) {
        var check = new ProtectionCheck(
                view, revision, List.of(prefix), (scope, schema) -> new SchemaScope(schema).overlaps(scope));
        return check.freezeRefusal().or(() -> check.approvalRefusal(user, 0));
    }

    /** Why a proposal may not be made, or may not be committed now. */
    public static Optional<Outcome> refusal(MapView view, long revision, ConfigProposal proposal) {
        if (proposal.clearance().flatMap(Clearance::emergency).isPresent()) {
            return Optional.empty();
        }
        ProtectionCheck check = ofPaths(view, revision, proposal.paths());
        return check.freezeRefusal()
                .or(() -> proposal.clearance().flatMap(check::reviewRefusal))
                .or(() -> check.approvalRefusal(proposal.author(), approvals(proposal.clearance())))
                .or(() -> check.planRefusal(proposal.plan()));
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
        return rollout.clearance().flatMap(Clearance::emergency).isPresent()
                ? Optional.empty()
                : approvalRefusal(rollout.author(), approvals(rollout.clearance()))
                        .or(() -> planRefusal(Optional.of(rollout.plan())));
    }

    /** Whether the first stage of a roll-out of these paths may end only with healthy clients. */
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
        // No instance reads an application's schema, so a roll-out of the schema could never collect evidence.
        List<Key> delivered = paths.stream()
                .filter(path -> ApplicationSchemas.describedBy(path).isEmpty())
                .toList();
        return matches(delivered)
                .filter(match -> match.policy().requiresRollout()
                        && plan.filter(match.policy()::accepts).isEmpty())
                .findFirst()
                .map(match -> new Outcome.NeedsRollout(
                        match.path(), match.scope(), match.policy().firstStageMin()));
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
