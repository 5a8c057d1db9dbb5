package dev.parley.http.api.poll;

import dev.parley.http.message.AcceptedTypes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Writes a stream of server-sent events. Used by the thread that serves the stream. */
public final class EventWriter {
    /** How long a stream waits for an event before it checks whether the node stops. */
    public static final Duration SLICE = Duration.ofMillis(500);

    /** The longest silence of a stream. After it a comment is sent, which fails when the client is gone. */
    public static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    /** Begins every stream: a client that lost it shall ask again after a second. */
    public static final String RETRY = "retry: 1000\n\n";

    private static final int IDLE_BYTES_MAX = 8 << 10;
    private static final int CHUNK_BYTES = 64 << 10;

    private final OutputStream out;
    private final LongSupplier nanos;
    private final JsonWriter json = new JsonWriter(512);
    private long writtenNanos;

    /** Begins the stream with the time after which a client shall reconnect. */
    public EventWriter(OutputStream out, LongSupplier nanos) throws IOException {
        this(out, nanos, "");
    }

    /**
     * Also sends the position at which the stream begins, so that a client can resume before it has received an event.
     *
     * @param firstId ASCII; an empty id is not sent
     */
    public EventWriter(OutputStream out, LongSupplier nanos, String firstId) throws IOException {
        this.out = out;
        this.nanos = nanos;
        json.ascii(firstId.isEmpty() ? RETRY : RETRY.stripTrailing() + "\nid: " + firstId + "\n\n");
        flush();
    }

    /** Whether the client prefers a stream to a page, as {@code Accept} says. */
    public static boolean isWantedBy(Request request) {
        return new AcceptedTypes(request.headerLines("Accept")).prefers(Answer.EVENTS, Answer.JSON);
    }

    public static Answer answer(Answer.Stream stream) {
        return Answer.of(200).events(stream);
    }

    /**
     * Adds an event, which is sent at once only when much is waiting.
     *
     * @param name ASCII, empty for none
     * @param id ASCII, empty for none
     */
    public void event(String name, String id, Consumer<JsonWriter> data) throws IOException {
        json.ascii(
                (name.isEmpty() ? "" : "event: " + name + "\n") + (id.isEmpty() ? "" : "id: " + id + "\n") + "data: ");
        data.accept(json);
        json.ascii("\n\n");
        if (json.size() >= CHUNK_BYTES) {
            flush();
        }
    }

    /** Whether nothing was sent for {@link #SILENCE_MAX}. */
    public boolean isSilent() {
        return nanos.getAsLong() - writtenNanos >= SILENCE_MAX.toNanos();
    }

    /** Sends the events that were added, or after a long silence a comment. */
    public void flushOrKeepAlive() throws IOException {
        if (json.size() == 0 && isSilent()) {
            json.ascii(": alive\n\n");
        }
        if (json.size() > 0) {
            flush();
        }
    }

    /** Tells the client that the node stops. */
    public void closing() throws IOException {
        event("closing", "", json -> json.object().end());
        flush();
    }

    public void flush() throws IOException {
        json.writeTo(out);
        json.clear(IDLE_BYTES_MAX);
        out.flush();
        writtenNanos = nanos.getAsLong();
    }
}
