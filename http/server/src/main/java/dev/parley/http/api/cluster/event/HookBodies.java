package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.Event;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.command.HookFormat;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Texts;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Hooks.Hook;
import java.util.Optional;

/** Writes the body that a hook receives. A chat gets the event's sentence and a link to the console, but none of the event's data. */
public final class HookBodies {
    /** Leaves room for a link within Discord's 2,000 characters. The other chats accept at least 4,000. */
    private static final int SENTENCE_CHARS_MAX = 1_300;

    private static final int DISCORD_SUPPRESS_EMBEDS = 1 << 2;

    private HookBodies() {}

    public static Bytes of(StateView view, Hook hook, Event event) {
        HookFormat format = hook.options().format();
        return format == HookFormat.JSON ? EventJson.of(event) : of(format, event, ConsoleLink.of(view, hook, event));
    }

    static Bytes of(HookFormat format, Event event, Optional<ConsoleLink> link) {
        String text = ChatText.withoutFormatting(Texts.shortened(EventSentences.forChat(event), SENTENCE_CHARS_MAX));
        JsonWriter json = new JsonWriter(1 << 10);
        switch (format) {
            case JSON -> EventJson.write(json, event);
            // Slack wants an ampersand as an entity, even in a link.
            case SLACK, MATTERMOST ->
                json.object()
                        .name("text")
                        .text(text + slackLink(link).replace("&", format == HookFormat.SLACK ? "&amp;" : "&"))
                        .name("unfurl_links")
                        .bool(false)
                        .end();
            // Google Chat refuses fields that it does not know.
            case GOOGLE_CHAT ->
                json.object().name("text").text(text + slackLink(link)).end();
            case DISCORD -> writeForDiscord(json, text, link);
            case TEAMS -> writeAdaptiveCard(json, text, link);
        }
        return Bytes.wrap(json.toBytes());
    }

    /** Mattermost and Google Chat have adopted Slack's syntax for links. */
    private static String slackLink(Optional<ConsoleLink> link) {
        return link.map(to -> "\n<" + to.url() + "|" + to.title() + ">").orElse("");
    }

    private static void writeForDiscord(JsonWriter json, String text, Optional<ConsoleLink> link) {
        json.object().name("content");
        json.text(text
                + link.map(to -> "\n[" + to.title() + "](" + to.url() + ")").orElse(""));
        json.name("allowed_mentions").object().name("parse").array().endArray().end();
        json.name("flags").number(DISCORD_SUPPRESS_EMBEDS).end();
    }

    /** A workflow of Teams accepts any body with 202, but shows only the cards in {@code attachments}. */
    private static void writeAdaptiveCard(JsonWriter json, String text, Optional<ConsoleLink> link) {
        json.object().name("type").text("message").name("attachments").array().object();
        json.name("contentType").text("application/vnd.microsoft.card.adaptive");
        json.name("content").object().name("$schema").text("http://adaptivecards.io/schemas/adaptive-card.json");
        json.name("type").text("AdaptiveCard").name("version").text("1.2");
        json.name("body").array().object().name("type").text("TextBlock");
        json.name("text").text(text).name("wrap").bool(true).end().endArray();
        link.ifPresent(to -> {
            json.name("actions").array().object().name("type").text("Action.OpenUrl");
            json.name("title").text(to.title()).name("url").text(to.url()).end().endArray();
        });
        json.end().end().endArray().end();
    }
}
