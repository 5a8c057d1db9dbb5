package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;

/** What a journal holds, one after the other, numbered from 1 on. */
public sealed interface ChatEntry {
    record Posted(ChatMessage message) implements ChatEntry {}

    /** The node's Lamport clock may be as high as this, though no message tells. */
    record Clock(long stamp) implements ChatEntry {}

    /** Exists from format level 16. */
    record Erased(Erasure erasure) implements ChatEntry {}

    default Bytes encode(long index) {
        BinaryWriter out = new BinaryWriter(256).i64(index);
        switch (this) {
            case Posted(ChatMessage message) -> message.writeTo(out.u8(1));
            case Clock(long stamp) -> out.u8(2).i64(stamp);
            case Erased(Erasure erasure) -> erasure.writeTo(out.u8(3));
        }
        return out.toBytes();
    }

    /** @throws Malformed when it is none */
    static ChatEntry read(BinaryReader in) {
        ChatEntry entry =
                switch (in.u8()) {
                    case 1 -> new Posted(ChatMessage.read(in));
                    case 2 -> new Clock(in.i64());
                    case 3 -> new Erased(Erasure.read(in));
                    default -> throw new Malformed("unknown type of chat journal entry");
                };
        in.expectEnd();
        return entry;
    }
}
