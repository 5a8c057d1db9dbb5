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
        FAILED
    }

    Bytes encode() {
        BinaryWriter out = new BinaryWriter(32).u8(state.ordinal()).i64(missing).i32(waitingFor.size());
        waitingFor.forEach(out::text);
        return out.toBytes();
    }

    static ChatStatus decode(Bytes content) {
        var in = new BinaryReader(content);
        int state = in.u8();
        if (state >= State.values().length) {
            throw new Malformed("unknown state of a node's chat");
        }
        return new ChatStatus(State.values()[state], in.i64(), in.list(content.size(), in::text));
    }
}
