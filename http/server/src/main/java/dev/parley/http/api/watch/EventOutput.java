package dev.parley.http.api.watch;

import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.SharedMessages;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.turns.Turns;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/** Where a watch writes the events of a revision. Watchers share the bytes of a large event, and copy only one piece at a time. */
public record EventOutput(OutputStream out, StreamMemory memory, SharedMessages<byte[]> shared) {
    static final int PIECE_BYTES = 32 << 10;

    /**
     * Writes the buffer and then a large event, as the next element of an array. Waits if there is no memory for the event.
     *
     * @param key equal for events with the same JSON
     */
    void writeLarge(JsonWriter json, Object key, Supplier<byte[]> render) throws IOException {
        json.rendered(new byte[0]).drainTo(out); // with the comma
        SharedMessages.Use<byte[]> use = acquire(key, render);
        try {
            byte[] event = use.message();
            for (int from = 0; from < event.length; ) {
                int to = endOfPiece(event, from);
                out.write(Arrays.copyOfRange(event, from, to)); // a response is charged for the whole array
                from = to;
            }
        } finally {
            use.release().run();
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

    private SharedMessages.Use<byte[]> acquire(Object key, Supplier<byte[]> render) throws IOException {
        try {
            do {
                Optional<SharedMessages.Use<byte[]>> use = tryAcquire(key, render);
                if (use.isPresent()) {
                    return use.get();
                }
            } while (memory.await());
            throw new IOException("the watch ended while it waited for memory");
        } catch (Problem tooLarge) {
            throw new IOException(tooLarge);
        } finally {
            memory.cancelReservation();
        }
    }

    private Optional<SharedMessages.Use<byte[]>> tryAcquire(Object key, Supplier<byte[]> render) {
        Turns.step(0); // another watcher may render the event while this one waits for its turn
        byte[] event = shared.find(key).orElseGet(render);
        return shared.use(key, event.length, PIECE_BYTES, () -> event, memory);
    }
}
