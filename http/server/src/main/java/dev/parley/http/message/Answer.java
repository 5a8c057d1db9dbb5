package dev.parley.http.message;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The answer to one request, without the headers that every answer has. Used by one thread. */
public final class Answer {
    public static final String JSON = "application/json";
    public static final String NDJSON = "application/x-ndjson";
    public static final String EVENTS = "text/event-stream";
    public static final String REVISION = "Parley-Revision";

    /** Writes a body whose size is not known before. The status and the headers are sent by then. Always closed. */
    public interface Stream extends AutoCloseable {
        void writeTo(OutputStream out) throws IOException;

        /**
         * Writes what there is now. A body that waits most of the time implements it, so that it needs no thread while it waits.
         *
         * @param again must be run once, on any thread, when there may be more to write
         * @return false at the end of the body; true when {@code again} will be run, and then the caller may already be running it
         */
        default boolean writeNext(OutputStream out, Runnable again) throws IOException {
            writeTo(out);
            return false;
        }

        @Override
        void close();
    }

    private static final byte[] NOTHING = {};

    private final int status;
    private final List<String> headers = new ArrayList<>(16);
    private byte[] body = NOTHING;
    private Optional<Stream> stream = Optional.empty();
    private boolean lasting;
    private boolean ofMessages;
    private boolean unbuffered;
    private Optional<WebSocketHandler> socket = Optional.empty();
    private boolean revisionKnown;
    private long tag;

    /**
     * Ends a stream of {@link #events} normally, and then closes its connection. Behind a proxy that balances connections, a client would
     * otherwise reconnect to the same node.
     */
    public static final class Dismissal extends IOException {
        private static final long serialVersionUID = 1;
    }

    private Answer(int status) {
        this.status = status;
    }

    public static Answer of(int status) {
        return new Answer(status);
    }

    public static Answer json(int status, JsonWriter json) {
        return of(status).body(JSON, json.toBytes());
    }

    /** Sets a header, in place of a former one of this name: no header comes twice. */
    public Answer header(String name, String value) {
        int at = 0;
        while (at < headers.size() && !headers.get(at).equalsIgnoreCase(name)) {
            at += 2;
        }
        if (at < headers.size()) {
            headers.set(at + 1, value);
        } else {
            headers.add(name);
            headers.add(value);
        }
        revisionKnown |= name.equals(REVISION);
        return this;
    }

    /** The value of a header that was set. */
    public Optional<String> header(String name) {
        for (int i = 0; i < headers.size(); i += 2) {
            if (headers.get(i).equalsIgnoreCase(name)) {
                return Optional.of(headers.get(i + 1));
            }
        }
        return Optional.empty();
    }

    public Answer header(String name, long value) {
        return header(name, Long.toString(value));
    }

    /** The store revision that the answer reflects. */
    public Answer revision(long revision) {
        return header(REVISION, revision);
    }

    /** For a body that changes only with this revision. A read that names it in {@code If-None-Match} gets 304. */
    public Answer etag(long modRevision) {
        tag = modRevision;
        return etagForWrites(modRevision);
    }

    /**
     * For a body with a status that changes without this revision, such as a quota's usage. The tag serves conditional writes, which must not
     * fail because of such a change. It does not prove that the client has the body, so a read never gets 304.
     */
    public Answer etagForWrites(long modRevision) {
        return header("ETag", "\"" + modRevision + "\"");
    }

    /** The revision that was given to {@link #etag}; 0 when there is none. */
    public long tag() {
        return tag;
    }

    /** This answer as 304, for a client that has the body already. */
    public Answer notModified() {
        Answer same = of(304);
        for (int i = 0; i < headers.size(); i += 2) {
            if (!headers.get(i).equals("Content-Type")) {
                same.header(headers.get(i), headers.get(i + 1));
            }
        }
        return same;
    }

    public Answer body(String contentType, byte[] content) {
        header("Content-Type", contentType);
        body = content;
        return this;
    }

    /** A body that a client wrote. Its headers keep a browser from running it as a page of this origin. */
    public Answer stored(String contentType, byte[] content) {
        return body(contentType, content)
                .header("X-Content-Type-Options", "nosniff")
                .header("Content-Security-Policy", "sandbox");
    }

    public Answer stream(String contentType, Stream content) {
        header("Content-Type", contentType);
        stream = Optional.of(content);
        return this;
    }

    /** Server-sent events: a stream that lasts until client or node end it, and waits most of the time. */
    public Answer events(Stream content) {
        lasting = true;
        return header("Cache-Control", "no-store").header("X-Accel-Buffering", "no").stream(EVENTS, content);
    }

    /** A stream of which the client takes each write for a message. */
    public Answer messages(String contentType, Stream content) {
        ofMessages = true;
        return header("X-Accel-Buffering", "no").stream(contentType, content);
    }

    /** A stream that gathers its own output, so that thousands of them can wait without a buffer each. */
    public Answer unbuffered(String contentType, Stream content) {
        unbuffered = true;
        return stream(contentType, content);
    }

    /** Turns the connection into a WebSocket. @throws Problem when the request is no well-formed handshake */
    public static Answer socket(Request request, WebSocketHandler handler) {
        WebSocketHandshake.require(request);
        Answer answer = of(101).header("Content-Type", "text/plain"); // has no meaning, but was always sent
        answer.socket = Optional.of(handler);
        return answer;
    }

    /** The same answer, whose stream or socket is another one around the former. */
    public Answer guarded(UnaryOperator<Stream> aroundStream, UnaryOperator<WebSocketHandler> aroundSocket) {
        stream = stream.map(aroundStream);
        socket = socket.map(aroundSocket);
        return this;
    }

    public int status() {
        return status;
    }

    /** Names and values in turn. */
    public List<String> headers() {
        return headers;
    }

    public byte[] body() {
        return body;
    }

    public Optional<Stream> stream() {
        return stream;
    }

    /** Whether all of the answer is there, with nothing to be written later. */
    public boolean isWhole() {
        return stream.isEmpty() && socket.isEmpty();
    }

    /** Whether the stream waits most of the time, see {@link #events}. */
    public boolean isLasting() {
        return lasting;
    }

    /** See {@link #unbuffered(String, Stream)}. */
    public boolean isUnbuffered() {
        return unbuffered;
    }

    /** See {@link #messages}. */
    public boolean isOfMessages() {
        return ofMessages;
    }

    public Optional<WebSocketHandler> socket() {
        return socket;
    }

    /** Whether the answer names a store revision. */
    public boolean isRevisionKnown() {
        return revisionKnown;
    }
}
