package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two versions of one value in a node's plan, with their secrets and passwords hidden.
 *
 * @param item has the versions in the fields {@code before} and {@code after}, unless one is absent or too large to be shown
 */
public record ValuePair(String name, JsonNode item, String before, String after) {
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

    /** For a value that stays as it is, although it differs from the other version. */
    public String comparison() {
        return (exists(before) ? shown(before) : "not set") + (exists(after) ? ", not " + shown(after) : "");
    }

    /** A copy of the item that may be printed. */
    public ObjectNode masked() {
        ObjectNode copy = item.deepCopy();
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
