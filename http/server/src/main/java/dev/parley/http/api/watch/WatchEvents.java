package dev.parley.http.api.watch;

import dev.parley.coordination.config.read.WatchedConfig;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.KeyJson;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.watch.Watch;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How the events of a revision are written.
 *
 * @param keyspace that of the users' keys or the configuration
 * @param withPrevious with what the key was before
 */
record WatchEvents(Keyspace keyspace, boolean withValue, boolean withPrevious, boolean base64) {
    /** A segment ends with the event that reaches this size. Each segment decodes its revision again, so it should not be small. */
    private static final int SEGMENT_BYTES = 1 << 20;

    private record KeyEvent(Key key, Version version, Optional<Version.Live> previous) {
        int valueBytes() {
            return (version instanceof Version.Live live ? live.value().size() : 0)
                    + previous.map(live -> live.value().size()).orElse(0);
        }
    }

    boolean includes(KeyRange watched, Key key) {
        return keyspace != Keyspace.CONFIG || WatchedConfig.includes(watched, key);
    }

    /** Renders the events of the visible keys, beginning with the key at the index {@code first}. */
    EventSegment render(MapView view, long revision, List<Key> keys, int first, Predicate<Key> visible) {
        JsonWriter json = new JsonWriter(256);
        int next = first;
        int readBytes = 0; // values take time to read even if they are not sent
        while (next < keys.size() && Math.max(json.size(), readBytes) < SEGMENT_BYTES) {
            Key key = keys.get(next++);
            if (visible.test(key)) {
                KeyEvent event = read(view, key, revision);
                readBytes += event.valueBytes();
                write(json, event);
            }
        }
        return new EventSegment(json.toBytes(), next < keys.size() ? next : EventSegment.END);
    }

    private KeyEvent read(MapView view, Key key, long revision) {
        return new KeyEvent(
                key,
                Watch.versionOf(view, keyspace, key, revision),
                withPrevious ? Watch.previous(view, keyspace, key, revision) : Optional.empty());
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
