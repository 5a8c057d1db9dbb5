package dev.parley.http.api.plan;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Maps;
import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.edit.LayerEditor;
import dev.parley.coordination.config.edit.LayeredComparison;
import dev.parley.coordination.config.edit.ResultChecks;
import dev.parley.coordination.config.edit.SpellingConflicts;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes the stored values match files that the client has parsed. */
record ApplyFiles(List<WantedLayer> layers) {
    /** Asks for the differences in place of a checked plan, so that a client can show them even if they are invalid. */
    static final String COMPARE_ONLY = "compare_only";

    private static final int LAYERS_MAX = 10_000;
    private static final int FILES_PER_LAYER_MAX = 100;
    private static final int PATH_CHARS_MAX = 4_096;
    private static final int KEYS_PER_PATH_MAX = 100;

    static ApplyFiles read(JsonObject body) {
        body.only(List.of("layers", COMPARE_ONLY));
        return new ApplyFiles(body.objects("layers", LAYERS_MAX).stream()
                .map(ApplyFiles::layer)
                .toList());
    }

    private static WantedLayer layer(JsonObject body) {
        String prefix = body.only(List.of("prefix", "files", "objects", "verbatim", "prune"))
                .requiredText("prefix");
        if (PathKeys.prefixOfField(body.pointer("prefix"), prefix).size() > 0 && !prefix.endsWith("/")) {
            throw Problem.field(body.pointer("prefix"), "prefix must be empty or end with a slash.");
        }
        if (body.flag("prune") && prefix.isEmpty()) {
            throw Problem.field(
                    body.pointer("prune"), "prune needs a prefix, because it could delete the whole configuration.");
        }
        NavigableMap<String, FileValue> values = new TreeMap<>();
        body.objects("files", FILES_PER_LAYER_MAX).forEach(file -> addValues(file, body.flag("verbatim"), values));
        List<String> objects = body.texts("objects", Limits.CHANGES_PER_PROPOSAL_MAX);
        objects.forEach(path -> requireBounded(body.pointer("objects"), path));
        return new WantedLayer(prefix, values, objects, body.flag("verbatim"), body.flag("prune"));
    }

    private static void addValues(JsonObject file, boolean isVerbatim, NavigableMap<String, FileValue> into) {
        String syntax =
                file.only(List.of("name", "syntax", "values")).text("syntax").orElse(FileValue.Syntax.TYPED.text());
        var origin = new FileValue.Origin(
                file.requiredText("name"),
                Stream.of(FileValue.Syntax.values())
                        .filter(known -> known.text().equals(syntax))
                        .findFirst()
                        .orElseThrow(() ->
                                Problem.field(file.pointer("syntax"), "syntax must be typed, properties or env.")));
        requireBounded(file.pointer("name"), origin.name());
        JsonObject values = file.object("values");
        for (Map.Entry<String, JsonNode> member : values.members()) {
            String path = member.getKey();
            JsonNode value = member.getValue();
            requireBounded(values.pointer(), path);
            if (value.isObject() && !value.isEmpty() && !isVerbatim) {
                throw Problem.field(values.pointer(path), "Each member of an object must have a path of its own.");
            }
            if (EntryPaths.conflict(path, into).isPresent()
                    || into.put(path, new FileValue(path, value, origin)) != null) {
                throw Problem.field(values.pointer(path), "A path must not occur twice, or lie below another path.");
            }
        }
    }

    /** The path of a value may continue into its entry, so the limit for the paths of entries does not apply. */
    static void requireBounded(String pointer, String path) {
        if (path.length() > PATH_CHARS_MAX || CharMatcher.anyOf("/.").countIn(path) >= KEYS_PER_PATH_MAX) {
            throw Problem.field(
                    pointer,
                    "A name or path can have at most " + PATH_CHARS_MAX + " characters and " + KEYS_PER_PATH_MAX
                            + " parts.");
        }
    }

    Draft draft(Planning planning) {
        var changes = new ChangeList("Applying the files");
        LayeredComparison comparison = comparison(planning);
        layers.forEach(layer -> LayerEditor.changesOf(
                        layer.prefix(), compare(planning, comparison, layer).writes())
                .forEach(changes::add));
        return new Draft(
                changes.toList(),
                LayerNames.covering(layers.stream().map(WantedLayer::prefix).toList()),
                "",
                List.of(),
                new Draft.Origin.Edit());
    }

    private LayeredComparison comparison(Planning planning) {
        return new LayeredComparison(
                layers,
                prefix -> {
                    planning.caller().require(Planning.toRead(prefix));
                    return Maps.transformValues(planning.layer(prefix).entries(), JsonReader::stored);
                },
                prefix -> planning.caller().may(Planning.toRead(prefix)));
    }

    private static LayerDiff compare(Planning planning, LayeredComparison comparison, WantedLayer layer) {
        LayerDiff diff = comparison.compare(layer);
        if (!LayerNames.isLayer(layer.prefix()) && !layer.isVerbatim()) {
            // Below any other prefix, the comparison does not see the names that services get.
            ResultChecks.byLayer(LayerEditor.changesOf(layer.prefix(), diff.writes()))
                    .forEach((prefix, changes) -> requireNoConflict(planning, prefix, changes));
        }
        return diff;
    }

    private static void requireNoConflict(Planning planning, String prefix, List<ConfigChange> changes) {
        if (planning.caller().may(Planning.toRead(prefix))) {
            ConfigLayer layer = planning.layer(prefix);
            SpellingConflicts.requireNone(layer, LayerEditor.editsOf(layer, changes));
        } else {
            EditEntries.requireNoHiddenSpelling(planning, prefix, changes);
        }
    }

    /** Writes the member {@code layers}, and leaves the lists that every plan has empty. */
    void writeComparison(JsonWriter json, Planning planning) {
        LayeredComparison comparison = comparison(planning);
        json.name("layers").array();
        for (WantedLayer layer : layers) {
            LayerDiff diff = compare(planning, comparison, layer);
            json.object().name("prefix").text(layer.prefix()).name("values").array();
            diff.items().forEach(item -> write(json, item));
            json.endArray();
            ObjectNode stores = JsonNodeFactory.instance.objectNode();
            write(json, "stores", stores.setAll(Maps.filterValues(diff.writes(), value -> !value.isMissingNode())));

            ConfigJson.texts(
                    json,
                    "deletes",
                    List.copyOf(Maps.filterValues(diff.writes(), JsonNode::isMissingNode)
                            .keySet()));
            json.end();
        }
        json.endArray();
        List.of("entries", "rollouts", "warnings")
                .forEach(list -> json.name(list).array().endArray());
    }

    private static void write(JsonWriter json, LayerDiff.Item item) {
        json.object()
                .name("type")
                .text(item.kind().name().toLowerCase(Locale.ROOT))
                .name("path")
                .text(item.path());
        item.from().ifPresent(value -> write(json, "from", value));
        item.to().ifPresent(to -> write(json.name("file").text(to.file().name()), "to", to.value()));

        json.end();
    }

    private static void write(JsonWriter json, String name, JsonNode value) {
        json.name(name).value(Bytes.utf8(value.toString()));
    }
}
