package dev.parley.http.api.config;

import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Problem;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the plan of a roll-out from the body of a request. */
final class RolloutBody {
    /** One client that cannot run a value is reason enough to look at it. */
    private static final Threshold REJECTED_DEFAULT = new Threshold(1, false);

    private static final int QUERY_CHARS_MAX = 2_000;

    private RolloutBody() {}

    static RolloutPlan plan(JsonObject body) {
        List<JsonObject> stages = body.objects("stages", Limits.STAGES_MAX);
        if (stages.isEmpty()) {
            throw Problem.field(
                    "/stages", "A roll-out needs at least one stage, such as {\"percent\": 5, \"for\": \"10m\"}.");
        }
        boolean stops = body.has("stop_when");
        Optional<JsonObject> stop = stops ? Optional.of(body.object("stop_when")) : Optional.empty();
        stop.ifPresent(object -> object.only(List.of("rejected", "silent")));
        return new RolloutPlan(
                stages.stream().map(RolloutBody::stage).toList(),
                stop.flatMap(object -> threshold(object, "rejected")).orElse(REJECTED_DEFAULT),
                stop.flatMap(object -> threshold(object, "silent")).orElse(Threshold.NONE),
                body.text("healthy").map(RolloutBody::healthQuery));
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
        object.only(List.of("percent", "labels", "for"));
        if (!object.has("percent") && !object.has("labels")) {
            throw Problem.field(object.pointer(), "A stage must have percent, labels or both.");
        }
        int percent = object.number("percent", 1, Audience.EVERYBODY)
                .orElse((long) Audience.EVERYBODY)
                .intValue();
        List<String> labels = object.text("labels")
                .map(text -> ConfigClients.labels(object.pointer("labels"), text))
                .orElse(List.of());
        Duration length =
                object.duration("for", Limits.STAGE_MIN, Limits.STAGE_MAX).orElseThrow(() -> object.missing("for"));
        return new Stage(new Audience(percent, labels), length);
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
