package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.layer.ConfigVariables;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.http.cli.shared.client.NodeWarnings;
import dev.parley.http.cli.shared.client.Targets;
import dev.parley.store.data.ControlCharacters;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a plan means for applications, as a node has computed it.
 *
 * @param json missing if nothing changes
 * @param targets empty unless the change is to be rolled out
 * @param plan the node's whole response
 */
public record PlanEffect(JsonNode json, List<Obstacle> obstacles, Targets targets, JsonNode plan) {
    public static final PlanEffect UNKNOWN =
            new PlanEffect(MissingNode.getInstance(), List.of(), Targets.NONE, MissingNode.getInstance());

    private static final Set<String> LOSSES = Set.of("empties-layer", "deletes-secret");
    private static final int NAMES_SHOWN_MAX = 5;
    private static final int VALUES_SHOWN_MAX = 50;

    /** @param plan a node's plan or dry run */
    public static PlanEffect of(JsonNode plan) {
        return new PlanEffect(plan.path("effect"), Obstacle.allOf(plan), Targets.of(plan), plan);
    }

    /** Whether the change empties a layer, deletes a secret or locks users out, which a user at a terminal must confirm. */
    public boolean isDestructive() {
        return losses().isPresent() || !messagesOf(Set.of("loses-access")).isEmpty();
    }

    /** Names the layers that the change empties and the secrets that it deletes. Even a script must confirm those that it has not named. */
    public Optional<String> losses() {
        return Optional.of(String.join(", and ", messagesOf(LOSSES))).filter(text -> !text.isEmpty());
    }

    private List<String> messagesOf(Set<String> types) {
        return plan.path("warnings")
                .valueStream()
                .filter(warning -> types.contains(warning.path("type").asString("")))
                .map(warning -> ControlCharacters.escape(warning.path("message").asString("")))
                .toList();
    }

    public boolean needsRollout() {
        return obstacles.stream().anyMatch(Obstacle::isMissingRollout);
    }

    /** The same effect for a change that reaches all instances at once, and therefore has no canaries. */
    public PlanEffect withoutTargets() {
        return new PlanEffect(json, obstacles, Targets.NONE, plan);
    }

    public void addTo(ObjectNode report) {
        if (json.isObject()) {
            ObjectNode effect = (ObjectNode) json.deepCopy();
            effect.path("affected").forEach(affected -> {
                if (affected.path("values") instanceof ArrayNode values) {
                    IntStream.range(0, values.size())
                            .forEach(i -> values.set(i, valuePair(values.get(i)).masked()));
                }
            });
            report.set("effect", effect);
        }
        obstacles.forEach(obstacle -> obstacle.addTo(report));
        if (targets.json().isObject()) {
            report.set("targets", targets.json());
        }
    }

    /** One line for all profiles of an application that change in the same way. If the plan has values, they follow their readers. */
    public List<String> lines() {
        record Change(String application, String summary, List<String> values) {}
        Map<Change, List<String>> profiles = new LinkedHashMap<>();
        for (JsonNode affected : json.path("affected")) {
            String application = affected.path("application").asString("");
            profiles.computeIfAbsent(
                            affected.path("values").isEmpty()
                                    ? new Change(application, summary(affected), List.of())
                                    : new Change(application, "", valueLines(affected)),
                            absent -> new ArrayList<>())
                    .add(affected.path("profile").asString(""));
        }
        List<String> lines = new ArrayList<>();
        Map<List<String>, List<String>> readersByValues = new LinkedHashMap<>();
        profiles.forEach((change, names) -> {
            String readers = change.application() + " (" + String.join(", ", names) + ")";
            if (!change.values().isEmpty()) {
                readersByValues
                        .computeIfAbsent(change.values(), absent -> new ArrayList<>())
                        .add(readers);
            } else {
                lines.add("  " + readers + "  " + change.summary());
            }
        });
        readersByValues.forEach((values, readers) -> {
            lines.add("  " + String.join(", ", readers));
            values.forEach(value -> lines.add("    " + value));
        });
        count("unaffected").ifPresent(count -> lines.add("  no value changes in " + count));
        count("omitted")
                .ifPresent(
                        count -> lines.add("  not examined, for lack of permission or because of a limit:  " + count));
        if (!lines.isEmpty()) {
            lines.addFirst("effect on applications");
        }
        targets.untriedSummary().ifPresent(lines::add);
        return lines;
    }

    private Optional<String> count(String field) {
        int count = json.path(field).asInt(0);
        return count == 0 ? Optional.empty() : Optional.of(count + (count == 1 ? " profile" : " profiles"));
    }

    private static ValuePair valuePair(JsonNode value) {
        return new ValuePair(value.path("name").asString(""), value, "from", "to");
    }

    private static List<String> valueLines(JsonNode affected) {
        List<String> lines = affected.path("values")
                .valueStream()
                .limit(VALUES_SHOWN_MAX)
                .flatMap(value -> valuePair(value).lines("").stream())
                .collect(Collectors.toCollection(ArrayList::new));
        int more = affected.path("differences").asInt(0)
                - Math.min(affected.path("values").size(), VALUES_SHOWN_MAX);
        if (more > 0) {
            lines.add("and " + more + " more");
        }
        if (!affected.path("problems").isEmpty()) {
            lines.add("cannot be delivered");
        }
        return lines;
    }

    private static String summary(JsonNode affected) {
        List<String> parts = Stream.of(
                        names("+ ", affected.path("added")),
                        names("~ ", affected.path("changed")),
                        names("- ", affected.path("removed")))
                .flatMap(names -> names)
                .limit(NAMES_SHOWN_MAX)
                .collect(Collectors.toCollection(ArrayList::new));
        int more = affected.path("differences").asInt(0) - parts.size();
        if (more > 0) {
            parts.add("and " + more + " more");
        }
        if (!affected.path("problems").isEmpty()) {
            parts.add("cannot be delivered");
        }
        return parts.isEmpty() ? "see the warnings" : String.join(", ", parts);
    }

    private static Stream<String> names(String mark, JsonNode names) {
        return names.valueStream().map(name -> mark + PlanReport.shown(name.asString("")));
    }

    /** Each warning once, even if it concerns many profiles. */
    public List<String> warnings() {
        Set<String> problems = new HashSet<>();
        Set<String> warnings = new LinkedHashSet<>(NodeWarnings.inBody(plan));
        if (json.path("instances_unknown").asBoolean(false)) {
            warnings.add(
                    "a node did not list its instances, so the effect may lack combinations of environments that they read");
        }
        for (JsonNode affected : json.path("affected")) {
            for (JsonNode problem : affected.path("problems")) {
                if (problems.add(problem.asString(""))) {
                    warnings.add(undeliverable(
                            affected.path("application").asString(""),
                            affected.path("profile").asString(""),
                            problem.asString("")));
                }
            }
            affected.path("warnings").forEach(warning -> warnings.add(warning.asString("")));
        }
        return warnings.stream().map(ControlCharacters::escape).toList();
    }

    static String undeliverable(String application, String profile, String problem) {
        return application + ", environment " + profile + ", cannot be delivered as variables: " + problem;
    }

    /** Names the new variables of env files that a program does not always get under the same name. */
    static List<String> renamedVariables(FilePlan plan) {
        return plan.layers().stream()
                .filter(layer -> LayerNames.isLayer(layer.files().prefix()))
                .flatMap(layer -> layer.items().stream())
                .filter(item -> item.kind() == LayerDiff.Kind.ADD)
                .flatMap(item -> item.to().stream())
                .filter(value -> value.file().syntax() == FileValue.Syntax.ENV
                        && !value.path().contains("/")
                        && !ConfigVariables.isKeptInFile(value.path()))
                .map(value -> value.file().name() + ": " + PlanReport.shown(value.path()) + " is delivered as "
                        + LineForms.variableName(value.path())
                        + (ConfigVariables.isVariableName(value.path())
                                ? " in env files, and under both names in the environment of parley run"
                                : ", because a shell does not accept its name"))
                .toList();
    }
}
