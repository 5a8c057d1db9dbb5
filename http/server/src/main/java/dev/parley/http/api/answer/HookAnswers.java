package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import java.util.Optional;

/** Writes hooks as JSON, and the answers to commands about them for {@link Outcomes}. */
public final class HookAnswers {
    private HookAnswers() {}

    static Answer stored(Outcome.HookStored stored, HookCommand.Save put) {
        JsonWriter json = new JsonWriter(256);
        fields(json, put.id(), put.event(), put.url(), put.priority(), stored.revision());
        write(json, put.scope());
        json.end();
        Answer answer = Answer.json(stored.created() ? 201 : 200, json)
                .revision(stored.revision())
                .etag(stored.revision());
        return stored.created() ? answer.header("Location", "/v1/hooks/" + put.id()) : answer;
    }

    /** @param silence why the hook is not being called */
    public static void write(JsonWriter json, Hook hook, MapView view, Optional<String> silence) {
        fields(json, hook.id(), hook.event(), hook.url(), hook.priority(), hook.revision());
        write(json, hook.scope());
        Access.ownerOf(view, AccessKind.HOOK, hook.id())
                .ifPresent(user -> json.name("user").text(user));
        silence.ifPresent(why -> json.name("silent").text(why));
        Hooks.lastResult(view, hook.id()).ifPresent(result -> write(json.name("last_result"), result));
        json.end();
    }

    private static void write(JsonWriter json, HookScope scope) {
        if (!scope.prefix().isEmpty()) {
            json.name("prefix").text(scope.prefix());
        }
        if (!scope.profiles().isEmpty()) {
            json.name("profiles").array();
            scope.profiles().forEach(json::text);
            json.endArray();
        }
    }

    private static void write(JsonWriter json, Hooks.LastResult result) {
        json.object().name("delivered").bool(result.error().isEmpty());
        json.name("at").text(Times.format(result.atMillis()));
        json.name("node").text(result.node()).name("event").text(result.event());
        if (!result.error().isEmpty()) {
            json.name("error").text(result.error());
        }
        json.end();
    }

    private static void fields(JsonWriter json, String id, String event, String url, int priority, long revision) {
        json.object().name("id").text(id).name("event").text(event).name("url").text(url);
        json.name("priority").number(priority).name("revision").number(revision);
    }
}
