package dev.parley.http.etcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.Event.EventType;
import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.message.HeapShare;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor.Step;
import java.util.ArrayList;
import java.util.List;

/** Makes the events of watches. Watches that want the same keys of a revision share events, which are read and made once. Any thread. */
final class SharedEvents {
    /** What was made last, of which watches that are not far behind want more. */
    private static final long BYTES_MAX = (int) MemoryBudget.SHARED_WATCH_EVENTS.bytes();

    private final Cache<Wanted, List<Event>> recent = CacheBuilder.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Wanted wanted, List<Event> events) -> events.stream()
                    .mapToInt(event -> 150 + event.getKv().getKey().size() + event.getSerializedSize())
                    .sum())
            .build();

    /** How much more memory than its events a message takes on its way: as objects, and as the bytes or the JSON that are sent. */
    private static final int BYTES_PER_BYTE = 3;

    /** @param takenBytes of the part of the heap, to be released when the events are sent */
    record Made(List<Event> events, long takenBytes) {}

    private record Wanted(Step.Changed changed, boolean previous) {}

    /**
     * What deleted much has far larger events than what a client can write, so their memory is counted while they are made. Previous values
     * that this node could never send are left out, as etcd leaves out those that were compacted.
     *
     * @param withPrevious whether they say what the keys were before
     * @throws dev.parley.http.message.Problem when other requests hold too much
     */
    Made of(StateView view, Step.Changed changed, boolean withPrevious, HeapShare.Part heap) {
        Wanted wanted = new Wanted(changed, withPrevious);
        List<Event> known = recent.getIfPresent(wanted);
        if (known != null) {
            return new Made(known, 0);
        }
        List<Event> events = new ArrayList<>(changed.keys().size());
        long bytes = 0;
        long taken = 0;
        for (Key key : changed.keys()) {
            Event event = event(view, key, changed.revision(), withPrevious);
            bytes += event.getSerializedSize();
            if (bytes > BYTES_MAX) {
                if (withPrevious && !heap.fits(BYTES_PER_BYTE * bytes)) {
                    heap.release(taken);
                    return of(view, changed, false, heap);
                }
                heap.require(bytes - BYTES_MAX - taken);
                taken = bytes - BYTES_MAX;
            }
            events.add(event);
        }
        if (taken == 0) {
            recent.put(wanted, events);
        }
        return new Made(events, taken);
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
