package dev.parley.coordination.config.change;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.KeyRange;
import java.util.Optional;
import java.util.function.Predicate;

/** Who may see protections and freezes, and who may freeze. */
public final class ProtectionAccess {
    private ProtectionAccess() {}

    /** A restriction that spans all services concerns every reader, and reveals no service's name. */
    public static boolean isVisible(ProtectedScope scope, Predicate<Need> may) {
        KeyRange range = scope.enclosingRange();
        return range.start().size() == 0 || may.test(Need.of(Verb.READ, AccessKind.CONFIG, range));
    }

    /** What a user needs to freeze or unfreeze anything at all. Either of two permissions is enough; the log checks them for each scope. */
    public static Need toFreezeSomething(Predicate<Need> may) {
        Need incident = new Need.Somewhere(Verb.WRITE, AccessKind.INCIDENT);
        Need manage = new Need.Somewhere(Verb.MANAGE, AccessKind.CONFIG);
        return !may.test(manage) && may.test(incident) ? incident : manage;
    }

    /** The narrowest permission that lets a user freeze and unfreeze the scope. */
    public static Permission toFreeze(ProtectedScope scope) {
        return new Permission(
                Verb.WRITE,
                AccessKind.INCIDENT,
                scope.enclosingRange(),
                scope.isProfile() ? Optional.of(scope.name()) : Optional.empty());
    }
}
