package dev.parley.http.cli.config.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.config.files.JsonValues;
import dev.parley.http.cli.config.files.PlanEffect;
import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.http.cli.config.files.PlanSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A release that a command has computed. Does no I/O.
 *
 * @param revision at which the configuration was read
 * @param prefixes the release is refused if one of these has changed since that revision
 * @param writes the new value of each entry; a missing node deletes the entry
 * @param differences what the plan shows, which may be finer than the writes
 */
public record ReleasePlan(
        long revision, List<String> prefixes, Map<String, JsonNode> writes, List<Difference> differences) {
    public static final JsonNode ABSENT = MissingNode.getInstance();

    /** @param inheritedFrom the layer that supplies the old value; empty if the path itself has it */
    public record Difference(String path, JsonNode from, JsonNode to, String inheritedFrom) {
        public Difference(String path, JsonNode from, JsonNode to) {
            this(path, from, to, "");
        }

        private String type() {
            if (from.isMissingNode()) {
                return "add";
            }
            return to.isMissingNode() ? "delete" : "change";
        }

        private String line() {
            String name = PlanReport.shown(path) + "  ";
            String origin = inheritedFrom.isEmpty() ? "" : " (from " + inheritedFrom + ")";
            return switch (type()) {
                case "add" -> "+ " + name + JsonValues.shown(redacted(to));
                case "delete" -> "- " + name + JsonValues.shown(redacted(from));
                default ->
                    "~ " + name + JsonValues.shown(redacted(from)) + origin + " -> " + JsonValues.shown(redacted(to));
            };
        }

        private JsonNode redacted(JsonNode value) {
            return PlanSecrets.redact(path, value, List.of(from, to));
        }

        private void describe(ObjectNode json) {
            json.put("type", type()).put("path", path);
            if (!from.isMissingNode()) {
                json.set("from", JsonValues.masked(redacted(from)));
            }
            if (!inheritedFrom.isEmpty()) {
                json.put("inherited_from", inheritedFrom);
            }
            if (!to.isMissingNode()) {
                json.set("to", JsonValues.masked(redacted(to)));
            }
        }
    }

    /** A plan in which each difference is a whole entry. */
    public static ReleasePlan ofEntries(long revision, List<String> prefixes, List<Difference> differences) {
        Map<String, JsonNode> writes = new TreeMap<>();
        differences.forEach(difference -> writes.put(difference.path(), difference.to()));
        return new ReleasePlan(revision, prefixes, writes, differences);
    }

    public boolean isEmpty() {
        return writes.isEmpty();
    }

    ObjectNode body() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ArrayNode changes = body.putArray("changes");
        writes.forEach((path, value) -> {
            ObjectNode change = changes.addObject().put("path", path);
            if (value.isMissingNode()) {
                change.put("delete", true);
            } else {
                change.set("value", value);
            }
        });
        prefixes.forEach(body.putObject("unchanged").put("since", revision).putArray("prefixes")::add);
        return body;
    }

    String text(PlanEffect effect, List<String> steps) {
        List<String> lines = new ArrayList<>();
        differences.forEach(difference -> lines.add(difference.line()));
        lines.addAll(effect.lines());
        steps.forEach(step -> lines.add("* " + step));
        lines.add(PlanReport.summary(count("add"), count("change"), count("delete"), revision));
        return String.join("\n", lines);
    }

    ObjectNode json(PlanEffect effect, List<String> steps) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("revision", revision);
        List.of("add", "change", "delete").forEach(type -> json.put(type, count(type)));
        ArrayNode entries = json.putArray("entries");
        differences.forEach(difference -> difference.describe(entries.addObject()));
        steps.forEach(json.putArray("steps")::add);
        effect.addTo(json);
        return json;
    }

    private long count(String type) {
        return differences.stream()
                .filter(difference -> difference.type().equals(type))
                .count();
    }
}
