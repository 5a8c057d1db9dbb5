package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Key;
import dev.parley.store.data.MapView;
import java.util.List;
import java.util.Optional;

/**
 * What a user may do in an incident. Only a permission of the kind {@code incident} in one of the user's roles counts. The role {@code
 * root} does not imply it, because an administrator must not pass a protection without declaring an emergency.
 */
public final class IncidentRights {
    private final Rights granted;

    private IncidentRights(Rights granted) {
        this.granted = granted;
    }

    /** Unless access control is enforced, a client can claim to be any user, so nobody has these rights. */
    public static IncidentRights of(MapView view, long revision, String user) {
        if (user.isEmpty() || Access.state(view).mode() != Access.Mode.ENFORCE) {
            return new IncidentRights(Rights.NONE);
        }
        List<String> roles = Access.user(view, user, revision).stream()
                .flatMap(known -> known.roles().stream())
                .filter(role -> !role.equals(Access.ROOT))
                .toList();
        return new IncidentRights(Access.rights(view, roles, revision));
    }

    /** Whether the user may begin and end a freeze of the scope. */
    boolean mayFreeze(ProtectedScope scope) {
        Optional<String> profile = scope.isProfile() ? Optional.of(scope.name()) : Optional.empty();
        return granted.covers(new Permission(Verb.WRITE, AccessKind.INCIDENT, scope.enclosingRange(), profile));
    }

    /** Whether the user may give these paths earlier values despite protections and freezes. */
    public boolean mayRollBack(List<Key> paths) {
        return paths.stream().allMatch(path -> granted.missing(Need.of(Verb.WRITE, AccessKind.INCIDENT, path))
                .isEmpty());
    }
}
