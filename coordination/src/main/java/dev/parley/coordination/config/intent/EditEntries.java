package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.RefusedChange;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the given changes, and gives the other spellings of the written names the same values in their layers. */
public record EditEntries(List<ConfigChange> changes) implements Intent {

    Draft draft(Planning planning) {
        List<ConfigChange> followers = new ArrayList<>();
        List<String> guarded = new ArrayList<>();
        ResultChecks.byLayer(changes).forEach((prefix, ofLayer) -> {
            if (followers.addAll(followers(planning, prefix, ofLayer))) {
                guarded.add(prefix);
            }
        });
        String original = changes.size() == 1 ? changes.getFirst().path().toString() : "an edited entry";
        Optional<PlanWarning> warning = PlanWarning.about(
                PlanWarning.Type.OTHER_SPELLING,
                followers.stream().map(follower -> follower.path().toString()).toList(),
                list -> "the change also applies to " + list + ", which defines the same name as " + original);
        return new Draft(
                Stream.concat(changes.stream(), followers.stream()).toList(),
                guarded,
                "",
                warning.stream().toList(),
                new Draft.Origin.Edit());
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

    private static List<ConfigChange> followers(Planning planning, String prefix, List<ConfigChange> ofLayer) {
        try {
            if (planning.context().may(Planning.toRead(prefix))) {
                return LayerEditor.followers(planning.layer(prefix), ofLayer);
            }
            requireNoHiddenSpelling(planning, prefix, ofLayer);
            return List.of();
        } catch (UnrepresentableConfig tooLarge) {
            // The change may be what makes the layer readable again.
            return List.of();
        }
    }
}
