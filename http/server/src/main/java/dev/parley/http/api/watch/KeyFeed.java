package dev.parley.http.api.watch;

import dev.parley.coordination.config.read.EnclosingEntry;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.http.api.read.ReadableFilter;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.Need;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.WatchCursor;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The changes of keys, one revision a message. */
final class KeyFeed implements WatchFeed {
    private record SegmentId(WatchEvents events, Step.Changed changed, int first, boolean isSingleKey) {}

    private final WatchCursor cursor;
    private final WatchEvents events;
    private final boolean alike;
    private final Optional<HistoryRedactor> redactor;
    private Optional<ReadableFilter> filter = Optional.empty();
    private Optional<Predicate<Need>> configRights = Optional.empty();
    private Optional<Step.Changed> found = Optional.empty();

    KeyFeed(WatchCursor cursor, WatchEvents events) {
        this(cursor, events, true, Optional.empty());
    }

    /** @param alike whether everybody who watches the same range sees the same */
    KeyFeed(WatchCursor cursor, WatchEvents events, boolean alike, Optional<HistoryRedactor> redactor) {
        this.cursor = cursor;
        this.events = events;
        this.alike = alike && redactor.isEmpty();
        this.redactor = redactor;
    }

    /** Leaves out the changes that the caller may not read. */
    KeyFeed filteredBy(ReadableFilter readable) {
        filter = Optional.of(readable).filter(ReadableFilter::isPartial);
        return this;
    }

    /** Looks out for an entry of the configuration that encloses the range, as far as the caller may read it. */
    KeyFeed ofConfig(Predicate<Need> may) {
        configRights = Optional.of(may);
        return this;
    }

    @Override
    public Optional<String> obstacle(StateView view) {
        return configRights
                .flatMap(may -> EnclosingEntry.of(view, range().start(), may))
                .map(EnclosingEntry::explanation);
    }

    @Override
    public Keyspace keyspace() {
        return cursor.watch().keyspace();
    }

    @Override
    public KeyRange range() {
        return cursor.watch().range();
    }

    @Override
    public long readRevision() {
        return cursor.next() - 1;
    }

    @Override
    public void skip(long unchangedUpTo) {
        cursor.skip(unchangedUpTo);
    }

    @Override
    public Step step(StateView view) {
        Step step = cursor.step(view, view.position().revision());
        if (filter.isPresent() && step instanceof Step.Changed unfiltered) {
            List<Key> keys = unfiltered.keys(view);
            step = Turns.exempt(() -> keys.stream().anyMatch(this::isReadable)) ? step : new Step.Passed();
        }
        found = step instanceof Step.Changed changed ? Optional.of(changed) : Optional.empty();
        return step;
    }

    private boolean isReadable(Key key) {
        return filter.isEmpty() || filter.get().includes(key);
    }

    private boolean dependsOnCaller() {
        return !alike || filter.isPresent();
    }

    @Override
    public Optional<String> form() {
        if (dependsOnCaller()) {
            return Optional.empty();
        }
        KeyRange range = range();
        String end = range.end().map(KeyFeed::hex).orElse("-");
        return Optional.of(events + " " + cursor.watch().filter() + " " + hex(range.start()) + " " + end);
    }

    private static String hex(Bytes key) {
        return HexFormat.of().formatHex(key.unsafeArray());
    }

    @Override
    public long next() {
        return cursor.next();
    }

    @Override
    public void write(JsonWriter json, OutputStream out, EventOutput output) throws IOException {
        Step.Changed changed = found.orElseThrow();
        found = Optional.empty();
        json.name("revision").number(changed.revision()).name("events").array();
        int next = output.write(json, out, segment(changed, 0, output));
        while (next != EventSegment.END) {
            output.closeView();
            Turns.take();
            next = output.write(json, out, segment(changed, next, output));
        }
        json.endArray();
    }

    private EventOutput.Source segment(Step.Changed changed, int first, EventOutput output) {
        Optional<Object> id = dependsOnCaller()
                ? Optional.empty()
                : Optional.of(
                        new SegmentId(events, changed, first, range().onlyKey().isPresent()));
        return new EventOutput.Source(id, changed.revision(), view -> {
            MapView visible = redactor.isPresent() ? redactor.get().redact(view, view) : view;
            List<Key> keys = changed.keys(view);
            Optional<EventSegment> renderedMeanwhile = output.find(id); // reading the keys may have waited for a turn
            if (renderedMeanwhile.isPresent()) {
                return renderedMeanwhile.get();
            }
            return Turns.exempt(() -> events.render(
                    visible, changed.revision(), keys, first, key -> isReadable(key) && events.includes(range(), key)));
        });
    }
}
