package dev.parley.http.cli.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * The calls of one connection, as frames of HTTP/2. It knows as much of HTTP/2 as unary calls with short messages need, so that it takes little
 * of the processor time that the measured node could have.
 */
final class GrpcCalls {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int ACKNOWLEDGED = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static final int FRAME_HEAD_BYTES = 9;
    private static final int FRAME_BYTES_MAX = 16 << 10;
    private static final int MESSAGE_HEAD_BYTES = 5;

    /** What may be sent without a window update, at the beginning. */
    private static final int WINDOW_BYTES = (1 << 16) - 1;

    /** So much more may the node send before the next update. */
    private static final int RECEIVE_BYTES = 1 << 30;

    /** A call that waits for its answer. */
    private static final class Call {
        private final long sentAtNanos;
        private boolean hasMessage;

        Call(long sentAtNanos) {
            this.sentAtNanos = sentAtNanos;
        }
    }

    private final Requests requests;
    private final Tally tally;
    private final byte[] firstHead;
    private final ByteBuffer incoming = ByteBuffer.allocate(4 * FRAME_BYTES_MAX);
    private final ByteBuffer outgoing = ByteBuffer.allocate(8 * FRAME_BYTES_MAX).flip();
    private final Map<Integer, Call> calls = new HashMap<>();
    private int idle;
    private int nextStream = 1;
    private long sendWindow = WINDOW_BYTES;
    private long received;

    /** @param streams calls under way at any time */
    GrpcCalls(InetSocketAddress target, BenchPlan.Workload workload, int streams, Requests requests, Tally tally) {
        this.idle = streams;
        this.requests = requests;
        this.tally = tally;
        this.firstHead = head(
                "/etcdserverpb.KV/" + (workload == BenchPlan.Workload.PUT ? "Put" : "Range"),
                target.getHostString() + ":" + target.getPort());
        outgoing.compact();
        outgoing.put("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        frame(0, SETTINGS, 0, 0);
        allow(RECEIVE_BYTES);
        outgoing.flip();
    }

    // -- sending --------------------------------------------------------------------------------------------------

    private void frame(int length, int type, int flags, int stream) {
        outgoing.put((byte) (length >> 16)).putShort((short) length);
        outgoing.put((byte) type).put((byte) flags).putInt(stream);
    }

    private void allow(int bytes) {
        frame(4, WINDOW_UPDATE, 0, 0);
        outgoing.putInt(bytes);
    }

    /** The headers of the first call. The node remembers the last four, so that later calls only name their places. */
    private static byte[] head(String path, String authority) {
        ByteBuffer head = ByteBuffer.allocate(256);
        head.put((byte) 0x83).put((byte) 0x86); // POST, http
        text(head.put((byte) 0x44), path);
        text(head.put((byte) 0x41), authority);
        text(head.put((byte) 0x5F), "application/grpc"); // the content type
        text(text(head.put((byte) 0x40), "te"), "trailers");
        byte[] bytes = new byte[head.position()];
        head.flip().get(bytes);
        return bytes;
    }

    private static final byte[] LATER_HEAD = {
        (byte) 0x83, (byte) 0x86, (byte) 0xC1, (byte) 0xC0, (byte) 0xBF, (byte) 0xBE
    };

    private static ByteBuffer text(ByteBuffer to, String text) {
        return to.put((byte) text.length()).put(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Begins as many calls as may be under way, and returns what is to be sent. */
    ByteBuffer outgoing(long now) {
        outgoing.compact();
        while (idle > 0 && outgoing.remaining() > 2 * FRAME_BYTES_MAX && sendWindow >= FRAME_BYTES_MAX) {
            idle--;
            begin(now);
        }
        return outgoing.flip();
    }

    private void begin(long now) {
        byte[] head = nextStream == 1 ? firstHead : LATER_HEAD;
        frame(head.length, HEADERS, END_HEADERS, nextStream);
        outgoing.put(head);
        byte[] message = requests.message();
        int length = MESSAGE_HEAD_BYTES + message.length;
        frame(length, DATA, END_STREAM, nextStream);
        outgoing.put((byte) 0).putInt(message.length).put(message);
        sendWindow -= length;
        calls.put(nextStream, new Call(now));
        nextStream += 2;
    }

    // -- receiving ------------------------------------------------------------------------------------------------

    ByteBuffer incoming() {
        return incoming;
    }

    /** Takes the frames that have come. */
    void read(long now) throws IOException {
        incoming.flip();
        outgoing.compact();
        while (incoming.remaining() >= FRAME_HEAD_BYTES) {
            int start = incoming.position();
            int length = (incoming.get(start) & 0xFF) << 16 | incoming.getShort(start + 1) & 0xFFFF;
            if (incoming.remaining() < FRAME_HEAD_BYTES + length) {
                break;
            }
            incoming.position(start + FRAME_HEAD_BYTES);
            take(incoming.get(start + 3), incoming.get(start + 4), incoming.getInt(start + 5), length, now);
            incoming.position(start + FRAME_HEAD_BYTES + length);
        }
        incoming.compact();
        outgoing.flip();
    }

    private void take(int type, int flags, int stream, int length, long now) throws IOException {
        switch (type) {
            case DATA -> {
                Call call = calls.get(stream);
                if (call != null && length > 0) {
                    call.hasMessage = true;
                }
                received += length;
                if (received > RECEIVE_BYTES / 2) {
                    allow((int) received);
                    received = 0;
                }
                endIf((flags & END_STREAM) != 0, stream, now);
            }
            case HEADERS -> endIf((flags & END_STREAM) != 0, stream, now);
            case RESET -> endIf(true, stream, now);
            case SETTINGS -> {
                if ((flags & ACKNOWLEDGED) == 0) {
                    frame(0, SETTINGS, ACKNOWLEDGED, 0);
                }
            }
            case PING -> {
                if ((flags & ACKNOWLEDGED) == 0) {
                    frame(length, PING, ACKNOWLEDGED, 0);
                    outgoing.putLong(incoming.getLong());
                }
            }
            case GO_AWAY -> throw new IOException("the node ends the connection");
            case WINDOW_UPDATE -> sendWindow += stream == 0 ? incoming.getInt() : 0;
            default -> {} // nothing that these calls need
        }
    }

    /** Only a call that succeeded has an answer. The trailers need not be read to know it. */
    private void endIf(boolean ended, int stream, long now) {
        Call call = ended ? calls.remove(stream) : null;
        if (call == null) {
            return;
        }
        idle++;
        if (call.hasMessage) {
            tally.succeeded(call.sentAtNanos, now, 1);
        } else {
            tally.failed("call", 1);
        }
    }
}
