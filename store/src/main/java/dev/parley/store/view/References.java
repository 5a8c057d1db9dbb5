package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Protections.Protection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what refers to an application, a user or a role by its name. The results are not filtered by anybody's permissions. */
public final class References {

    private References() {}

    public enum Kind {
        SCHEMA,
        PROTECTION,
        FREEZE,
        ROLE,
        USER
    }

    /** @param name the prefix of a schema, a protection or a freeze, or the name of a role or a user */
    public record Reference(Kind kind, String name) {}

    /**
     * The schemas, protections and freezes of prefixes within {@code <application>/}, the roles with a permission for configuration or
     * secrets that lies wholly within that prefix, and the users of those roles. They are ordered by kind and name.
     *
     * <p>The state before the {@linkplain ClusterState#compactionRevision compaction point} is gone, so an earlier revision is read as
     * that point. References that were removed in between are then missing from the result.
     */
    public static List<Reference> toApplication(MapView view, long revision, String application) {
        long readable = Math.max(revision, ClusterState.compactionRevision(view));
        String prefix = application + "/";
        List<Reference> found = new ArrayList<>();
        ConfigSchemas.all(view, readable).stream()
                .map(schema -> schema.prefix().toString())
                .filter(name -> name.startsWith(prefix))
                .forEach(name -> found.add(new Reference(Kind.SCHEMA, name)));
        prefixesWithin(prefix, Protections.all(view, readable))
                .forEach(name -> found.add(new Reference(Kind.PROTECTION, name)));
        prefixesWithin(prefix, Protections.freezes(view, readable))
                .forEach(name -> found.add(new Reference(Kind.FREEZE, name)));
        List<String> roles = rolesFor(view, readable, KeyRange.prefix(Bytes.utf8(prefix)));
        roles.forEach(name -> found.add(new Reference(Kind.ROLE, name)));
        if (!roles.isEmpty()) {
            Access.users(view, readable).stream()
                    .filter(user -> !Collections.disjoint(user.roles(), roles))
                    .forEach(user -> found.add(new Reference(Kind.USER, user.name())));
        }
        return List.copyOf(found);
    }

    private static Stream<String> prefixesWithin(String prefix, List<? extends Protections.Restriction> restrictions) {
        return restrictions.stream()
                .map(Protections.Restriction::scope)
                .filter(scope -> !scope.isProfile() && scope.name().startsWith(prefix))
                .map(ProtectedScope::name);
    }

    private static List<String> rolesFor(MapView view, long revision, KeyRange paths) {
        return Access.all(view, Access.Family.ROLE, revision).stream()
                .map(Access.Role.class::cast)
                .filter(role -> role.permissions().all().stream().anyMatch(permission -> isWithin(permission, paths)))
                .map(Access.Role::name)
                .toList();
    }

    private static boolean isWithin(Permission permission, KeyRange paths) {
        return permission.kind().namesConfigPaths()
                && !permission.range().isEmpty()
                && paths.contains(permission.range());
    }

    /** The protections that exempt one of the users. */
    public static List<Protection> exempting(MapView view, long revision, Set<String> users) {
        return Protections.all(view, revision).stream()
                .filter(protection -> containsAny(users, protection.policy().exemptUsers()))
                .toList();
    }

    /** The reviews that one of the users opened, and the open reviews that one of them approved. */
    public static List<Review> reviewsOf(MapView view, long revision, Set<String> users) {
        return Reviews.all(view, revision).stream()
                .filter(review -> users.contains(review.author())
                        || (!review.isClosed() && containsAny(users, review.approvers())))
                .toList();
    }

    /** The roll-outs under way that one of the users requested. They must not outlive the view. */
    public static List<Rollout> rolloutsBy(MapView view, long revision, Set<String> users) {
        List<Rollout> found = new ArrayList<>();
        view.scan(Keyspace.CONFIG_ROLLOUT, KeyRange.ALL, revision, false, (key, live) -> {
            Rollout rollout = Rollout.of(view, live);
            if (rollout.isUnderWay() && users.contains(rollout.author())) {
                found.add(rollout);
            }
            return true;
        });
        return found;
    }

    /** The ids of the proposals on which the members are voting, and which one of the users requested or approved. */
    public static List<Long> pendingProposalsOf(MapView view, Set<String> users) {
        return ConfigProposals.pending(view).stream()
                .flatMap(id -> ConfigProposals.find(view, id).stream())
                .filter(proposal -> users.contains(proposal.author())
                        || containsAny(
                                users,
                                proposal.clearance().map(Clearance::approvers).orElse(List.of())))
                .map(ConfigProposal::id)
                .toList();
    }

    private static boolean containsAny(Set<String> users, List<String> names) {
        return names.stream().anyMatch(users::contains);
    }

    /** The protections that take approvals from the role. */
    public static List<Protection> approvedBy(MapView view, long revision, String role) {
        return Protections.all(view, revision).stream()
                .filter(protection -> protection.policy().approverRoles().contains(role))
                .toList();
    }

    /**
     * Names the protection of a scope in a sentence. A prefix can reveal the name of an application, so only its readers get it.
     * Stored outcomes contain these words.
     */
    public static String describe(ProtectedScope scope, Predicate<Need> isPermitted) {
        if (scope.isProfile()) {
            return "the protection of the profile " + scope.name();
        }
        if (scope.name().isEmpty()) {
            return "the protection of the entire configuration";
        }
        return isPermitted.test(Need.of(Verb.READ, AccessKind.CONFIG, scope.enclosingRange()))
                ? "the protection of the prefix " + scope.name()
                : "the protection of a prefix that you may not read";
    }
}
