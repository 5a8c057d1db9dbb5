package dev.parley.http.api.plan;

import dev.parley.coordination.secret.SealedText;
import dev.parley.http.api.config.ProposedLayers;
import dev.parley.http.appconfig.ConfigLayer;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.plan.LayerEditor;
import dev.parley.http.plan.PlanWarning;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores a value at the given path, and gives the layer's other spellings of its name the same value. */
record SetEntry(ConfigChange change, Optional<Long> ifRevision) {
    static SetEntry read(JsonObject body) {
        body.only(List.of("path", "value", "if_revision"));
        Key path = PathKeys.ofField(body.pointer("path"), body.requiredText("path"));
        Bytes value = body.json("value").orElseThrow(() -> body.missing("value"));
        return new SetEntry(new ConfigChange(path, Optional.of(value)), body.number("if_revision", 0, Numbers.MAX));
    }

    Draft draft(Planning planning) {
        Optional<String> layer = SealedText.layerOf(change.path().toString())
                .filter(prefix ->
                        LayerNames.isLayer(prefix) && planning.caller().may(Planning.toRead(prefix)));
        List<ConfigChange> followers =
                layer.map(prefix -> followers(planning, prefix)).orElse(List.of());
        if (followers.isEmpty()) {
            return Draft.ofEdit(List.of(change));
        }
        requireRevision(planning);
        Optional<PlanWarning> warning = PlanWarning.about(
                PlanWarning.Type.OTHER_SPELLING,
                followers.stream().map(follower -> follower.path().toString()).toList(),
                list -> "the change also applies to " + list + ", which defines the same name as " + change.path());
        return new Draft(
                Stream.concat(Stream.of(change), followers.stream()).toList(),
                layer.stream().toList(),
                "",
                warning.stream().toList(),
                new Draft.Origin.Edit());
    }

    private List<ConfigChange> followers(Planning planning, String prefix) {
        try {
            ConfigLayer layer = planning.storedLayers().stored(prefix);
            planning.request().heap().require(ProposedLayers.heapToMerge(List.of(layer)));
            return LayerEditor.followers(layer, List.of(change));
        } catch (UnrepresentableConfig tooLarge) {
            // The change may be what makes the layer readable again.
            return List.of();
        }
    }

    /** A release of several entries takes no conditional headers, so its {@code unchanged} keeps this condition true. */
    private void requireRevision(Planning planning) {
        long actual = planning.read()
                .get(Keyspace.CONFIG, change.path())
                .map(Version.Live::modRevision)
                .orElse(0L);
        if (ifRevision.filter(expected -> expected != actual).isPresent()) {
            throw Problem.of(
                    ProblemType.PRECONDITION_FAILED,
                    actual == 0
                            ? "The entry " + change.path() + " does not exist."
                            : "The entry " + change.path() + " was last modified at revision " + actual + ".");
        }
    }
}
