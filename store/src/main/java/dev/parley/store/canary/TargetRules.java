package dev.parley.store.canary;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.config.StagingExemptions;
import dev.parley.store.data.Key;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Access;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Protections;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which targets of a change need a canary, and what covers a target without one. The same rules serve a plan, a review and a running
 * roll-out. An instance serves one decision on one thread.
 */
public final class TargetRules {
    /** Why a target may get a value that none of its instances has run. */
    public enum Cover {
        /** A canary of another target in the same protected profiles has run the same changed values. */
        CANARY,
        REVIEW,
        USER,
        FIRST_VALUES
    }

    /**
     * A protection that covers a part of the change.
     *
     * @param layers the prefixes of the layers in which it covers a changed path
     */
    private record Match(ProtectedScope scope, ProtectionPolicy policy, Set<String> layers, boolean coversOtherPath) {
        boolean protects(Census.Group group) {
            Target target = group.target();
            if (!target.hasLayers()) {
                return coversOtherPath || group.hasReaders();
            }
            return (!scope.isProfile() || target.hasProfile(scope.name()))
                    && target.layers().anyMatch(layers::contains);
        }
    }

    /** What matters of a target whose canary covers others. Hundreds of services that inherit one shared value give the same cover. */
    private record CanaryCover(List<Long> changedValues, List<String> profiles, List<ProtectedScope> protections) {}

    private final MapView view;
    private final long revision;
    private final Census census;
    private final List<ProtectedScope> waived;
    private final StagingExemptions exemptions;

    /** The layer of each changed path that programs get. */
    private final Set<Optional<String>> changedLayers = new HashSet<>();

    private final Map<Target, List<Match>> matchesByTarget = new HashMap<>();
    private final boolean hasProtectedTarget;

    /** @param waived the protections that an emergency has overridden */
    public TargetRules(MapView view, long revision, List<Key> paths, Census census, List<ProtectedScope> waived) {
        this.view = view;
        this.revision = revision;
        // Resealing alters the stored text, but no value that a program gets.
        this.census = census.onlyReseals() ? new Census(List.of(), true, census.resealedAt(), "") : census;
        this.waived = waived;
        this.exemptions = new StagingExemptions(view, revision, census);
        List<Key> delivered = paths.stream()
                .filter(path -> ApplicationSchemas.describedBy(path).isEmpty())
                .toList();
        delivered.forEach(path -> changedLayers.add(LayerPath.of(path).map(LayerPath::layer)));
        List<Match> matches = Protections.all(view, revision).stream()
                .flatMap(protection -> match(protection, delivered).stream())
                .toList();
        for (Census.Group group : this.census.groups()) {
            matchesByTarget.put(
                    group.target(),
                    matches.stream().filter(match -> match.protects(group)).toList());
        }
        hasProtectedTarget = matchesByTarget.values().stream().anyMatch(found -> !found.isEmpty());
    }

    /** @param rollout one that {@linkplain Rollouts#hasTargets has targets} */
    public static TargetRules of(MapView view, long revision, Rollout rollout) {
        Census census = Rollouts.census(view, rollout.id()).orElseThrow();
        return new TargetRules(view, revision, rollout.paths(), census, Rollouts.waivers(view, rollout.id()));
    }

    private static Optional<Match> match(Protections.Protection protection, List<Key> paths) {
        Set<Optional<String>> covered = paths.stream()
                .filter(protection.scope()::covers)
                .map(path -> LayerPath.of(path).map(LayerPath::layer))
                .collect(Collectors.toSet());
        Set<String> layers = covered.stream().flatMap(Optional::stream).collect(Collectors.toSet());
        return covered.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Match(protection.scope(), protection.policy(), layers, covered.contains(Optional.empty())));
    }

    public Census census() {
        return census;
    }

    private List<Match> matches(Target target) {
        return matchesByTarget.getOrDefault(target, List.of());
    }

    /** Where a change concerns a protected profile, a developer's instance in another profile must not delay it. */
    boolean needsCanary(Target target) {
        return !hasProtectedTarget || !matches(target).isEmpty();
    }

    /** Whether a protection insists on a canary for the target, or on a {@link Cover}. */
    public boolean isStaged(Target target) {
        return !stagedMatches(target).isEmpty();
    }

    boolean hasStagedTarget() {
        return matchesByTarget.keySet().stream().anyMatch(this::isStaged);
    }

    private List<Match> stagedMatches(Target target) {
        return matches(target).stream()
                .filter(match -> match.policy().requiresRollout() && !waived.contains(match.scope()))
                .toList();
    }

    /** The targets without a live instance that can try the value, unless they have been tried before. */
    public List<Target> untried(TargetMarks marks) {
        return census.groups().stream()
                .filter(group -> group.instances() == 0)
                .map(Census.Group::target)
                .filter(target -> !marks.tried().contains(target.name()))
                .toList();
    }

    /** The targets that can make a protected roll-out pause: nobody can try them, or their canaries have failed. */
    public List<Target> uncovered(TargetMarks marks) {
        Function<Census.Group, Optional<Cover>> covers = covers(marks);
        return census.groups().stream()
                .filter(group -> group.instances() == 0
                        || marks.failed().contains(group.target().name()))
                .filter(group -> isStaged(group.target())
                        && !marks.tried().contains(group.target().name()))
                .filter(group -> covers.apply(group).isEmpty())
                .map(Census.Group::target)
                .toList();
    }

    /** Finds the cover of a target that has not been tried. */
    public Function<Census.Group, Optional<Cover>> covers(TargetMarks marks) {
        Predicate<Census.Group> isCovered = coveredByCanary(
                marks, other -> marks.tried().contains(other.target().name()));
        return group -> acceptance(group.target(), marks)
                .or(() -> isCovered.test(group) ? Optional.of(Cover.CANARY) : Optional.empty());
    }

    /** A cover that needs no instance at all. */
    Optional<Cover> acceptance(Target target, TargetMarks marks) {
        TargetMarks.Acceptance accepted = marks.accepted().get(target.name());
        if (accepted != null) {
            return Optional.of(accepted.isByReview() ? Cover.REVIEW : Cover.USER);
        }
        return hasOnlyFirstValues(target) ? Optional.of(Cover.FIRST_VALUES) : Optional.empty();
    }

    private boolean hasOnlyFirstValues(Target target) {
        return target.hasLayers()
                && isStaged(target)
                && stagedMatches(target).stream()
                        .allMatch(match -> exemptions.isNew(match.scope(), target.application())
                                && target.layers()
                                        .filter(match.layers()::contains)
                                        .noneMatch(layer -> layer.startsWith(Target.SHARED + "/")));
    }

    /**
     * Tests whether the canary of another target covers a given one.
     *
     * @param qualifies tests whether a target has run the value, or is still going to
     */
    Predicate<Census.Group> coveredByCanary(TargetMarks marks, Predicate<Census.Group> qualifies) {
        Set<Target> partlyUnused = census.entries().stream()
                .filter(group -> group.isPart()
                        && group.instances() == 0
                        && !marks.tried().contains(group.name()))
                .map(Census.Group::target)
                .collect(Collectors.toSet());
        Set<CanaryCover> covers = census.groups().stream()
                .filter(other -> !partlyUnused.contains(other.target()))
                .filter(other -> other.target().hasLayers() && qualifies.test(other))
                .map(other -> new CanaryCover(
                        other.changedValues(), other.target().profiles(), scopes(matches(other.target()))))
                .collect(Collectors.toSet());
        return group -> {
            Target target = group.target();
            if (!target.hasLayers() || marks.failed().contains(target.name())) {
                return false;
            }
            // A service that reads its paths directly looks like a target without instances.
            if (marks.tried().contains(Target.PATHS.name())
                    && !partlyUnused.contains(Target.PATHS)
                    && mayBeReadDirectly(target)) {
                return true;
            }
            List<ProtectedScope> staged = scopes(stagedMatches(target));
            return covers.stream()
                    .filter(other -> other.changedValues().containsAll(group.changedValues()))
                    .anyMatch(other -> staged.isEmpty()
                            ? other.profiles().containsAll(target.profiles())
                            : other.protections().containsAll(staged));
        };
    }

    private static List<ProtectedScope> scopes(List<Match> matches) {
        return matches.stream().map(Match::scope).toList();
    }

    private boolean mayBeReadDirectly(Target target) {
        return target.layers().map(Optional::of).collect(Collectors.toSet()).containsAll(changedLayers)
                || (isStaged(target)
                        && stagedMatches(target).stream()
                                .noneMatch(match -> match.scope().isProfile()));
    }

    public List<Target> named(List<String> names) {
        return census.groups().stream()
                .map(Census.Group::target)
                .filter(target -> names.stream().anyMatch(target::isNamedBy))
                .toList();
    }

    /** Why the user may not accept the targets without a canary: the user may neither approve nor skip a review of the author's change. */
    public Optional<Outcome> acceptanceRefusal(List<Target> targets, String user, String author) {
        List<String> roles =
                Access.user(view, user, revision).map(Access.User::roles).orElse(List.of());
        boolean isEnforced = Access.state(view).mode() == Access.Mode.ENFORCE;
        return targets.stream()
                .filter(this::isStaged)
                .flatMap(target -> matches(target).stream())
                .map(Match::policy)
                .filter(policy -> policy.approvals() > 0)
                .filter(policy -> !isEnforced
                        || !(policy.exemptUsers().contains(user)
                                || (!user.equals(author) && policy.acceptsApprover(roles))))
                .findFirst()
                .map(policy -> new Outcome.NotAnApprover(user.equals(author), policy.approverRoles()));
    }
}
