package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.LayerDiff.Item;
import dev.parley.coordination.config.edit.LayerDiff.Kind;
import dev.parley.coordination.config.layer.Reordering;
import dev.parley.store.data.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Writes a plan for people and for programs. Neither form shows sealed text. */
public final class PlanReport {
    private static final int PATH_CHARS_MAX = 200;
    private static final int NAMES_SHOWN_MAX = 10;

    private PlanReport() {}

    static List<String> describe(FilePlan plan, PlanEffect effect) {
        var secrets = new PlanSecrets(plan);
        List<String> lines = new ArrayList<>();
        for (FileDiff layer : plan.layers()) {
            if (!layer.items().isEmpty() || !layer.diff().reorderings().isEmpty()) {
                String prefix = layer.files().prefix();
                lines.add(layer.files().origin() + " -> " + (prefix.isEmpty() ? "/" : prefix));
                layer.items().stream()
                        .flatMap(item -> lines(secrets.redactForDisplay(item)).stream())
                        .forEach(line -> lines.add("  " + line));
                layer.diff()
                        .reorderings()
                        .forEach(map -> lines.add("  ~ " + shown(map.label()) + "  " + firstOf(map.to())));
            }
        }
        for (SchemaChange schema : plan.allSchemas()) {
            lines.add(schema.wanted().file() + " -> " + schema.path());
            lines.add(schema.kind() == Kind.ADD ? "  + the schema" : "  ~ the schema");
        }
        lines.addAll(effect.lines());
        lines.add(summary(plan.count(Kind.ADD), plan.count(Kind.CHANGE), plan.count(Kind.DELETE), plan.revision()));
        return lines;
    }

    public static String summary(long additions, long changes, long deletions, long revision) {
        return additions + " to add, " + changes + " to change, " + deletions + " to delete, as of revision "
                + revision;
    }

    private static List<String> lines(Item item) {
        String path = shown(item.path()) + "  ";
        String from = item.from().map(JsonValues::shown).orElse("");
        String to = item.to().map(value -> JsonValues.shown(value.value())).orElse("");
        return switch (item.kind()) {
            case ADD -> List.of("+ " + path + to);
            case CHANGE ->
                new ChangedValue(
                                item.from().orElseThrow(),
                                item.to().orElseThrow().value())
                        .lines(shown(item.path()), "", PlanSecrets.changesSecret(item) ? "  the secret changes" : "");
            case DELETE -> List.of("- " + path + from);
            case KEEP -> List.of("? " + path + from + "  " + whyKept(item));
        };
    }

    /** Says which maps programs will not get in the order of their files. */
    static Optional<String> unordered(FileDiff layer) {
        List<String> maps = layer.diff().unordered().stream()
                .map(name -> name.isEmpty() ? "the top level" : name)
                .toList();
        return maps.isEmpty()
                ? Optional.empty()
                : Optional.of(layer.files().prefix() + " does not have the order of "
                        + layer.files().origin() + " in " + firstOf(maps) + "; --order stores it");
    }

    private static String firstOf(List<String> names) {
        String first =
                names.stream().limit(NAMES_SHOWN_MAX).map(PlanReport::shown).collect(Collectors.joining(", "));
        return names.size() > NAMES_SHOWN_MAX ? first + " and " + (names.size() - NAMES_SHOWN_MAX) + " more" : first;
    }

    private static String whyKept(Item item) {
        return item.isPrunable() ? "not in the files; --prune deletes it" : "not in the files; never pruned";
    }

    /** A line for each stored value that pruning would delete. Sealed values are normally absent from the files. */
    static List<String> leftovers(FilePlan plan) {
        return plan.layers().stream()
                .flatMap(layer -> layer.items().stream()
                        .filter(Item::isPrunable)
                        .map(item -> shown(layer.files().prefix() + item.path()) + " is " + whyKept(item)))
                .toList();
    }

    /** Quotes a path that would be invisible, or that would send control characters to a terminal. */
    public static String shown(String path) {
        String shortened = Texts.shortened(path, PATH_CHARS_MAX);
        boolean isPlain =
                !path.isEmpty() && path.strip().equals(path) && path.chars().noneMatch(Character::isISOControl);
        return isPlain ? shortened : StringNode.valueOf(shortened).toString();
    }

    static ObjectNode json(FilePlan plan) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("revision", plan.revision())
                .put("add", plan.count(Kind.ADD))
                .put("change", plan.count(Kind.CHANGE))
                .put("delete", plan.count(Kind.DELETE));
        var secrets = new PlanSecrets(plan);
        ArrayNode layers = json.putArray("layers");
        for (FileDiff layer : plan.layers()) {
            ObjectNode described =
                    layers.addObject().put("prefix", layer.files().prefix());
            layer.files().files().forEach(described.putArray("files")::add);
            ArrayNode items = described.putArray("entries");
            layer.items().forEach(item -> describe(secrets.redact(item), items.addObject()));
            for (Reordering map : layer.diff().reorderings()) {
                ObjectNode reordered =
                        described.withArrayProperty("reordered").addObject().put("name", map.name());
                map.from().forEach(reordered.putArray("from")::add);
                map.to().forEach(reordered.putArray("to")::add);
            }
        }
        for (SchemaChange schema : plan.allSchemas()) {
            json.withArrayProperty("schemas")
                    .addObject()
                    .put("type", schema.kind().name().toLowerCase(Locale.ROOT))
                    .put("path", schema.path())
                    .put("file", schema.wanted().file());
        }
        return json;
    }

    private static void describe(Item item, ObjectNode json) {
        json.put("type", item.kind().name().toLowerCase(Locale.ROOT)).put("path", item.path());
        if (PlanSecrets.changesSecret(item)) {
            json.put("secret_changes", true);
        }
        item.from().ifPresent(value -> json.set("from", JsonValues.masked(value)));
        item.to().ifPresent(value -> json.put("file", value.file().name()).set("to", JsonValues.masked(value.value())));
    }
}
