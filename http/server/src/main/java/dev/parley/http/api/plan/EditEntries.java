package dev.parley.http.api.plan;

import dev.parley.http.api.config.ProposedLayers;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.message.JsonObject;
import dev.parley.http.plan.LayerEditor;
import dev.parley.http.plan.PlanWarning;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.LayerPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes the given changes, and gives the other spellings of the written names the same values in their layers. */
record EditEntries(List<ConfigChange> changes) {
    static EditEntries read(Planning planning, JsonObject body) {
        body.only(List.of("changes"));
        return new EditEntries(ReleaseBody.read(planning.request(), body).changes());
    }

    Draft draft(Planning planning) {
        List<ConfigChange> followers = new ArrayList<>();
        List<String> guarded = new ArrayList<>();
        byReadableLayer(planning).forEach((prefix, ofLayer) -> {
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

    private Map<String, List<ConfigChange>> byReadableLayer(Planning planning) {
        Map<String, List<ConfigChange>> layers = new TreeMap<>();
        for (ConfigChange change : changes) {
            LayerPath.split(change.path())
                    .map(LayerPath::layer)
                    .filter(prefix ->
                            LayerNames.isLayer(prefix) && planning.caller().may(Planning.toRead(prefix)))
                    .ifPresent(prefix -> layers.computeIfAbsent(prefix, absent -> new ArrayList<>())
                            .add(change));
        }
        return layers;
    }

    private static List<ConfigChange> followers(Planning planning, String prefix, List<ConfigChange> ofLayer) {
        try {
            ConfigLayer layer = planning.storedLayers().stored(prefix);
            planning.request().heap().require(ProposedLayers.heapToMerge(List.of(layer)));
            return LayerEditor.followers(layer, ofLayer);
        } catch (UnrepresentableConfig tooLarge) {
            // The change may be what makes the layer readable again.
            return List.of();
        }
    }
}
