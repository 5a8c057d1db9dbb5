package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.config.EmptiedLayers;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.IncidentRights;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The result of verifying the field {@code restores} of a release: the claim that every change gives its path the stable value, or the
 * absence, that it had at that revision. The state machine cannot verify it, because nodes differ in how much of the past they still hold.
 *
 * @param isVerified whether the release makes the claim, and the claim is known to be true
 * @param passesProtections whether the claim is true and the caller's incident permission covers the release
 * @param emptiedLayer the prefix of a layer that keeps the permission from applying
 */
record RollbackClaim(boolean isVerified, boolean passesProtections, Optional<String> emptiedLayer) {
    private static final String FIELD = "/restores";
    private static final RollbackClaim ORDINARY = new RollbackClaim(false, false, Optional.empty());

    /** @throws RefusedChange if the claim is false */
    static RollbackClaim verify(ChangeContext context, StateSnapshot read, ConfigProposer.Request change) {
        if (change.restores().isEmpty() || change.plan().isPresent()) {
            return ORDINARY;
        }
        return PastConfig.at(read, FIELD, change.restores().getAsLong(), past -> {
            // Whether the claim is true would reveal a value that the caller may not see.
            if (!maySeeAll(context, read, past, change.paths())) {
                return ORDINARY;
            }
            change.changes()
                    .forEach(wanted ->
                            requireRestored(past, wanted, change.restores().getAsLong()));
            if (!IncidentRights.of(read.view(), read.revision(), context.user()).mayRollBack(change.paths())) {
                return new RollbackClaim(true, false, Optional.empty());
            }
            // A layer that did not exist yet could otherwise be deleted piece by piece, up to its last entry.
            Optional<String> emptied = EmptiedLayers.deletedFrom(change.changes())
                    .filter(layer -> isEmpty(past, layer))
                    .findFirst()
                    .or(() -> EmptiedLayers.first(read.view(), read.revision(), change.changes()));
            return new RollbackClaim(true, emptied.isEmpty(), emptied);
        });
    }

    private static boolean maySeeAll(ChangeContext context, StateSnapshot read, StateSnapshot past, List<Key> paths) {
        var redactor = context.redactor();
        return paths.stream()
                .allMatch(path -> context.may(Need.of(Verb.READ, AccessKind.CONFIG, path))
                        && past.get(Keyspace.CONFIG, path)
                                .filter(live -> !redactor.redact(read.view(), path, live)
                                        .equals(live))
                                .isEmpty());
    }

    /** Values are compared as JSON, because a client that passes a plan on may format them differently. */
    private static void requireRestored(StateSnapshot past, ConfigChange change, long revision) {
        Optional<JsonNode> former = past.get(Keyspace.CONFIG, change.path())
                .map(live -> StrictJson.stored(ConfigEntry.of(live).json()));
        Optional<JsonNode> restored = change.json().map(StrictJson::stored);
        if (!JsonEquality.sameIgnoringScale(
                former.orElse(MissingNode.getInstance()), restored.orElse(MissingNode.getInstance()))) {
            throw RefusedChange.field(
                    FIELD,
                    "The change does not give " + change.path() + " the stable value that it had at revision "
                            + revision + ".");
        }
    }

    private static boolean isEmpty(StateSnapshot past, String layer) {
        boolean[] isEmpty = {true};
        past.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(layer)), false, (path, live) -> {
            isEmpty[0] = LayerPath.isKeyOrder(path);
            return isEmpty[0];
        });
        return isEmpty[0];
    }
}
