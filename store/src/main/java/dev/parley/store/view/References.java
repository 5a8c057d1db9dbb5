package dev.parley.store.view;

import dev.parley.store.access.Permission;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
}
