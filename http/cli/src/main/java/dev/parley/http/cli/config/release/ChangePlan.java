package dev.parley.http.cli.config.release;

import dev.parley.http.cli.config.files.PlanEffect;
import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.http.cli.config.files.ValuePair;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.store.data.ValuePaths;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** What a change will do, as a node has planned it. The command line only shows a plan, and sends its release back. */
public record ChangePlan(JsonNode json, PlanEffect effect) {
    private static final String URL = "/v1/config-plans";

    /** @throws CommandFailure if the node refuses the change */
    public static ChangePlan request(AskingCommand command, ObjectNode intent) {
        return request(url -> command.post(url, intent));
    }

    /** @param send posts the intent to the URL that it is given */
    public static ChangePlan request(Function<String, NodeAnswer> send) {
        JsonNode json = send.apply(URL + "?values=true").json();
        return new ChangePlan(json, PlanEffect.of(json));
    }

    /** Missing if the change needed no plan. */
    public static JsonNode jsonOf(Optional<ChangePlan> plan) {
        return plan.map(ChangePlan::json).orElseGet(MissingNode::getInstance);
    }

    ChangePlan withoutTargets() {
        return new ChangePlan(json, effect.withoutTargets());
    }

    /** Whether no entry changes. */
    public boolean isEmpty() {
        return !json.has("release");
    }

    long revision() {
        return json.path("revision").asLong(0);
    }

    /** The body of the release, roll-out or review that carries out the plan. */
    public ObjectNode release() {
        return json.path("release") instanceof ObjectNode release
                ? release.deepCopy()
                : Endpoint.JSON.createObjectNode();
    }

    String defaultComment() {
        return json.path("comment").asString("");
    }

    public boolean isDestructive() {
        return effect.isDestructive();
    }

    public List<String> warnings() {
        return effect.warnings();
    }

    /** The message of the node's first warning of a type. */
    Optional<String> warning(String type) {
        return json.path("warnings")
                .valueStream()
                .filter(warning -> warning.path("type").asString("").equals(type))
                .map(warning -> warning.path("message").asString(""))
                .findFirst();
    }

    /** What each affected application gets before and after the change. */
    public List<String> effectLines() {
        return effect.lines();
    }

    /** The effect in a line or two. */
    public List<String> briefEffect() {
        return BriefEffect.lines(effect.json());
    }

    List<RolloutInRange> rollouts() {
        return RolloutInRange.allOf(json);
    }

    /** The paths that the change deletes, as far as they are stored. */
    public List<String> deletedPaths() {
        List<String> paths = entries()
                .filter(entry -> entry.path("type").asString("").equals("delete"))
                .map(entry -> entry.path("path").asString(""))
                .toList();
        return ValuePaths.of(paths).values().stream().map(PlanReport::shown).toList();
    }

    private Stream<JsonNode> entries() {
        return json.path("entries").valueStream();
    }

    /** @param steps what the command does in addition to the release */
    public List<String> describe(List<String> steps) {
        List<String> lines = new ArrayList<>();
        entries().map(ChangePlan::lines).forEach(lines::addAll);
        lines.addAll(effect.lines());
        lines.addAll(remainingLines());
        rollouts().forEach(rollout -> lines.add("* " + rollout.step()));
        steps.forEach(step -> lines.add("* " + step));
        lines.add(PlanReport.summary(count("add"), count("change"), count("delete"), revision()));
        return lines;
    }

    private static List<String> lines(JsonNode entry) {
        var values = new ValuePair(ValuePaths.label(entry.path("path").asString("")), entry, "from", "to");
        return values.lines(
                entry.has("inherited_from")
                        ? " (from " + entry.path("inherited_from").asString("") + ")"
                        : "");
    }

    private List<String> remainingLines() {
        List<String> lines = new ArrayList<>();
        for (JsonNode item : json.path("remaining")) {
            var values = new ValuePair(item.path("name").asString(""), item, "target", "source");
            String reason =
                    switch (item.path("reason").asString("")) {
                        case "secret" -> "a secret is copied only if you name it";
                        case "inherited" -> "the source inherits its value, which is copied only if you name it";
                        case "only-in-target" -> "only in the target";
                        default -> "not selected";
                    };
            lines.add("  ? " + PlanReport.shown(values.name()) + "  " + values.comparison() + "  " + reason);
        }
        if (json.has("remaining_omitted")) {
            lines.add("  and " + json.path("remaining_omitted") + " more");
        }
        if (!lines.isEmpty()) {
            lines.addFirst("stays different");
        }
        return lines;
    }

    /** The form for programs. It has no release, because a plan ends up in logs and must not contain passwords. */
    ObjectNode json(List<String> steps) {
        ObjectNode shown = Endpoint.JSON.createObjectNode().put("revision", revision());
        List.of("add", "change", "delete").forEach(type -> shown.put(type, count(type)));
        ArrayNode entries = shown.putArray("entries");
        entries()
                .forEach(entry ->
                        entries.add(new ValuePair(entry.path("path").asString(""), entry, "from", "to").masked()));
        json.path("remaining").forEach(item -> shown.withArrayProperty("remaining")
                .add(new ValuePair(item.path("name").asString(""), item, "target", "source").masked()));
        if (!json.path("rollouts").isEmpty()) {
            shown.set("rollouts", json.path("rollouts"));
        }
        steps.forEach(shown.putArray("steps")::add);
        effect.addTo(shown);
        return shown;
    }

    private long count(String type) {
        return entries()
                .filter(entry -> entry.path("type").asString("").equals(type))
                .count();
    }
}
