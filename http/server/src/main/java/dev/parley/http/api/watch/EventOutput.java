package dev.parley.http.api.watch;

import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * The state and the memory with which one watcher writes its next messages. One thread at a time.
 *
 * <p>Thousands of watchers get the same revision at once, and each may have to wait for a turn, for memory or for its client. Events are
 * therefore rendered one {@link EventSegment} at a time, without any wait. A small segment is added to the watcher's buffer, and a large one
 * is shared with other watchers. Both are charged to the {@link HeapShare}. If that is full, the watcher drops the segment, waits, and
 * renders it again.
 *
 * <p>A view keeps memtables alive after their flush, so it is closed before a wait for memory or for the client.
 */
public final class EventOutput implements AutoCloseable {
    static final int PIECE_BYTES = 32 << 10;

    /** A stream sends its buffer once that holds a piece. The rest is room for the last message. */
    private static final int BUFFERED_BYTES_MAX = PIECE_BYTES + (8 << 10);

    /** The history of a message was compacted while its watcher waited. */
    static final class Overtaken extends IOException {
        private static final long serialVersionUID = 1;

        final long compactionRevision;

        Overtaken(long compactionRevision) {
            super("the history before revision " + compactionRevision + " was compacted");
            this.compactionRevision = compactionRevision;
        }
    }

    /**
     * How to get a segment.
     *
     * @param id equal for equal segments; empty if the segment depends on who watches
     * @param revision the oldest revision whose history {@code render} needs
     * @param render may wait for a turn only before it holds anything
     */
    record Source(Optional<Object> id, long revision, Function<StateView, EventSegment> render) {}

    /** @param release empty if the segment goes into the buffer */
    private record Charged(EventSegment segment, Optional<Runnable> release) {}

    private final Replica replica;
    private final StreamMemory memory;
    private final SharedSegments shared;
    private final int copies;
    private Optional<StateView> view = Optional.empty();
    private long bufferBytes;

    /** @param copies how many uncharged copies the connection makes of what it is sending */
    EventOutput(Replica replica, StreamMemory memory, SharedSegments shared, int copies) {
        this.replica = replica;
        this.memory = memory;
        this.shared = shared;
        this.copies = copies;
    }

    /** Empty if the replica has ended. The caller neither closes the view nor keeps it beyond the next {@link #write}. */
    Optional<StateView> view() {
        if (view.isEmpty()) {
            Turns.step(0);
            view = replica.view();
        }
        return view;
    }

    void closeView() {
        view.ifPresent(StateView::close);
        view = Optional.empty();
    }

    /** Charges a buffer with so much content, if there is memory now. The buffer's capacity can be twice its content. */
    boolean mayBuffer(int bytes) {
        long lacking = (2L + copies) * bytes - bufferBytes;
        if (bytes <= HeapShare.UNCOUNTED_BYTES || lacking <= 0) {
            return true;
        }
        boolean isTaken = memory.take(lacking);
        bufferBytes += isTaken ? lacking : 0;
        return isTaken;
    }

    /**
     * Appends a segment to the array that is open in {@code json}, or writes the buffer and then the segment to {@code out}.
     *
     * @return the segment's {@link EventSegment#next}
     */
    int write(JsonWriter json, OutputStream out, Source source) throws IOException {
        Charged charged = charge(json, out, source);
        byte[] events = charged.segment().json;
        try {
            if (charged.release().isPresent()) {
                drain(json.rendered(new byte[0]), out); // with the comma
                Turns.count(events.length);
                Turns.step(0); // any wait comes before the first piece is copied
                writeInPieces(events, out);
            } else if (events.length > 0) {
                json.rendered(events);
                Turns.count(events.length);
            }
            return charged.segment().next;
        } finally {
            charged.release().ifPresent(Runnable::run);
        }
    }

    private Charged charge(JsonWriter json, OutputStream out, Source source) throws IOException {
        try {
            Optional<Charged> charged = tryCharge(source, json.size());
            while (charged.isEmpty()) {
                closeView();
                if (bufferBytes > 0) {
                    drain(json, out); // watchers that wait for memory while they hold some could block each other
                }
                if (!memory.await()) {
                    throw new IOException("the watch ended while it waited for memory");
                }
                charged = tryCharge(source, BUFFERED_BYTES_MAX); // the reservation is for a shared segment
            }
            return charged.get();
        } catch (Problem tooLarge) {
            throw new IOException(tooLarge);
        } finally {
            memory.cancelReservation();
        }
    }

    private Optional<Charged> tryCharge(Source source, int buffered) throws IOException {
        Turns.step(0); // another watcher may render the segment while this one waits for its turn
        Optional<EventSegment> known = find(source.id());
        EventSegment segment = known.isPresent() ? known.get() : render(source);
        int length = segment.json.length;
        if (length == 0 || (buffered + length <= BUFFERED_BYTES_MAX && mayBuffer(buffered + length))) {
            return Optional.of(new Charged(segment, Optional.empty()));
        }
        return shared.use(segment, (1L + copies) * Math.min(length, PIECE_BYTES), memory)
                .map(use -> new Charged(use.message(), Optional.of(use.release())));
    }

    /** The segment with this id, if a watcher has rendered it recently. */
    Optional<EventSegment> find(Optional<Object> id) {
        return id.flatMap(shared::find);
    }

    private EventSegment render(Source source) throws IOException {
        boolean isNewer = view.isEmpty();
        StateView state = view().orElseThrow(() -> new IOException("the node is stopping"));
        if (isNewer && source.revision() < ClusterState.compactionRevision(state)) {
            throw new Overtaken(ClusterState.compactionRevision(state));
        }
        EventSegment segment = source.render().apply(state);
        if (segment.json.length > HeapShare.UNCOUNTED_BYTES) {
            source.id().ifPresent(id -> shared.remember(id, segment));
        }
        return segment;
    }

    private void drain(JsonWriter json, OutputStream out) throws IOException {
        closeView();
        json.drainTo(out);
        out.flush();
        json.shrink(0);
        releaseBuffer();
    }

    private static void writeInPieces(byte[] utf8, OutputStream out) throws IOException {
        for (int from = 0; from < utf8.length; ) {
            int to = endOfPiece(utf8, from);
            out.write(Arrays.copyOfRange(utf8, from, to)); // a response is charged for the whole array
            out.flush();
            from = to;
        }
    }

    /** A WebSocket's frame must not end within a character. */
    private static int endOfPiece(byte[] utf8, int from) {
        int end = Math.min(utf8.length, from + PIECE_BYTES);
        while (end < utf8.length && (utf8[end] & 0xC0) == 0x80) {
            end--;
        }
        return end;
    }

    private void releaseBuffer() {
        if (bufferBytes > 0) {
            memory.heap().release(bufferBytes);
            bufferBytes = 0;
        }
    }

    /** Call this after the buffer has been written. */
    @Override
    public void close() {
        closeView();
        releaseBuffer();
    }
}
