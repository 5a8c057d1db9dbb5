package dev.parley.http.api.answer;

import dev.parley.coordination.hook.HookUrls;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookFormat;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.HookBacklog;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import java.util.Optional;
import java.util.Set;

/** Writes hooks as JSON, and the answers to commands about them for {@link Outcomes}. */
public final class HookAnswers {
    private HookAnswers() {}

    static Answer stored(Outcome.HookStored stored, HookCommand.Save put) {
        JsonWriter json = new JsonWriter(256);
        fields(json, put.id(), put.event(), put.url(), put.priority(), stored.revision());
        write(json, put.scope());
        write(json, put.options(), Optional.of(put.url()));
        json.end();
        Answer answer = Answer.json(stored.created() ? 201 : 200, json)
                .revision(stored.revision())
                .etag(stored.revision());
        return stored.created() ? answer.header("Location", "/v1/hooks/" + put.id()) : answer;
    }

    /**
     * @param url the whole URL; empty if the reader may not see it, or this node cannot open it
     * @param silence why the hook is not being called
     */
    public static void write(JsonWriter json, Hook hook, Optional<String> url, MapView view, Optional<String> silence) {
        String shown = url.orElseGet(() -> HookUrls.masked(hook.url()));
        fields(json, hook.id(), hook.event(), shown, hook.priority(), hook.revision());
        if (url.isEmpty()) {
            json.name("url_hidden").bool(true);
        }
        write(json, hook.scope());
        write(json, hook.options(), url);
        Access.ownerOf(view, AccessKind.HOOK, hook.id())
                .ifPresent(user -> json.name("user").text(user));
        silence.ifPresent(why -> json.name("silent").text(why));
        Hooks.lastResult(view, hook.id()).ifPresent(result -> write(json.name("last_result"), result));
        int backlog = HookBacklog.of(view, hook.id()).entries().size();
        if (backlog > 0) {
            json.name("backlog").number(backlog);
        }
        Hooks.Missed missed = Hooks.missed(view, hook.id());
        if (missed.count() > 0) {
            json.name("missed_events").number(missed.count());
            json.name("last_missed_at").text(Times.format(missed.atMillis()));
        }
        json.end();
    }

    private static void write(JsonWriter json, HookOptions options, Optional<String> url) {
        if (options.format() != HookFormat.JSON) {
            json.name("format").text(options.format().text());
        }
        if (!options.consoleUrl().isEmpty()) {
            json.name("console_url").text(options.consoleUrl());
        }
        url.flatMap(HookUrls::chatOf)
                .flatMap(chat -> formatWarning(options.format(), chat))
                .ifPresent(warning -> json.name("warning").text(warning));
    }

    private static Optional<String> formatWarning(HookFormat format, HookFormat chat) {
        Set<HookFormat> alike = Set.of(HookFormat.SLACK, HookFormat.MATTERMOST);
        if (format == chat || (alike.contains(format) && alike.contains(chat))) {
            return Optional.empty();
        }
        String harm = format == HookFormat.JSON && alike.contains(chat)
                ? "sends it the whole event, whose data can quote a secret"
                : "does not work with it";
        return Optional.of("The URL looks like a chat's webhook, and the format " + format.text() + " " + harm
                + ". Use the format " + chat.text() + ".");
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
