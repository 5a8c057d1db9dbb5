package dev.parley.http.cli.bench.load;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads what a server sends on a WebSocket, the answer to the handshake first. One thread. */
final class FrameParser {
    private static final byte[] ACCEPTED = {'1', '0', '1'};
    private static final int STATUS_AT = "HTTP/1.1 ".length();

    /** Gets each whole frame. */
    interface Visitor {
        /** @param payload valid during the call only */
        void frame(int opcode, ByteBuffer payload);
    }

    static final int TEXT = 1;
    static final int CLOSE = 8;
    static final int PING = 9;

    private ByteBuffer unread = ByteBuffer.allocate(4 << 10);
    private boolean open;

    /** Whether the server has taken the handshake. */
    boolean isOpen() {
        return open;
    }

    /** @throws IllegalStateException when the server refused the handshake */
    void read(ByteBuffer arrived, Visitor visitor) {
        if (unread.remaining() < arrived.remaining()) {
            int needed = unread.position() + arrived.remaining();
            unread =
                    ByteBuffer.allocate(Math.max(needed, 2 * unread.capacity())).put(unread.flip());
        }
        unread.put(arrived).flip();
        if (!open) {
            open = handshake();
        }
        while (open && frame(visitor)) {
            // the next one
        }
        unread.compact();
    }

    private boolean handshake() {
        byte[] content = unread.array();
        for (int end = 3; end < unread.limit(); end++) {
            if (content[end] == '\n' && content[end - 2] == '\n') {
                if (!Arrays.equals(ACCEPTED, Arrays.copyOfRange(content, STATUS_AT, STATUS_AT + 3))) {
                    throw new IllegalStateException("the server refused the WebSocket connection: "
                            + new String(content, 0, end).lines().findFirst());
                }
                unread.position(end + 1);
                return true;
            }
        }
        return false;
    }

    private boolean frame(Visitor visitor) {
        if (unread.remaining() < 2) {
            return false;
        }
        int start = unread.position();
        int opcode = unread.get() & 0x0F;
        long length = unread.get() & 0x7F;
        int more = length == 126 ? 2 : length == 127 ? 8 : 0;
        if (unread.remaining() >= more) {
            length = more == 2 ? unread.getShort() & 0xFFFF : more == 8 ? unread.getLong() : length;
            if (unread.remaining() >= length) {
                int end = unread.position() + (int) length;
                visitor.frame(opcode, unread.slice(unread.position(), (int) length));
                unread.position(end);
                return true;
            }
        }
        unread.position(start);
        return false;
    }

    /** A frame from a client. Its mask is zero, so that the payload stays as it is. */
    static ByteBuffer masked(int opcode, byte[] payload) {
        if (payload.length > 0xFFFF) {
            throw new IllegalArgumentException("a WebSocket frame of " + payload.length + " bytes is too large");
        }
        ByteBuffer frame = ByteBuffer.allocate(8 + payload.length).put((byte) (0x80 | opcode));
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else {
            frame.put((byte) (0x80 | 126)).putShort((short) payload.length);
        }
        return frame.putInt(0).put(payload).flip();
    }
}
