package dev.parley.http.api.review;

import com.google.common.collect.Iterables;
import dev.parley.coordination.config.change.TargetList;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.config.review.ReviewAccess;
import dev.parley.coordination.config.review.ReviewStanding;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.instance.TargetJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.rollout.RolloutJson;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Times;
import dev.parley.store.access.Verb;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes a review as one caller may see it. */
final class ReviewJson {
    static final List<String> STATES =
            Stream.of(ReviewStanding.State.values()).map(ReviewJson::text).toList();

    private static final int PATHS_IN_LIST_MAX = 20;

    private final Caller caller;
    private final StateSnapshot read;
    private final Review review;
    private final ReviewCheck check;
    private final ReviewStanding standing;

    ReviewJson(Caller caller, ReviewStanding standing) {
        this.caller = caller;
        this.read = standing.read();
        this.check = standing.check();
        this.review = check.review();
        this.standing = standing;
    }

    private static ReviewAccess access(Caller caller) {
        return new ReviewAccess(caller.user(), caller::may);
    }

    static ReviewCheck find(Caller caller, OpenRead read, long id) {
        return access(caller)
                .find(read, id)
                .orElseThrow(
                        () -> Outcomes.problem(new Outcome.ReviewUnknown(id), read.revision(), Outcomes.Asked.NOTHING));
    }

    String state() {
        return text(standing.state());
    }

    private static String text(ReviewStanding.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    void writeSummary(JsonWriter json) {
        writeFields(json.object(), PATHS_IN_LIST_MAX);
        writeSchemas(json, PATHS_IN_LIST_MAX, false);
        json.end();
    }

    /** The caller ends the object. */
    JsonWriter details() {
        JsonWriter json = new JsonWriter(1 << 10).object();
        writeFields(json, check.paths().size());
        boolean mayRead = access(caller).may(Verb.READ, check);
        if (mayRead) {
            writeChanges(json);
        }
        writeSchemas(json, ReviewedChange.SCHEMAS_MAX, mayRead && !review.isClosed());
        Rollouts.census(read.view(), review.id())
                .filter(census -> check.change().plan().isPresent())
                .map(census -> new TargetRules(read.view(), read.revision(), check.paths(), census, List.of()))
                .ifPresent(rules -> TargetJson.write(json, TargetList.of(caller::may, rules, TargetMarks.NONE)));
        return json;
    }

    private void writeFields(JsonWriter json, int pathsMax) {
        json.name("id").text(Long.toString(review.id())).name("state").text(state());
        json.name("author").text(review.author()).name("at").text(Times.format(review.atMillis()));
        json.name("comment").text(check.change().comment());
        // The orders have a limit of their own, so that a client can take the omitted paths for values.
        ConfigJson.texts(
                json,
                "paths",
                Stream.concat(
                                check.paths().stream()
                                        .filter(path -> !LayerPath.isKeyOrder(path))
                                        .limit(pathsMax),
                                check.paths().stream()
                                        .filter(LayerPath::isKeyOrder)
                                        .limit(pathsMax))
                        .map(Key::toString)
                        .toList());
        json.name("count").number(check.paths().size());
        writeApprovals(json);
        check.change().plan().ifPresent(plan -> {
            RolloutJson.plan(json, plan, List.of());
            plan.healthQuery().ifPresent(query -> json.name("healthy").text(query));
        });
        switch (review.status()) {
            case Review.Status.Open open ->
                standing.outdated()
                        .map(why -> Outcomes.problem(why, read.revision(), Outcomes.Asked.NOTHING))
                        .map(Problem::detail)
                        .or(standing::missingKey)
                        .ifPresent(reason -> json.name("reason").text(reason));
            case Review.Status.Applied(long revision) -> {
                json.name("revision").number(revision);
                check.change().plan().ifPresent(plan -> json.name("rollout").text(Long.toString(review.proposal())));
                Reviews.rolloutState(read.view(), review)
                        .ifPresent(state -> json.name("rollout_state").text(ConfigJson.state(state)));
            }
            case Review.Status.Rejected(String user, String reason) -> {
                textUnlessEmpty(json, "rejected_by", user);
                textUnlessEmpty(json, "reason", reason);
            }
        }
    }

    private void writeApprovals(JsonWriter json) {
        ReviewStanding.Approvals approvals = standing.approvals();
        ConfigJson.texts(json, "approved_by", approvals.users());
        json.name("approvals_missing").number(approvals.missing());
        ConfigJson.texts(json, "approver_roles", approvals.awaitedRoles());
        json.name("may_approve").bool(standing.mayApprove(caller.user(), approvals));
    }

    private void writeChanges(JsonWriter json) {
        var redactor = new HistoryRedactor(caller::may);
        json.name("changes").array();
        for (ConfigChange change : check.change().changes()) {
            json.object().name("path").text(change.path().toString());
            if (change.json().isEmpty()) {
                json.name("delete").bool(true);
            }
            if (!review.isClosed()) {
                change.json()
                        .map(value -> redactor.redact(read.view(), change.path(), review.id(), value))
                        .ifPresent(value -> json.name("value").json(value.unsafeArray()));
                read.get(Keyspace.CONFIG, change.path())
                        .ifPresent(current ->
                                writeCurrent(json, ConfigEntry.of(current).json()));
            }
            json.end();
        }
        json.endArray();
    }

    private void writeSchemas(JsonWriter json, int countMax, boolean withValues) {
        if (check.change().schemas().isEmpty()) {
            return;
        }
        json.name("schemas").array();
        for (SchemaEdit edit : Iterables.limit(check.change().schemas(), countMax)) {
            json.object().name("prefix").text(edit.prefix().toString());
            if (edit.json().isEmpty()) {
                json.name("delete").bool(true);
            }
            if (edit.isForced()) {
                json.name("force").bool(true);
            }
            if (withValues) {
                edit.json().ifPresent(schema -> json.name("schema").json(schema.unsafeArray()));
                read.get(Keyspace.CONFIG_SCHEMA, edit.prefix())
                        .ifPresent(current -> writeCurrent(json, current.value()));
            }
            json.end();
        }
        json.endArray();
    }

    private static void writeCurrent(JsonWriter json, Bytes current) {
        if (json.size() < RolloutJson.PREVIOUS_BYTES_MAX) {
            json.name("current").json(current.unsafeArray());
        } else {
            json.name("current_omitted").bool(true);
        }
    }

    private static void textUnlessEmpty(JsonWriter json, String name, String text) {
        if (!text.isEmpty()) {
            json.name(name).text(text);
        }
    }
}
