package dev.parley.http.api.answer;

import dev.parley.http.message.Durations;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Vote;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.Locale;

/** Writes entries of the configuration, votes on them and reports of clients as JSON. */
public final class ConfigJson {
    private ConfigJson() {}

    /** Writes the members of an entry into an object that has begun. */
    public static void fields(JsonWriter json, Key path, Version.Live version, boolean withValue) {
        json.name("path").utf8(path.bytes().unsafeArray());
        if (withValue) {
            json.name("value").json(ConfigEntry.of(version).json().unsafeArray());
        }
        json.name("create_revision").number(version.createRevision());
        json.name("mod_revision").number(version.modRevision());
        json.name("version").number(version.version());
    }

    /** Writes {@code "votes":{node:{vote, reason?}}} into an object that has begun. */
    public static void votes(JsonWriter json, List<Vote> votes) {
        json.name("votes").object();
        for (Vote vote : votes) {
            json.name(vote.node()).object();
            json.name("vote").text(vote.ack() ? "ack" : "nack");
            if (!vote.reason().isEmpty()) {
                json.name("reason").text(vote.reason());
            }
            json.end();
        }
        json.end();
    }

    /** Writes the members of a report, in which a client says which configuration it uses, into an object that has begun. */
    public static void report(
            JsonWriter json, String client, ConfigScope scope, long revision, boolean applied, String reason) {
        json.name("client").text(client);
        json.name(scope.isPrefix() ? "prefix" : "path").utf8(scope.text().unsafeArray());
        json.name("revision").number(revision);
        json.name("status").text(applied ? "applied" : "rejected");
        if (!reason.isEmpty()) {
            json.name("reason").text(reason);
        }
    }

    public static String state(Rollout.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** Writes a change's review, emergency, restored revision and accepted risks into an object that has begun. */
    public static void clearance(JsonWriter json, Clearance clearance) {
        if (clearance.isReviewed()) {
            json.name("review").text(Long.toString(clearance.review()));
            texts(json, "approved_by", clearance.approvers());
        }
        clearance.emergency().ifPresent(emergency -> {
            json.name("emergency").text(emergency.reason());
            if (!emergency.user().isEmpty()) {
                json.name("emergency_by").text(emergency.user());
            }
        });
        if (clearance.isRollback()) {
            json.name("restores").number(clearance.restoredRevision());
        }
        if (!clearance.untriedAcceptedBy().isEmpty()) {
            texts(json, "untried_accepted_by", clearance.untriedAcceptedBy());
        }
    }

    public static void texts(JsonWriter json, String name, List<String> texts) {
        json.name(name).array();
        texts.forEach(json::text);
        json.endArray();
    }

    public static String id(ConfigProposal proposal) {
        return Long.toString(proposal.id());
    }

    public static void stages(JsonWriter json, String name, List<RolloutPlan.Stage> stages, List<Rollout.Begun> begun) {
        json.name(name).array();
        for (int i = 0; i < stages.size(); i++) {
            stage(json, stages.get(i), begun, i);
        }
        json.endArray();
    }

    private static void stage(JsonWriter json, RolloutPlan.Stage stage, List<Rollout.Begun> begun, int index) {
        if (stage.audience().instances() > 0) {
            json.object().name("instances").number(stage.audience().instances());
        } else {
            json.object().name("percent").number(stage.audience().percent());
        }
        List<String> labels = stage.audience().labels();
        if (!labels.isEmpty()) {
            json.name("labels").text(String.join(",", labels));
        }
        json.name("for").text(Durations.format(stage.length()));
        if (index < begun.size()) {
            json.name("revision").number(begun.get(index).revision());
            json.name("at").text(Times.format(begun.get(index).atMillis()));
        }
        json.end();
    }
}
