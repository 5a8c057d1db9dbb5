package dev.parley.http.cli.bench.load;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of one gRPC connection: turns calls into HTTP/2 frames, and frames into responses. It does no I/O and has no thread.
 *
 * <p>The load generator shares its processors with the stores, so a general gRPC library would dilute every ratio. This class still sends
 * what etcd's Go client sends: many streams on one connection, the same headers from HPACK's dynamic table, DATA after HEADERS within the
 * server's flow control windows, and the WINDOW_UPDATE and PING with which grpc-go estimates the bandwidth whenever data arrives.
 *
 * <p>Response headers are not decoded. A call that fails has no complete response message, which is how callers recognise the failure.
 */
final class GrpcSession {
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int FRAME_BYTES_MAX = 16 << 10;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int ACK = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int SETTING_BYTES = 6;
    private static final int MESSAGE_HEADER_BYTES = 5;
    private static final int DEFAULT_WINDOW_BYTES = (1 << 16) - 1;

    /** The size up to which grpc-go grows its windows. */
    private static final int RECEIVE_WINDOW_BYTES = 16 << 20;

    /** Far above any response of a load; a larger length means that the peer is not a gRPC server. */
    private static final int MESSAGE_BYTES_MAX = 64 << 20;

    private static final long BANDWIDTH_PING = 0x0204_1010_090E_0707L;

    /** HPACK's first index after the static table. */
    private static final int NEWEST_HEADER = 62;

    /** Receives the responses of one call. */
    interface Listener {
        void message(byte[] message) throws IOException;

        /** The server has ended or reset the stream. */
        void ended();
    }

    private static final class Stream {
        private final int id;
        private final Listener listener;
        private final boolean isUnary;
        private final ByteBuffer unsent;
        private final ByteBuffer messageHeader = ByteBuffer.allocate(MESSAGE_HEADER_BYTES);
        private @Nullable ByteBuffer message;
        private long sendWindow;
        private int unacknowledgedBytes;

        Stream(int id, Listener listener, boolean isUnary, ByteBuffer unsent, long sendWindow) {
            this.id = id;
            this.listener = listener;
            this.isUnary = isUnary;
            this.unsent = unsent;
            this.sendWindow = sendWindow;
        }
    }

    private final String authority;
    private final Map<Integer, Stream> streams = new HashMap<>();
    private final ArrayDeque<Stream> blocked = new ArrayDeque<>();

    /** The values in the server's dynamic table, oldest first. The few that a load uses never fill the table. */
    private final List<String> indexedHeaders = new ArrayList<>();

    private ByteBuffer outgoing = ByteBuffer.allocate(512);
    private int nextStreamId = 1;
    private long sendWindow = DEFAULT_WINDOW_BYTES;
    private int initialSendWindow = DEFAULT_WINDOW_BYTES;
    private int unacknowledgedBytes;
    private boolean isPingOutstanding;

    GrpcSession(String authority) {
        this.authority = authority;
        outgoing.put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(SETTING_BYTES, SETTINGS, 0, 0).putShort(INITIAL_WINDOW_SIZE).putInt(RECEIVE_WINDOW_BYTES);
        frame(4, WINDOW_UPDATE, 0, 0).putInt(RECEIVE_WINDOW_BYTES - DEFAULT_WINDOW_BYTES);
    }

    /** The bytes to send are those before the buffer's position. The caller removes what it has sent. */
    ByteBuffer outgoing() {
        return outgoing;
    }

    /** Starts a call that has one request. */
    void call(String path, MessageLite request, Listener listener) {
        open(path, List.of(request), true, listener);
    }

    /** Starts a call whose request stream stays open, as that of a watch does. */
    void stream(String path, List<? extends MessageLite> requests, Listener listener) {
        open(path, requests, false, listener);
    }

    private void open(String path, List<? extends MessageLite> requests, boolean isUnary, Listener listener) {
        int size = 0;
        for (MessageLite request : requests) {
            size += MESSAGE_HEADER_BYTES + request.getSerializedSize();
        }
        ByteBuffer body = ByteBuffer.allocate(size);
        for (MessageLite request : requests) {
            body.put((byte) 0).putInt(request.getSerializedSize()).put(request.toByteArray());
        }
        var stream = new Stream(nextStreamId, listener, isUnary, body.flip(), initialSendWindow);
        nextStreamId += 2;
        streams.put(stream.id, stream);
        writeHeaders(stream.id, path);
        if (!blocked.isEmpty() || !writeData(stream)) {
            blocked.add(stream);
            resumeBlocked();
        }
    }

    private void writeHeaders(int streamId, String path) {
        reserve(FRAME_HEADER_BYTES + 128 + path.length() + authority.length());
        int start = outgoing.position();
        frame(0, HEADERS, END_HEADERS, streamId).put((byte) 0x83).put((byte) 0x86); // POST, http
        header(":path", path);
        header(":authority", authority);
        header("content-type", "application/grpc");
        header("user-agent", "parley-bench");
        header("te", "trailers");
        outgoing.putShort(start + 1, (short) (outgoing.position() - start - FRAME_HEADER_BYTES));
    }

    private void header(String name, String value) {
        int position = indexedHeaders.indexOf(value);
        if (position >= 0) {
            outgoing.put((byte) (0x80 | (NEWEST_HEADER + indexedHeaders.size() - 1 - position)));
            return;
        }
        indexedHeaders.add(value);
        outgoing.put((byte) 0x40);
        literal(name);
        literal(value);
    }

    private void literal(String text) {
        int length = text.length();
        outgoing.put((byte) Math.min(length, 0x7F));
        if (length >= 0x7F) {
            for (length -= 0x7F; length >= 0x80; length >>= 7) {
                outgoing.put((byte) (length | 0x80));
            }
            outgoing.put((byte) length);
        }
        outgoing.put(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** @return whether the windows had room for the rest of the request */
    private boolean writeData(Stream stream) {
        ByteBuffer unsent = stream.unsent;
        while (unsent.hasRemaining()) {
            long window = Math.min(sendWindow, stream.sendWindow);
            int length = (int) Math.min(window, Math.min(unsent.remaining(), FRAME_BYTES_MAX));
            if (length <= 0) {
                return false;
            }
            int flags = stream.isUnary && length == unsent.remaining() ? END_STREAM : 0;
            frame(length, DATA, flags, stream.id).put(unsent.array(), unsent.position(), length);
            unsent.position(unsent.position() + length);
            sendWindow -= length;
            stream.sendWindow -= length;
        }
        return true;
    }

    private void resumeBlocked() {
        if (sendWindow > 0 && !blocked.isEmpty()) {
            blocked.removeIf(stream -> !streams.containsKey(stream.id) || writeData(stream));
        }
    }

    /** Writes a frame's header, and returns the buffer with room for the payload. */
    private ByteBuffer frame(int length, int type, int flags, int streamId) {
        reserve(FRAME_HEADER_BYTES + length);
        return outgoing.putInt(length << 8 | type).put((byte) flags).putInt(streamId);
    }

    private void reserve(int bytes) {
        if (outgoing.remaining() < bytes) {
            outgoing = ByteBuffer.allocate(2 * (outgoing.position() + bytes)).put(outgoing.flip());
        }
    }

    /** Consumes the complete frames in {@code incoming}. Listeners may start new calls meanwhile. */
    void receive(ByteBuffer incoming) throws IOException {
        while (incoming.remaining() >= FRAME_HEADER_BYTES) {
            int start = incoming.position();
            int length = incoming.getInt(start) >>> 8;
            if (length > FRAME_BYTES_MAX) {
                throw new IOException("the server does not speak HTTP/2");
            }
            if (incoming.remaining() < FRAME_HEADER_BYTES + length) {
                return;
            }
            incoming.position(start + FRAME_HEADER_BYTES + length);
            ByteBuffer payload = incoming.slice(start + FRAME_HEADER_BYTES, length);
            onFrame(incoming.get(start + 3), incoming.get(start + 4), incoming.getInt(start + 5), payload);
        }
    }

    private void onFrame(int type, int flags, int streamId, ByteBuffer payload) throws IOException {
        switch (type) {
            case DATA -> onData(streamId, payload);
            case SETTINGS -> onSettings(flags, payload);
            case PING -> onPing(flags, payload);
            case WINDOW_UPDATE -> onWindowUpdate(streamId, payload.getInt());
            case GOAWAY -> throw new IOException("the server closed the connection");
            default -> {}
        }
        if (type == RST_STREAM || ((type == DATA || type == HEADERS) && (flags & END_STREAM) != 0)) {
            Stream stream = streams.remove(streamId);
            if (stream != null) {
                stream.listener.ended();
            }
        }
    }

    private void onData(int streamId, ByteBuffer payload) throws IOException {
        int length = payload.remaining();
        if (length == 0) {
            return;
        }
        unacknowledgedBytes += length;
        if (!isPingOutstanding || unacknowledgedBytes >= RECEIVE_WINDOW_BYTES / 4) {
            frame(4, WINDOW_UPDATE, 0, 0).putInt(unacknowledgedBytes);
            unacknowledgedBytes = 0;
        }
        if (!isPingOutstanding) {
            frame(8, PING, 0, 0).putLong(BANDWIDTH_PING);
            isPingOutstanding = true;
        }
        Stream stream = streams.get(streamId);
        if (stream == null) {
            return;
        }
        stream.unacknowledgedBytes += length;
        if (stream.unacknowledgedBytes >= RECEIVE_WINDOW_BYTES / 4) {
            frame(4, WINDOW_UPDATE, 0, streamId).putInt(stream.unacknowledgedBytes);
            stream.unacknowledgedBytes = 0;
        }
        while (payload.hasRemaining()) {
            assemble(stream, payload);
        }
    }

    /** Takes bytes up to the end of one message. */
    private static void assemble(Stream stream, ByteBuffer payload) throws IOException {
        ByteBuffer message = stream.message;
        if (message == null) {
            if (!fill(stream.messageHeader, payload)) {
                return;
            }
            int length = stream.messageHeader.clear().getInt(1);
            if (length < 0 || length > MESSAGE_BYTES_MAX) {
                throw new IOException("a response of " + Integer.toUnsignedString(length) + " bytes is too large");
            }
            message = ByteBuffer.allocate(length);
            stream.message = message;
        }
        if (fill(message, payload)) {
            stream.message = null;
            stream.listener.message(message.array());
        }
    }

    /** @return whether {@code target} is full */
    private static boolean fill(ByteBuffer target, ByteBuffer source) {
        int length = Math.min(target.remaining(), source.remaining());
        source.get(target.array(), target.position(), length);
        return !target.position(target.position() + length).hasRemaining();
    }

    private void onSettings(int flags, ByteBuffer payload) {
        if ((flags & ACK) != 0) {
            return;
        }
        while (payload.remaining() >= SETTING_BYTES) {
            short name = payload.getShort();
            int value = payload.getInt();
            if (name == INITIAL_WINDOW_SIZE) {
                int growth = value - initialSendWindow;
                streams.values().forEach(stream -> stream.sendWindow += growth);
                initialSendWindow = value;
            }
        }
        frame(0, SETTINGS, ACK, 0);
        resumeBlocked();
    }

    private void onPing(int flags, ByteBuffer payload) {
        if ((flags & ACK) == 0) {
            frame(8, PING, ACK, 0).putLong(payload.getLong());
        } else {
            isPingOutstanding = false;
        }
    }

    private void onWindowUpdate(int streamId, int bytes) {
        Stream stream = streams.get(streamId);
        if (streamId == 0) {
            sendWindow += bytes;
        } else if (stream != null) {
            stream.sendWindow += bytes;
        }
        resumeBlocked();
    }
}
