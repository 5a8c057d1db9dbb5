package dev.parley.http.api.plan;

import com.google.common.base.CharMatcher;
import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileOrder;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.ValueAssignment;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.coordination.config.intent.ApplyFiles;
import dev.parley.coordination.config.intent.AssignValues;
import dev.parley.coordination.config.intent.EditEntries;
import dev.parley.coordination.config.intent.Intent;
import dev.parley.coordination.config.intent.Promote;
import dev.parley.coordination.config.intent.Rollback;
import dev.parley.coordination.config.intent.SetEntry;
import dev.parley.coordination.config.intent.Undo;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the intent in the body of a plan. */
public final class IntentReader {
    /** Asks for the differences in place of a checked plan, so that a client can show them even if they are invalid. */
    static final String COMPARE_ONLY = "compare_only";

    static final List<String> ROLLBACK_FIELDS = List.of("path", "prefix", "revision", "literal");

    private static final int LAYERS_MAX = 10_000;
    private static final int FILES_PER_LAYER_MAX = 100;
    private static final int PATH_CHARS_MAX = 4_096;
    private static final int KEYS_PER_PATH_MAX = 100;

    private IntentReader() {}

    /** @param kind the field of the body that holds the intent */
    static Intent read(String kind, JsonObject body) {
        return switch (kind) {
            case "set" -> set(body.object(kind));
            case "edit" -> edit(body.object(kind));
            case "assign" -> assign(body.object(kind));
            case "apply" -> apply(body.object(kind));
            case "promote" -> promote(body.object(kind));
            case "undo" -> undo(body.object(kind));
            case "rollback" -> rollback(body.object(kind));
            case "rename" -> rename(body.object(kind));
            case "remove" ->
                new Intent.Remove(application(body.object(kind).only(List.of("application")), "application"));
            default -> new Intent.Entries(ReleaseBody.changes(body));
        };
    }

    private static SetEntry set(JsonObject body) {
        body.only(List.of("path", "value", "if_revision"));
        Key path = PathKeys.ofField(body.pointer("path"), body.requiredText("path"));
        Bytes value = body.json("value").orElseThrow(() -> body.missing("value"));
        return new SetEntry(ReleaseBody.change(path, Optional.of(value)), body.number("if_revision", 0, Numbers.MAX));
    }

    private static EditEntries edit(JsonObject body) {
        List<String> order = body.only(List.of("changes", "order")).texts("order", Limits.CHANGES_PER_PROPOSAL_MAX);
        order.forEach(path -> requireBounded(body.pointer("order"), path));
        return new EditEntries(ReleaseBody.changes(body), order);
    }

    private static AssignValues assign(JsonObject body) {
        SortedMap<String, List<ValueAssignment>> byLayer = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        for (JsonObject item : body.only(List.of("values")).objects("values", Limits.CHANGES_PER_PROPOSAL_MAX)) {
            String layer = item.only(List.of("layer", "name", "value", "delete", "path"))
                    .requiredText("layer");
            String name = item.requiredText("name");
            if (!LayerNames.isLayer(layer)) {
                throw Problem.field(item.pointer("layer"), "layer must have the form <service>/<environment>/.");
            }
            requireBounded(item.pointer("name"), name);
            if (name.isEmpty() || !seen.add(layer + name)) {
                throw Problem.field(item.pointer("name"), "name must not be empty, or occur twice for one layer.");
            }
            if (item.text("path")
                    .filter(path -> !PropertyNames.of(path).equals(name))
                    .isPresent()) {
                throw Problem.field(item.pointer("path"), "path must spell the name, as db/pool spells db.pool.");
            }
            if (item.flag("delete") == item.has("value")) {
                throw Problem.field(item.pointer(), "Specify either value or delete, but not both.");
            }
            byLayer.computeIfAbsent(layer, absent -> new ArrayList<>())
                    .add(new ValueAssignment(name, item.json("value"), item.text("path")));
        }
        return new AssignValues(byLayer);
    }

    static ApplyFiles apply(JsonObject body) {
        body.only(List.of("layers", COMPARE_ONLY));
        return new ApplyFiles(body.objects("layers", LAYERS_MAX).stream()
                .map(IntentReader::layer)
                .toList());
    }

    private static WantedLayer layer(JsonObject body) {
        String prefix = body.only(List.of("prefix", "files", "objects", "verbatim", "prune", "order", "reorder"))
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
        List<String> order = body.texts("order", values.size());
        if (body.has("order") && !values.keySet().equals(new HashSet<>(order))) {
            throw Problem.field(body.pointer("order"), "order must list the path of each value of the files once.");
        }
        return new WantedLayer(
                prefix,
                values,
                objects,
                body.flag("verbatim"),
                body.flag("prune"),
                new FileOrder(order, body.flag("reorder")));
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
    private static void requireBounded(String pointer, String path) {
        if (path.length() > PATH_CHARS_MAX || CharMatcher.anyOf("/.").countIn(path) >= KEYS_PER_PATH_MAX) {
            throw Problem.field(
                    pointer,
                    "A name or path can have at most " + PATH_CHARS_MAX + " characters and " + KEYS_PER_PATH_MAX
                            + " parts.");
        }
    }

    private static Promote promote(JsonObject body) {
        body.only(List.of("application", "from", "to", "names", "all"));
        var promote = new Promote(
                application(body, "application"),
                profile(body, "from"),
                profile(body, "to"),
                body.texts("names", Limits.CHANGES_PER_PROPOSAL_MAX),
                body.flag("all"));
        if (promote.from().equals(promote.to())) {
            throw Problem.field(body.pointer("to"), "The fields from and to must name two different environments.");
        }
        return promote;
    }

    private static String profile(JsonObject body, String field) {
        String name = body.requiredText(field);
        if (!LayerNames.isProfile(name)) {
            throw Problem.field(body.pointer(field), "The name of an environment must be " + LayerNames.RULE + ".");
        }
        return name;
    }

    private static Undo undo(JsonObject body) {
        body.only(List.of("revision", "prefix", "literal"));
        String prefix = body.text("prefix").orElse("");
        PathKeys.prefixOfField(body.pointer("prefix"), prefix);
        return new Undo(
                body.number("revision", 1, Numbers.MAX).orElseThrow(() -> body.missing("revision")),
                prefix,
                body.flag("literal"));
    }

    private static String application(JsonObject body, String field) {
        String name = body.requiredText(field);
        if (!LayerNames.isApplication(name)) {
            throw Problem.field(body.pointer(field), "The name of a service must be " + LayerNames.RULE + ".");
        }
        return name;
    }

    private static Intent rename(JsonObject body) {
        body.only(List.of("application", "to", "keep"));
        return new Intent.Rename(application(body, "application"), application(body, "to"), body.flag("keep"));
    }

    public static Rollback rollback(JsonObject body) {
        return rollbackAmong(body.only(ROLLBACK_FIELDS));
    }

    /** @param body has further fields, and the caller has refused unknown ones */
    static Rollback rollbackAmong(JsonObject body) {
        if (body.has("path") == body.has("prefix")) {
            throw Problem.field(body.pointer("path"), "Specify either path or prefix, but not both.");
        }
        ConfigScope target = body.has("path")
                ? ConfigScope.path(PathKeys.ofField(body.pointer("path"), body.requiredText("path")))
                : ConfigScope.prefix(PathKeys.prefixOfField(body.pointer("prefix"), body.requiredText("prefix")));
        return new Rollback(
                target,
                body.number("revision", 1, Numbers.MAX).orElseThrow(() -> body.missing("revision")),
                body.flag("literal"));
    }
}
