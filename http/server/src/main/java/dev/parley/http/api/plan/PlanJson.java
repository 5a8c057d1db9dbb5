package dev.parley.http.api.plan;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.ShownValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.coordination.config.intent.ApplyFiles;
import dev.parley.coordination.config.intent.IntentPlan;
import dev.parley.coordination.config.intent.Planner;
import dev.parley.coordination.config.intent.ReviewPlan;
import dev.parley.coordination.config.intent.RolloutList;
import dev.parley.coordination.config.intent.ValueBudget;
import dev.parley.coordination.config.layer.Reordering;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.config.ChangeJson;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the members of a plan into an object that has begun. */
final class PlanJson {
    private static final int REMAINING_MAX = 1_000;
    private static final int ROLLOUT_PATHS_MAX = 20;

    private final JsonWriter json;
    private final Caller caller;

    PlanJson(JsonWriter json, Caller caller) {
        this.json = json;
        this.caller = caller;
    }

    /** Returns the revision of the plan, as the other two {@code write} methods do. */
    long write(IntentPlan plan) {
        json.name("revision").number(plan.revision());
        plan.release().ifPresent(planned -> {
            planned.assessment().ifPresent(assessment -> ChangeJson.assessment(json, assessment));
            planned.defaultStages().ifPresent(stages -> ConfigJson.stages(json, "stages", stages, List.of()));
            ChangeJson.checked(json, planned.checked());
            writeRelease(planned);
        });
        if (!plan.comment().isEmpty()) {
            json.name("comment").text(plan.comment());
        }
        plan.promotion().ifPresentOrElse(this::writePromotion, () -> writeEntries(plan.entries()));
        writeRollouts(plan.rollouts());
        ChangeJson.warnings(json, plan.warnings());
        return plan.revision();
    }

    long write(ReviewPlan plan) {
        json.name("revision").number(plan.revision());
        ChangeJson.effect(json, plan.effect());
        ChangeJson.obstacles(json, plan.obstacles());
        writeEntries(plan.entries());
        writeRollouts(plan.rollouts());
        ChangeJson.checked(json, plan.checked());
        ChangeJson.warnings(json, plan.warnings());
        return plan.revision();
    }

    /** Writes the member {@code layers}, and leaves the lists that every plan has empty. */
    long write(ApplyFiles files, Planner.Comparison comparison) {
        json.name("revision").number(comparison.revision()).name("layers").array();
        for (int i = 0; i < files.layers().size(); i++) {
            writeLayer(files.layers().get(i).prefix(), comparison.layers().get(i));
        }
        json.endArray().name("keeps_order").bool(comparison.keepsOrders());
        List.of("entries", "rollouts", "warnings")
                .forEach(list -> json.name(list).array().endArray());
        return comparison.revision();
    }

    private void writeLayer(String prefix, LayerDiff diff) {
        json.object().name("prefix").text(prefix).name("values").array();
        for (LayerDiff.Item item : diff.items()) {
            json.object().name("type").text(item.kind().name().toLowerCase(Locale.ROOT));
            json.name("path").text(item.path());
            item.from().ifPresent(value -> json.name("from").json(value.toString()));
            item.to().ifPresent(to -> json.name("file")
                    .text(to.file().name())
                    .name("to")
                    .json(to.value().toString()));
            json.end();
        }
        ObjectNode stores = JsonNodeFactory.instance.objectNode();
        stores.setAll(Maps.filterValues(diff.writes(), value -> !value.isMissingNode()));
        json.endArray().name("stores").json(stores.toString());
        ConfigJson.texts(
                json,
                "deletes",
                List.copyOf(Maps.filterValues(diff.writes(), JsonNode::isMissingNode)
                        .keySet()));
        json.name("reordered").array();
        for (Reordering map : diff.reorderings()) {
            json.object().name("name").text(map.name());
            ConfigJson.texts(json, "from", map.from());
            ConfigJson.texts(json, "to", map.to());
            json.end();
        }
        json.endArray();
        ConfigJson.texts(json, "unordered", diff.unordered());
        json.end();
    }

    /** The body with which a client carries out the plan. */
    private void writeRelease(IntentPlan.Planned planned) {
        ReleaseTerms terms = planned.terms();
        json.name("release").object().name("changes").array();
        for (ConfigChange change : planned.changes()) {
            json.object().name("path").text(change.path().toString());
            change.json().ifPresentOrElse(value -> json.name("value").value(value), () -> json.name("delete")
                    .bool(true));
            json.end();
        }
        json.endArray();
        terms.unchanged().ifPresent(unchanged -> {
            json.name("unchanged").object().name("since").number(unchanged.revision());
            json.name("prefixes").array();
            unchanged.prefixes().forEach(prefix -> json.utf8(prefix.unsafeArray()));
            json.endArray().end();
        });
        terms.restores().ifPresent(revision -> json.name("restores").number(revision));
        if (planned.namesSource()) {
            json.name("source").text(terms.source().text());
        }
        json.end();
    }

    private void writeEntries(List<IntentPlan.EntryChange> entries) {
        json.name("entries").array();
        for (IntentPlan.EntryChange entry : entries) {
            beginEntry(entry.path().toString(), entry.from(), entry.to());
            json.end();
        }
        json.endArray();
    }

    /** A promotion is shown by setting, which may be finer than the entries that it changes. */
    private void writePromotion(Promotion.Result promotion) {
        var budget = new ValueBudget();
        json.name("entries").array();
        for (Promotion.Difference promoted : promotion.promoted()) {
            beginEntry(promoted.path(), budget.show(bytes(promoted.target())), budget.show(bytes(promoted.source())));
            json.name("name").text(promoted.name());
            if (!promoted.targetLayer().isEmpty() && !promoted.targetLayer().equals(promotion.layer())) {
                json.name("inherited_from").text(promoted.targetLayer());
            }
            json.end();
        }
        json.endArray().name("remaining").array();
        for (Promotion.Remaining remaining : Iterables.limit(promotion.remaining(), REMAINING_MAX)) {
            Promotion.Difference difference = remaining.difference();
            json.object().name("name").text(difference.name()).name("path").text(difference.path());
            json.name("reason")
                    .text(remaining.reason().name().toLowerCase(Locale.ROOT).replace('_', '-'));
            ChangeJson.value(json, "source", budget.show(bytes(difference.source())));
            ChangeJson.value(json, "target", budget.show(bytes(difference.target())));
            json.end();
        }
        json.endArray();
        if (promotion.remaining().size() > REMAINING_MAX) {
            json.name("remaining_omitted").number(promotion.remaining().size() - REMAINING_MAX);
        }
    }

    private void beginEntry(String path, ShownValue from, ShownValue to) {
        String type = from instanceof ShownValue.Absent ? "add" : to instanceof ShownValue.Absent ? "delete" : "change";
        json.object().name("type").text(type).name("path").text(path);
        ChangeJson.value(json, "from", from);
        ChangeJson.value(json, "to", to);
    }

    private static Optional<Bytes> bytes(JsonNode value) {
        return value.isMissingNode() ? Optional.empty() : Optional.of(Bytes.utf8(value.toString()));
    }

    void writeRollouts(RolloutList rollouts) {
        json.name("rollouts").array();
        rollouts.aborted().forEach(rollout -> writeRollout(rollout, "abort"));
        rollouts.kept().forEach(rollout -> writeRollout(rollout, "keep"));
        json.endArray();
    }

    private void writeRollout(Rollout rollout, String action) {
        json.object().name("id").text(Long.toString(rollout.id()));
        json.name("state").text(ConfigJson.state(rollout.state()));
        ConfigJson.texts(
                json,
                "paths",
                rollout.paths().stream()
                        .filter(path -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, path)))
                        .limit(ROLLOUT_PATHS_MAX)
                        .map(Key::toString)
                        .toList());
        json.name("action").text(action).end();
    }
}
