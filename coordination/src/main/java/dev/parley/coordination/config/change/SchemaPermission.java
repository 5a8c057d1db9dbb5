package dev.parley.coordination.config.change;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;

/** A refused change of a schema reports {@code manage config} as missing, so its text adds the narrower permission that suffices. */
final class SchemaPermission {
    private SchemaPermission() {}

    static void require(ChangeContext context, Need need) {
        try {
            context.require(need);
        } catch (RefusedChange refusal) {
            if (!context.user().isEmpty() && need instanceof Need.Of of) {
                var narrowest = new Permission(Verb.WRITE, AccessKind.SCHEMA, of.range());
                throw refusal.explained(
                        detail -> detail + " For a schema, the narrower \"" + narrowest + "\" is enough.");
            }
            throw refusal;
        }
    }
}
