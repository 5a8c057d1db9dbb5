package dev.parley.coordination.config.intent;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.edit.CompletedChanges;
import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.coordination.config.edit.SpellingConflicts;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the given changes, {@linkplain CompletedChanges completed} with the lists of their elements and with their other spellings. */
public record EditEntries(List<ConfigChange> changes) implements Intent {

    Draft draft(Planning planning) {
        Set<ConfigChange> completed = new LinkedHashSet<>(changes);
        List<ConfigChange> followers = new ArrayList<>();
        List<String> guarded = new ArrayList<>();
        ResultChecks.byLayer(changes).forEach((prefix, ofLayer) -> {
            List<ConfigChange> all = completed(
                    planning, prefix, ofLayer, !planning.context().allowed().contains(Doubt.OTHER_SPELLING));
            if (!all.equals(ofLayer)) {
                completed.removeAll(
                        Sets.difference(Set.copyOf(ofLayer), Set.copyOf(all)).immutableCopy());
                completed.addAll(all);
                followers.addAll(
                        all.subList(completed(planning, prefix, ofLayer, false).size(), all.size()));
                guarded.add(prefix);
            }
        });
        String original = changes.size() == 1 ? changes.getFirst().path().toString() : "an edited entry";
        Optional<PlanWarning> warning = PlanWarning.about(
                PlanWarning.Type.OTHER_SPELLING,
                followers.stream().map(follower -> follower.path().toString()).toList(),
                list -> "the change also applies to " + list + ", which defines the same name as " + original);
        return new Draft(List.copyOf(completed), guarded, "", warning.stream().toList(), new Draft.Origin.Edit());
    }

    /** The other spellings cannot follow in a layer that the caller may not read, because the release would show their entries. */
    static void requireNoHiddenSpelling(Planning planning, String prefix, List<ConfigChange> ofLayer) {
        if (!ofLayer.stream()
                .allMatch(change -> planning.context().may(Need.of(Verb.WRITE, AccessKind.CONFIG, change.path())))) {
            return; // The change will be refused anyway, and its caller must learn nothing about the layer.
        }
        ConfigLayer layer = planning.layer(prefix);
        try {
            if (SpellingConflicts.arePossible(layer, LayerEditor.editsOf(layer, ofLayer))) {
                planning.context().require(Planning.toRead(prefix));
            }
        } catch (RefusedChange forbidden) {
            throw forbidden.explained(detail -> "The layer " + prefix
                    + " has another spelling of a changed name, which must get the same value. " + detail);
        }
    }

    private static List<ConfigChange> completed(
            Planning planning, String prefix, List<ConfigChange> ofLayer, boolean withSpellings) {
        try {
            if (planning.context().may(Planning.toRead(prefix))) {
                return CompletedChanges.ofLayer(planning.layer(prefix), ofLayer, withSpellings);
            }
            if (withSpellings) {
                requireNoHiddenSpelling(planning, prefix, ofLayer);
            }
            return ofLayer;
        } catch (UnrepresentableConfig tooLarge) {
            // The change may be what makes the layer readable again.
            return ofLayer;
        }
    }
}
