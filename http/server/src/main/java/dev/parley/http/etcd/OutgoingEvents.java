package dev.parley.http.etcd;

import dev.parley.http.etcd.message.Event;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.SharedMessages;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.WatchCursor.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** Makes the events that one stream of watches sends next, and accounts for their memory. Guarded by the lock of the session. */
final class OutgoingEvents {
    private final SharedEvents shared;
    private final StreamMemory memory;
    private final LongUnaryOperator bytesToSend;
    private final List<Runnable> releases = new ArrayList<>(0);
    private long uncountedBytes;

    /** @param bytesToSend as {@link EtcdExchange#bytesToSend} */
    OutgoingEvents(SharedEvents shared, StreamMemory memory, LongUnaryOperator bytesToSend) {
        this.shared = shared;
        this.memory = memory;
        this.bytesToSend = bytesToSend;
    }

    /** Returns empty if the stream has to {@linkplain StreamMemory#await wait} for memory. */
    Optional<List<Event>> add(StateView view, Step.Changed changed, boolean withPrevious) {
        Turns.step(0); // any wait for a turn comes before the events are in memory
        SharedEvents.Measured measured = shared.measure(view, changed, withPrevious, memory.heap());
        int bytes = (int) measured.bytes;
        Optional<List<Event>> events = charge(measured);
        Turns.count(bytes);
        return events;
    }

    private Optional<List<Event>> charge(SharedEvents.Measured measured) {
        if (uncountedBytes + measured.heapBytes() <= HeapShare.UNCOUNTED_BYTES) {
            uncountedBytes += measured.heapBytes();
            return Optional.of(measured.events.get());
        }
        var use = measured.use(bytesToSend, memory);
        use.ifPresent(taken -> releases.add(taken.release()));
        return use.map(SharedMessages.Use::message);
    }

    /** Ends a batch of events, and returns the action that releases their memory. */
    Runnable endBatch() {
        List<Runnable> batch = List.copyOf(releases);
        releases.clear();
        uncountedBytes = 0;
        memory.cancelReservation();
        return () -> batch.forEach(Runnable::run);
    }
}
