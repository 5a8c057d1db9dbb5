package dev.parley.http.api.watch;

import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** The state of a range before a watch of it begins, as messages. @param revision of the state */
record WatchSnapshot(KeyRange range, WatchEvents events, long revision) {
    private static final int ITEMS_MAX = 1_000;

    /**
     * Writes one message, without an id, so that who loses the connection gets all of them again.
     *
     * @param from what is left of the range
     * @param bytesMax about how long a message becomes
     * @return what is left of the range then
     */
    Optional<KeyRange> page(JsonWriter json, OutputStream out, EventOutput output, KeyRange from, int bytesMax)
            throws IOException {
        json.ascii("event: snapshot\ndata: ").object().name("revision").number(revision);
        json.name("items").array();
        var page = new PageFiller(this, json, output, bytesMax);
        if (!from.isEmpty()) {
            output.view().orElseThrow().scan(events.keyspace(), from, revision, false, page);
        }
        if (page.isLastUnwritten) {
            Key key = page.last.orElseThrow();
            output.write(json, out, new EventOutput.Source(Optional.empty(), revision, view -> segment(view, key)));
        }
        json.endArray().end().ascii("\n\n");
        return page.hasMore ? page.last.map(from::behind) : Optional.empty();
    }

    private EventSegment segment(StateView view, Key key) {
        Version.Live version = Turns.exempt(() -> view.liveAt(events.keyspace(), key, revision))
                .orElseThrow();
        return new EventSegment(render(key, version), EventSegment.END);
    }

    private byte[] render(Key key, Version.Live version) {
        JsonWriter item = new JsonWriter(256);
        events.item(item, key, version);
        return item.toBytes();
    }

    /** Buffers the items of one message. An item that is large, or that finds no memory, ends the message and is left to the caller. */
    private static final class PageFiller implements MapView.Visitor {
        private final WatchSnapshot snapshot;
        private final JsonWriter json;
        private final EventOutput output;
        private final int bytesMax;
        private int count;
        Optional<Key> last = Optional.empty();
        boolean isLastUnwritten;
        boolean hasMore;

        PageFiller(WatchSnapshot snapshot, JsonWriter json, EventOutput output, int bytesMax) {
            this.snapshot = snapshot;
            this.json = json;
            this.output = output;
            this.bytesMax = bytesMax;
        }

        @Override
        public boolean visit(Key key, Version.Live version) {
            if (!snapshot.events().includes(snapshot.range(), key)) {
                return true;
            }
            hasMore = isLastUnwritten || count == ITEMS_MAX;
            if (hasMore) {
                return false;
            }
            last = Optional.of(key);
            count++;
            isLastUnwritten = (snapshot.events().withValue() && version.value().size() > bytesMax)
                    || !buffer(snapshot.render(key, version));
            return true;
        }

        private boolean buffer(byte[] item) {
            boolean fits = json.size() + item.length < bytesMax && output.mayBuffer(json.size() + item.length);
            if (fits) {
                json.rendered(item);
            }
            return fits;
        }
    }
}
