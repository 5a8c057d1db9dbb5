package dev.parley.http.etcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.Event.EventType;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.SharedMessages;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes the events of watches. Watches that want the same keys of a revision share events, which are read and made once. Any thread. */
final class SharedEvents {
    /** What was made last, of which watches that are not far behind want more. */
    private static final long BYTES_MAX = (int) MemoryBudget.SHARED_WATCH_EVENTS.bytes();

    /** The heap overhead of a cache entry and of an event. For a small event, the overhead far exceeds the key and the value. */
    private static final int ENTRY_BYTES = 240;

    private static final int EVENT_BYTES = 260;

    private final Cache<Wanted, List<Event>> recent = CacheBuilder.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Wanted wanted, List<Event> events) -> ENTRY_BYTES
                    + events.stream()
                            .mapToInt(event ->
                                    EVENT_BYTES + event.getKv().getKey().size() + event.getSerializedSize())
                            .sum())
            .build();

    /** How much more memory than its events a message takes on its way: as objects, and as the bytes or the JSON that are sent. */
    private static final int BYTES_PER_BYTE = 3;

    /** Larger events are counted once for all streams. For smaller ones, that is not worth the bookkeeping. */
    private static final int SMALL_BYTES = 64 << 10;

    /** Larger events are only measured at first, and are made again once there is memory for them. */
    private static final int UNRESERVED_BYTES_MAX = 1 << 20;

    private final SharedMessages<List<Event>> large = new SharedMessages<>();

    private record Wanted(Step.Changed changed, boolean previous) {}

    /** The events of a revision, for which no memory has been taken yet. Valid while their view is open. */
    final class Measured {
        private final Wanted wanted;
        final long bytes;
        final Supplier<List<Event>> events;

        private Measured(Wanted wanted, long bytes, Supplier<List<Event>> events) {
            this.wanted = wanted;
            this.bytes = bytes;
            this.events = events;
        }

        /** As {@link SharedMessages#use}. */
        Optional<SharedMessages.Use<List<Event>>> use(long ownBytes, StreamMemory memory) {
            if (bytes > SMALL_BYTES) {
                return large.use(wanted, bytes, ownBytes, events, memory);
            }
            long total = bytes + ownBytes;
            return memory.take(total)
                    ? Optional.of(new SharedMessages.Use<>(
                            events.get(), () -> memory.heap().release(total)))
                    : Optional.empty();
        }
    }

    /**
     * A large deletion has far larger events than a client can write. Previous values that this node could never send are left out, as etcd
     * leaves out those that were compacted.
     *
     * @param withPrevious whether they say what the keys were before
     */
    Measured measure(StateView view, Step.Changed changed, boolean withPrevious, HeapShare.Part heap) {
        Wanted wanted = new Wanted(changed, withPrevious);
        Optional<List<Event>> known =
                Optional.ofNullable(recent.getIfPresent(wanted)).or(() -> large.find(wanted));
        long bytes = 0;
        if (known.isPresent()) {
            for (Event event : known.get()) {
                bytes += event.getSerializedSize();
            }
            return new Measured(wanted, bytes, known::get);
        }
        List<Event> events = new ArrayList<>();
        for (Key key : changed.keys()) {
            Supplier<Event> read = () -> event(view, key, changed.revision(), withPrevious);
            // Streams must not wait for their turns with events that nobody has counted.
            Event event = bytes <= UNRESERVED_BYTES_MAX ? Turns.exempt(read) : read.get();
            bytes += event.getSerializedSize();
            events.add(event);
            if (bytes > UNRESERVED_BYTES_MAX) {
                events.clear();
            }
            if (withPrevious && bytes > BYTES_MAX && !heap.fits(BYTES_PER_BYTE * bytes)) {
                return measure(view, changed, false, heap);
            }
        }
        if (bytes > UNRESERVED_BYTES_MAX) {
            return new Measured(wanted, bytes, () -> changed.keys().stream()
                    .map(key -> event(view, key, changed.revision(), withPrevious))
                    .toList());
        }
        recent.put(wanted, events);
        return new Measured(wanted, bytes, () -> events);
    }

    private static Event event(StateView view, Key key, long revision, boolean withPrevious) {
        Event.Builder event = Event.newBuilder();
        switch (Watch.versionOf(view, Keyspace.KV, key, revision)) {
            case Version.Live live -> event.setKv(KeyAnswers.keyValue(key, live));
            case Version.Tombstone deleted ->
                event.setType(EventType.DELETE)
                        .setKv(KeyValue.newBuilder()
                                .setKey(KeyAnswers.bytes(key.bytes()))
                                .setModRevision(revision));
        }
        if (withPrevious) {
            Watch.previous(view, Keyspace.KV, key, revision)
                    .ifPresent(previous -> event.setPrevKv(KeyAnswers.keyValue(key, previous)));
        }
        return event.build();
    }
}
