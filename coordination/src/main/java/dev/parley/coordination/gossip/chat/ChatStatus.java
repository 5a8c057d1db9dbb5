package dev.parley.coordination.gossip.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.List;

/**
 * How far one node's copy of the chat can be relied on.
 *
 * @param missing the number of messages that the node is known to lack; there may be more
 * @param waitingFor the members whose messages the node may lack
 */
public record ChatStatus(State state, long missing, List<String> waitingFor) {

    public static final ChatStatus CURRENT = new ChatStatus(State.CURRENT, 0, List.of());
    static final ChatStatus UNPURGED = new ChatStatus(State.UNPURGED, 0, List.of());

    /** The order is part of the protocol between nodes. */
    public enum State {
        CURRENT,
        /** The node began empty, and its first copy advances. */
        COPYING,
        /** The node began empty, and its first copy cannot advance, usually because a member is down. */
        INCOMPLETE,
        /** The node does not get the messages of a member that it can reach. */
        STALLED,
        /** The node cannot write or read its chat history. */
        FAILED,
        /** The node is current, but has failed for an hour to purge removed messages from its disk. */
        UNPURGED
    }

    Bytes encode() {
        // Earlier releases refuse a state that they do not know, but ignore what follows a report.
        State known = state == State.UNPURGED ? State.CURRENT : state;
        BinaryWriter out = new BinaryWriter(32).u8(known.ordinal()).i64(missing).i32(waitingFor.size());
        waitingFor.forEach(out::text);
        if (state == State.UNPURGED) {
            out.flag(true);
        }
        return out.toBytes();
    }

    static ChatStatus decode(Bytes content) {
        var in = new BinaryReader(content);
        int state = in.u8();
        if (state >= State.values().length) {
            throw new Malformed("unknown state of a node's chat");
        }
        var status = new ChatStatus(State.values()[state], in.i64(), in.list(content.size(), in::text));
        return !in.isAtEnd() && in.flag() ? UNPURGED : status;
    }
}
