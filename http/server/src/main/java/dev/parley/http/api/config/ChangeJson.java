package dev.parley.http.api.config;

import dev.parley.coordination.config.change.ChangeEffect;
import dev.parley.coordination.config.change.ChangeObstacles;
import dev.parley.coordination.config.change.DryRun;
import dev.parley.coordination.config.change.ResultWarnings;
import dev.parley.coordination.config.change.ShownValue;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.instance.TargetJson;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Texts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes the members that the responses of writes, dry runs and plans share, into an object that has begun. */
public final class ChangeJson {
    static final String SUGGESTED_STAGES = "suggested_stages";

    private static final String WARNINGS_HEADER = "Parley-Warnings";

    /** Proxies refuse responses with more than a few kilobytes of headers. */
    private static final int HEADER_CHARS_MAX = 2_500;

    private static final int MESSAGE_CHARS_IN_HEADER_MAX = 300;

    private ChangeJson() {}

    /** The whole response to a dry run. */
    public static Answer preview(DryRun.Preview preview) {
        JsonWriter json = new JsonWriter(512).object();
        paths(json, preview.assessment().changes());
        assessment(json, preview.assessment());
        checked(json, preview.checked());
        warnings(json, preview.checked().warnings());
        return Answer.json(200, json.end()).revision(preview.revision());
    }

    public static void paths(JsonWriter json, List<ConfigCommand.ConfigChange> changes) {
        json.name("paths").array();
        changes.forEach(change -> json.utf8(change.path().bytes().unsafeArray()));
        json.endArray();
    }

    public static void assessment(JsonWriter json, DryRun.Assessment assessment) {
        assessment.targets().ifPresent(targets -> TargetJson.write(json, targets));
        assessment.effect().ifPresent(effect -> effect(json, effect));
        assessment.obstacles().ifPresent(obstacles -> obstacles(json, obstacles));
    }

    public static void effect(JsonWriter json, ChangeEffect effect) {
        json.name("effect").object().name("affected").array();
        effect.affected().forEach(affected -> affected(json, affected));
        json.endArray().name("unaffected").number(effect.unaffected());
        json.name("omitted").number(effect.omitted());
        if (effect.areInstancesUnknown()) {
            json.name("instances_unknown").bool(true);
        }
        json.end();
    }

    private static void affected(JsonWriter json, ChangeEffect.Affected affected) {
        json.object().name("application").text(affected.target().application());
        json.name("profile").text(String.join(",", affected.target().profiles()));
        json.name("differences").number(affected.differences());
        ConfigJson.texts(json, "added", affected.added());
        ConfigJson.texts(json, "changed", affected.changed());
        ConfigJson.texts(json, "removed", affected.removed());
        ConfigJson.texts(json, "problems", affected.problems());
        ConfigJson.texts(json, "warnings", affected.warnings());
        affected.values().ifPresent(values -> {
            json.name("values").array();
            for (ChangeEffect.Value value : values) {
                json.object().name("name").text(value.name());
                value(json, "from", value.before());
                value(json, "to", value.after());
                json.end();
            }
            json.endArray();
        });
        json.end();
    }

    public static void value(JsonWriter json, String name, ShownValue value) {
        switch (value) {
            case ShownValue.Present(Bytes shown) -> json.name(name).value(shown);
            case ShownValue.Omitted() -> json.name(name + "_omitted").bool(true);
            case ShownValue.Absent() -> {}
        }
    }

    public static void obstacles(JsonWriter json, ChangeObstacles obstacles) {
        json.name("obstacles").array();
        obstacles.forbidden().ifPresent(path -> {
            json.object().name("type").text("permission-denied");
            json.name("path").text(path.toString()).end();
        });
        if (obstacles.areOverridden()) {
            json.endArray().name("overridden").array();
        }
        obstacles.restrictions().forEach(restriction -> restriction(json, restriction, path -> true));
        json.endArray();
        obstacles.suggestedStages().ifPresent(stages -> ConfigJson.stages(json, SUGGESTED_STAGES, stages, List.of()));
    }

    static void restrictions(
            JsonWriter json, String name, List<Outcome.Restricted> restrictions, Predicate<Key> isReadable) {
        json.name(name).array();
        restrictions.forEach(restriction -> restriction(json, restriction, isReadable));
        json.endArray();
    }

    private static void restriction(JsonWriter json, Outcome.Restricted restriction, Predicate<Key> isReadable) {
        Key path =
                switch (restriction) {
                    case Outcome.Frozen frozen -> frozen.path();
                    case Outcome.NeedsReview review -> review.path();
                    case Outcome.NeedsRollout rollout -> rollout.path();
                };
        json.object().name("type").text(typeOf(restriction).typeName());
        if (isReadable.test(path)) {
            json.name("path").text(path.toString());
        }
        json.end();
    }

    static ProblemType typeOf(Outcome.Restricted restriction) {
        return switch (restriction) {
            case Outcome.Frozen _ -> ProblemType.FROZEN;
            case Outcome.NeedsReview _ -> ProblemType.NEEDS_REVIEW;
            case Outcome.NeedsRollout _ -> ProblemType.NEEDS_ROLLOUT;
        };
    }

    public static void checked(JsonWriter json, ResultWarnings.Checked checked) {
        json.name("checked").object().name("complete").bool(checked.gap().isEmpty());
        checked.gap().ifPresent(why -> json.name("reason").text(why.text()));
        ConfigJson.texts(json, "prefixes", checked.prefixes());
        json.end();
    }

    public static void warnings(JsonWriter json, List<PlanWarning> warnings) {
        json.name("warnings").array();
        warnings.forEach(warning -> write(json, warning));
        json.endArray();
    }

    /** The response to a write has this member only if there is something to warn of. */
    public static void warningsIfAny(JsonWriter json, List<PlanWarning> warnings) {
        if (!warnings.isEmpty()) {
            warnings(json, warnings);
        }
    }

    /** For a response without a body. The header has the JSON of the member {@code warnings}, in ASCII. */
    static Answer withWarningsHeader(Answer answer, List<PlanWarning> warnings) {
        StringJoiner items = new StringJoiner(",", "[", "]").setEmptyValue("");
        for (PlanWarning warning : warnings) {
            var json = new JsonWriter(256);
            write(
                    json,
                    new PlanWarning(warning.type(), Texts.shortened(warning.message(), MESSAGE_CHARS_IN_HEADER_MAX)));
            String item = new String(json.toBytes(), StandardCharsets.UTF_8)
                    .chars()
                    .mapToObj(unit -> unit > '~' ? "\\u%04x".formatted(unit) : Character.toString(unit))
                    .collect(Collectors.joining());
            if (items.length() + item.length() <= HEADER_CHARS_MAX) {
                items.add(item);
            }
        }
        return items.length() == 0 ? answer : answer.header(WARNINGS_HEADER, items.toString());
    }

    private static void write(JsonWriter json, PlanWarning warning) {
        json.object().name("type").text(warning.type().text());
        json.name("message").text(warning.message()).end();
    }
}
