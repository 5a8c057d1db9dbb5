package dev.parley.http.api.rollout;

import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the plan of a roll-out from the body of a request. */
public final class RolloutBody {
    /** One client that cannot run a value is reason enough to look at it. */
    private static final Threshold REJECTED_DEFAULT = new Threshold(1, false);

    private static final Threshold PROTECTED_SILENT = new Threshold(ProtectionPolicy.THRESHOLD_PERCENT_MAX, true);

    private static final int QUERY_CHARS_MAX = 2_000;

    private RolloutBody() {}

    /**
     * @param defaults the stages of a protection, for a body that has none
     * @throws Problem if there are no stages at all
     */
    public static RolloutPlan plan(JsonObject body, Supplier<Optional<List<Stage>>> defaults) {
        List<Stage> own = stages(body);
        List<Stage> stages = !own.isEmpty()
                ? own
                : defaults.get()
                        .orElseThrow(() -> Problem.field(
                                "/stages",
                                "A roll-out needs at least one stage, such as {\"percent\": 5, \"for\": \"10m\"}."));
        Optional<JsonObject> stop = body.has("stop_when") ? Optional.of(body.object("stop_when")) : Optional.empty();
        stop.ifPresent(object -> object.only(List.of("rejected", "silent")));
        return new RolloutPlan(
                stages,
                stop.flatMap(object -> threshold(object, "rejected")).orElse(REJECTED_DEFAULT),
                stop.flatMap(object -> threshold(object, "silent"))
                        .orElse(own.isEmpty() ? PROTECTED_SILENT : Threshold.NONE),
                body.text("healthy").map(RolloutBody::healthQuery));
    }

    /** The plan of a protection's default stages, with the thresholds that a protection requires. */
    public static RolloutPlan planOf(List<Stage> defaults) {
        return new RolloutPlan(defaults, REJECTED_DEFAULT, PROTECTED_SILENT);
    }

    public static List<Stage> stages(JsonObject body) {
        return body.has("stages")
                ? body.objects("stages", Limits.STAGES_MAX).stream()
                        .map(RolloutBody::stage)
                        .toList()
                : List.of();
    }

    /** The default stages of the protections that cover the changes. */
    public static Optional<List<Stage>> defaultStages(
            ApiRequest request, Duration timeout, List<ConfigCommand.ConfigChange> changes, Optional<Census> census) {
        List<Key> paths = changes.stream().map(ConfigCommand.ConfigChange::path).toList();
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            return ProtectionCheck.ofPaths(read.view(), read.revision(), paths)
                    .with(census)
                    .defaultStages();
        }
    }

    private static String healthQuery(String query) {
        if (query.isBlank() || query.length() > QUERY_CHARS_MAX) {
            throw Problem.field(
                    "/healthy",
                    "The field \"healthy\" must be a Prometheus query of 1 to " + QUERY_CHARS_MAX + " characters.");
        }
        return query;
    }

    private static Stage stage(JsonObject object) {
        object.only(List.of("percent", "instances", "labels", "for"));
        if (!object.has("percent") && !object.has("instances") && !object.has("labels")) {
            throw Problem.field(object.pointer(), "A stage must have percent, instances or labels.");
        }
        if (object.has("percent") && object.has("instances")) {
            throw Problem.field(object.pointer(), "A stage can have percent or instances, but not both.");
        }
        int percent = object.number("percent", 1, Audience.EVERYBODY)
                .orElse((long) Audience.EVERYBODY)
                .intValue();
        List<String> labels = object.text("labels")
                .map(text -> ConfigClients.labels(object.pointer("labels"), text))
                .orElse(List.of());
        Duration length =
                object.duration("for", Limits.STAGE_MIN, Limits.STAGE_MAX).orElseThrow(() -> object.missing("for"));
        Audience audience = object.number("instances", 1, Limits.STAGE_INSTANCES_MAX)
                .map(instances -> Audience.ofInstances(instances.intValue(), labels))
                .orElseGet(() -> new Audience(percent, labels));
        return new Stage(audience, length);
    }

    /** A number of clients, or a percentage of those that read the new value. */
    private static Optional<Threshold> threshold(JsonObject object, String field) {
        if (!object.isText(field)) {
            return object.number(field, 0, Limits.ROLLOUT_CLIENTS_MAX)
                    .map(number -> new Threshold(number.intValue(), false));
        }
        String text = object.requiredText(field).strip();
        boolean ofHundred = text.endsWith("%");
        return Optional.of(
                Numbers.parse(ofHundred ? text.substring(0, text.length() - 1).strip() : text)
                        .filter(number -> number <= (ofHundred ? 100 : Limits.ROLLOUT_CLIENTS_MAX))
                        .map(number -> new Threshold(number.intValue(), ofHundred))
                        .orElseThrow(() -> Problem.field(
                                object.pointer(field),
                                field + " must be a number of clients or a percentage such as \"20%\".")));
    }
}
