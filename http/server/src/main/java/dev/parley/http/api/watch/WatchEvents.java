package dev.parley.http.api.watch;

import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.KeyJson;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
import java.util.Optional;

/**
 * How the events of a revision are written.
 *
 * @param keyspace that of the users' keys or the configuration
 * @param withPrevious with what the key was before
 */
record WatchEvents(Keyspace keyspace, boolean withValue, boolean withPrevious, boolean base64) {
    /** An event with more bytes in its values is shared between watchers. */
    private static final int SMALL_VALUES_BYTES = 16 << 10;

    private record EventId(Object audience, Key key, long revision) {}

    private record KeyEvent(Key key, Version version, Optional<Version.Live> previous) {
        int valueBytes() {
            return (version instanceof Version.Live live ? live.value().size() : 0)
                    + previous.map(live -> live.value().size()).orElse(0);
        }
    }

    /**
     * {@code "revision":R,"events":[…]}, into an object that has begun.
     *
     * @param audience equal for watchers that get the same JSON for the same change
     */
    void write(JsonWriter json, MapView view, Step.Changed changed, Object audience, EventOutput output)
            throws IOException {
        long revision = changed.revision();
        json.name("revision").number(revision);
        json.name("events").array();
        for (Key key : changed.keys()) {
            if (json.size() >= EventOutput.PIECE_BYTES) {
                json.drainTo(output.out());
            }
            if (!writeIfSmall(json, read(view, key, revision))) {
                output.writeLarge(json, new EventId(audience, key, revision), () -> render(read(view, key, revision)));
            }
        }
        json.endArray();
    }

    /** Waits for a turn before it reads, so that waiting watchers hold no values. */
    private KeyEvent read(MapView view, Key key, long revision) {
        Turns.step(0);
        KeyEvent event = Turns.exempt(() -> new KeyEvent(
                key,
                Watch.versionOf(view, keyspace, key, revision),
                withPrevious ? Watch.previous(view, keyspace, key, revision) : Optional.empty()));
        Turns.step(event.valueBytes());
        return event;
    }

    private boolean writeIfSmall(JsonWriter json, KeyEvent event) {
        boolean isSmall = !withValue || event.valueBytes() <= SMALL_VALUES_BYTES;
        if (isSmall) {
            write(json, event);
        }
        return isSmall;
    }

    private byte[] render(KeyEvent event) {
        JsonWriter json = new JsonWriter(event.valueBytes() + 512);
        write(json, event);
        return json.toBytes();
    }

    private void write(JsonWriter json, KeyEvent event) {
        Key key = event.key();
        json.object().name("type");
        switch (event.version()) {
            case Version.Live live -> {
                json.text("put");
                fields(json, key, live);
            }
            case Version.Tombstone tombstone -> {
                json.text("delete");
                if (keyspace == Keyspace.CONFIG) {
                    json.name("path").utf8(key.bytes().unsafeArray());
                } else {
                    KeyJson.key(json, key);
                }
            }
        }
        event.previous().ifPresent(previous -> {
            json.name("prev");
            item(json, key, previous);
        });
        json.end();
    }

    void item(JsonWriter json, Key key, Version.Live version) {
        json.object();
        fields(json, key, version);
        json.end();
    }

    private void fields(JsonWriter json, Key key, Version.Live version) {
        if (keyspace == Keyspace.CONFIG) {
            ConfigJson.fields(json, key, version, withValue);
        } else {
            KeyJson.fields(json, key, version, withValue, base64);
        }
    }
}
