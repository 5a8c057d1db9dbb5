package dev.parley.http.api.rollout;

import dev.parley.coordination.config.change.Staging;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Problem;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the plan of a roll-out from the body of a request. */
public final class RolloutBody {

    private static final int QUERY_CHARS_MAX = 2_000;

    private RolloutBody() {}

    public static Staging staging(JsonObject body) {
        List<Stage> stages = stages(body);
        Optional<JsonObject> stop = body.has("stop_when") ? Optional.of(body.object("stop_when")) : Optional.empty();
        stop.ifPresent(object -> object.only(List.of("rejected", "silent")));
        return new Staging(
                stages,
                stop.flatMap(object -> threshold(object, "rejected")),
                stop.flatMap(object -> threshold(object, "silent")),
                body.text("healthy").map(RolloutBody::healthQuery),
                body.texts("untried", Limits.LABELS_MAX));
    }

    public static List<Stage> stages(JsonObject body) {
        return body.has("stages")
                ? body.objects("stages", Limits.STAGES_MAX).stream()
                        .map(RolloutBody::stage)
                        .toList()
                : List.of();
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
