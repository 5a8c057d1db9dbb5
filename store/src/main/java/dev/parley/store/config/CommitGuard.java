package dev.parley.store.config;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigSchemas;
import dev.parley.store.view.SecretWrites;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Makes changes of the configuration serializable. A node computes and checks a change on a snapshot, and the state machine refuses the
 * change as <em>overtaken</em> if something that the node has read was modified before the commit. The node then starts again.
 */
public final class CommitGuard {
    public static final Outcome.Superseded OVERTAKEN =
            new Outcome.Superseded("another change was committed after the node had checked this change");

    private static final Set<Outcome> REFUSALS =
            Set.of(OVERTAKEN, ApplicationSchemas.CHECK_OUTDATED, SecretWrites.CHECK_OUTDATED);

    /** Remembered answers store the refusal of a schema, so its wording is part of the format. */
    private static final String SCHEMA_REFUSAL = "the configuration below ";

    private CommitGuard() {}

    /** Whether the outcome changed nothing, and asks the node to compute its change again. */
    public static boolean isOvertaken(Outcome outcome) {
        return outcome instanceof Outcome.Superseded(String why)
                && (REFUSALS.contains(outcome) || why.startsWith(SCHEMA_REFUSAL));
    }

    /** The refusal of a schema whose values have changed since the node checked them. */
    public static Outcome overtakenSchema(Key prefix) {
        return new Outcome.Superseded(SCHEMA_REFUSAL + prefix + " changed since it was judged");
    }

    /**
     * Guards the check of new values against schemas and secrets.
     *
     * @param validAt a revision at which that check is known to have held; negative if the proposal names none
     */
    public static Optional<Outcome> checkRefusal(
            MapView view, long newest, int formatLevel, List<ConfigChange> changes, long validAt) {
        if (formatLevel >= EntryCodec.LEVEL_OF_APPLICATION_SCHEMAS
                && ApplicationSchemas.isOutdated(view, changes, validAt)) {
            return Optional.of(ApplicationSchemas.CHECK_OUTDATED);
        }
        if (formatLevel >= EntryCodec.LEVEL_OF_PLANS && SecretWrites.isOutdated(view, changes, validAt)) {
            return Optional.of(SecretWrites.CHECK_OUTDATED);
        }
        return formatLevel >= EntryCodec.LEVEL_OF_SERIAL_CHANGES && hasNewerSchema(view, newest, changes, validAt)
                ? Optional.of(OVERTAKEN)
                : Optional.empty();
    }

    /** Deleted schemas do not count, because a deletion makes no value invalid. */
    private static boolean hasNewerSchema(MapView view, long newest, List<ConfigChange> changes, long since) {
        if (ConfigSchemas.revision(view) <= Math.max(0, since)) {
            return false;
        }
        NavigableSet<Bytes> paths = changes.stream()
                .filter(change -> change.json().isPresent())
                .map(change -> change.path().bytes())
                .collect(Collectors.toCollection(TreeSet::new));
        boolean[] isFound = {false};
        for (KeyRange candidates : SchemaScope.prefixesThatMayApplyTo(paths)) {
            view.scan(Keyspace.CONFIG_SCHEMA, candidates, newest, false, (prefix, schema) -> {
                isFound[0] = schema.modRevision() > since && new SchemaScope(prefix).mayApplyToAny(paths);
                return !isFound[0];
            });
            if (isFound[0]) {
                return true;
            }
        }
        return false;
    }

    /** Guards a difference from the entries of a scope. The refusal names no path, because the caller may be unable to read the scope. */
    public static Optional<Outcome> comparisonRefusal(MapView view, long newest, ConfigScope scope, long comparedAt) {
        return UnchangedCheck.refusal(view, newest, List.of(scope.range()), comparedAt)
                .map(changed -> OVERTAKEN);
    }
}
