package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.data.Texts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Two versions of one value in a node's plan, with their secrets and passwords hidden.
 *
 * @param item has the versions in the fields {@code before} and {@code after}, unless one is absent or too large to be shown
 */
public record ValuePair(String name, JsonNode item, String before, String after) {
    private static final int BRIEF_CHARS_MAX = 60;

    /** @param origin follows the old value */
    public List<String> lines(String origin) {
        if (item.has(before) && item.has(after)) {
            return new ChangedValue(redacted(before), redacted(after)).lines(PlanReport.shown(name), origin, "");
        }
        return List.of(line(origin));
    }

    private String line(String origin) {
        String subject = PlanReport.shown(name) + "  ";
        if (!exists(before)) {
            return "+ " + subject + shown(after);
        }
        return exists(after)
                ? "~ " + subject + shown(before) + origin + " -> " + shown(after)
                : "- " + subject + shown(before);
    }

    /** Both versions as part of a line. A list in which one element changes is narrowed to that element. */
    public String brief() {
        if (item.has(before) && item.has(after)) {
            return brief(name, redacted(before), redacted(after));
        }
        return brief(name, exists(before) ? shown(before) : "(not set)", exists(after) ? shown(after) : "(not set)");
    }

    private static String brief(String name, JsonNode from, JsonNode to) {
        Map<String, JsonNode> fromParts = parts(name, from);
        Map<String, JsonNode> toParts = parts(name, to);
        List<String> changed = fromParts.entrySet().stream()
                .filter(part -> !JsonEquality.sameIgnoringScale(
                        part.getValue(), toParts.getOrDefault(part.getKey(), MissingNode.getInstance())))
                .map(Map.Entry::getKey)
                .toList();
        if (changed.size() == 1 && fromParts.keySet().equals(toParts.keySet())) {
            String part = changed.getFirst();
            return brief(part, fromParts.getOrDefault(part, from), toParts.getOrDefault(part, to));
        }
        return brief(name, JsonValues.shown(from), JsonValues.shown(to));
    }

    private static String brief(String name, String from, String to) {
        return PlanReport.shown(name) + " " + Texts.shortened(from, BRIEF_CHARS_MAX) + " -> "
                + Texts.shortened(to, BRIEF_CHARS_MAX);
    }

    /** The elements or members of a value by their names. */
    private static Map<String, JsonNode> parts(String name, JsonNode value) {
        Map<String, JsonNode> parts = new HashMap<>();
        value.forEachEntry((key, member) -> parts.put(PropertyNames.join(name, key), member));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            parts.put(name + "[" + i + "]", value.get(i));
        }
        return parts;
    }

    /** For a value that stays as it is, although it differs from the other version. */
    public String comparison() {
        return (exists(before) ? shown(before) : "not set") + (exists(after) ? ", not " + shown(after) : "");
    }

    /** A copy of the item that may be printed. */
    public ObjectNode masked() {
        ObjectNode copy = (ObjectNode) item.deepCopy();
        Stream.of(before, after)
                .filter(item::has)
                .forEach(field -> copy.set(field, JsonValues.masked(redacted(field))));
        return copy;
    }

    private boolean exists(String field) {
        return item.has(field) || item.has(field + "_omitted");
    }

    private String shown(String field) {
        return item.has(field) ? JsonValues.shown(redacted(field)) : "(too large to show)";
    }

    private JsonNode redacted(String field) {
        return PlanSecrets.redact(name, item.path(field), List.of(item.path(before), item.path(after)));
    }
}
