package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.Event;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.ClusterEvents.Field;
import java.util.Locale;
import java.util.Set;

/** How an event is written, wherever it goes. */
public final class EventJson {
    /** Fields of {@code data} that count something; the others are names and texts. */
    private static final Set<String> NUMBERS = Set.of("token", "size", "restarts", "instances", "level");

    private EventJson() {}

    public static Bytes of(Event event) {
        JsonWriter json = new JsonWriter(512);
        write(json, event);
        return Bytes.wrap(json.toBytes());
    }

    static void write(JsonWriter json, Event event) {
        json.object().name("id").text(event.id());
        json.name("scope").text(event.scope().name().toLowerCase(Locale.ROOT));
        json.name("category").text(event.category());
        json.name("name").text(event.name());
        json.name("node").text(event.node());
        json.name("at").text(Times.format(event.atMillis()));
        json.name("stamp").number(event.stamp());
        event.revision().ifPresent(revision -> json.name("revision").number(revision));
        json.name("correlation_id").text(event.correlation());
        json.name("data").object();
        event.data().forEach(field -> write(json.name(field.name()), field));
        json.end().name("text").text(EventSentences.of(event)).end();
    }

    private static void write(JsonWriter json, Field field) {
        if (NUMBERS.contains(field.name())) {
            json.number(Long.parseLong(field.value()));
        } else {
            json.text(field.value());
        }
    }
}
