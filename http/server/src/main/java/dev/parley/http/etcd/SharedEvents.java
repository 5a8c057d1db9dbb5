package dev.parley.http.etcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.Event.EventType;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.SharedMessages;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.data.Bytes;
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
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/** Makes the events of watches. Watches that want the same keys of a revision share events, which are read and made once. Any thread. */
final class SharedEvents {
    /** What was made last, of which watches that are not far behind want more. */
    private static final long BYTES_MAX = (int) MemoryBudget.SHARED_WATCH_EVENTS.bytes();

    /** The heap overhead of a cache entry and of an event. For a small event, the overhead far exceeds the key and the value. */
    private static final int ENTRY_BYTES = 240;

    private static final int EVENT_BYTES = 260;

    /** What an event adds to each stream's own message: the names of its fields in JSON, and its place in a list. */
    private static final int FIELD_NAMES_BYTES = 128;

    private static final int REFERENCE_BYTES = 8;

    private final Cache<Wanted, List<Event>> recent = CacheBuilder.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Wanted wanted, List<Event> events) -> ENTRY_BYTES
                    + wanted.rangeBytes()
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

    /** Events that are too large for {@link #recent}. Weak values let fast clients share them without keeping anything alive. */
    private final Cache<Wanted, List<Event>> lastLarge =
            CacheBuilder.newBuilder().weakValues().maximumSize(16).build();

    private record Wanted(Step.Changed changed, boolean previous) {
        int rangeBytes() {
            return changed.selector()
                    .map(Watch::range)
                    .map(range ->
                            range.start().size() + range.end().map(Bytes::size).orElse(0))
                    .orElse(0);
        }
    }

    /** The events of a revision, for which no memory has been taken yet. Valid while their view is open. */
    final class Measured {
        private final Wanted wanted;
        private final int count;
        final long bytes;
        final Supplier<List<Event>> events;

        private Measured(Wanted wanted, int count, long bytes, Supplier<List<Event>> events) {
            this.wanted = wanted;
            this.count = count;
            this.bytes = bytes;
            this.events = events;
        }

        long heapBytes() {
            return bytes + (long) count * EVENT_BYTES;
        }

        /** As {@link SharedMessages#use}. @param bytesToSend as {@link EtcdExchange#bytesToSend} */
        Optional<SharedMessages.Use<List<Event>>> use(LongUnaryOperator bytesToSend, StreamMemory memory) {
            long ownBytes =
                    bytesToSend.applyAsLong(bytes + (long) count * FIELD_NAMES_BYTES) + (long) count * REFERENCE_BYTES;
            if (heapBytes() > SMALL_BYTES) {
                var use = large.use(wanted, heapBytes(), ownBytes, events, memory);
                use.ifPresent(taken -> lastLarge.put(wanted, taken.message()));
                return use;
            }
            long total = heapBytes() + ownBytes;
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
     * <p>Nothing is charged yet, so this waits for a turn only while it holds neither keys nor events.
     *
     * @param withPrevious whether they say what the keys were before
     */
    Measured measure(StateView view, Step.Changed changed, boolean withPrevious, HeapShare.Part heap) {
        Wanted wanted = new Wanted(changed, withPrevious);
        var tally = new Tally(wanted);
        while (true) {
            Optional<Measured> measured = known(wanted).or(() -> tally.readOn(view));
            if (withPrevious
                    && tally.bytes > BYTES_MAX
                    && !heap.fits(BYTES_PER_BYTE * (tally.bytes + (long) tally.count * EVENT_BYTES))) {
                return measure(view, changed, false, heap);
            }
            if (measured.isPresent()) {
                return measured.get();
            }
            Turns.take();
        }
    }

    private Optional<Measured> known(Wanted wanted) {
        return Optional.ofNullable(recent.getIfPresent(wanted))
                .or(() -> large.find(wanted))
                .or(() -> Optional.ofNullable(lastLarge.getIfPresent(wanted)))
                .map(events -> {
                    long bytes = 0;
                    for (Event event : events) {
                        bytes += event.getSerializedSize();
                    }
                    return new Measured(wanted, events.size(), bytes, () -> events);
                });
    }

    /** Adds up the sizes of a revision's events. */
    private final class Tally {
        private final Wanted wanted;
        int count;
        long bytes;

        Tally(Wanted wanted) {
            this.wanted = wanted;
        }

        /** Reads about {@link #UNRESERVED_BYTES_MAX} of further events. Returns empty if more are left. */
        Optional<Measured> readOn(StateView view) {
            List<Key> keys = wanted.changed().keys(view);
            List<Event> events = new ArrayList<>();
            long end = bytes + UNRESERVED_BYTES_MAX;
            while (count < keys.size() && bytes <= end) {
                Key key = keys.get(count++);
                events.add(Turns.exempt(() -> read(view, key)));
                bytes += events.getLast().getSerializedSize();
            }
            if (count < keys.size()) {
                return Optional.empty();
            }
            if (bytes > UNRESERVED_BYTES_MAX) {
                return Optional.of(new Measured(wanted, count, bytes, () -> readAll(view)));
            }
            recent.put(wanted, events);
            return Optional.of(new Measured(wanted, count, bytes, () -> events));
        }

        private List<Event> readAll(StateView view) {
            return wanted.changed().keys(view).stream()
                    .map(key -> read(view, key))
                    .toList();
        }

        private Event read(StateView view, Key key) {
            return event(view, key, wanted.changed().revision(), wanted.previous());
        }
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
