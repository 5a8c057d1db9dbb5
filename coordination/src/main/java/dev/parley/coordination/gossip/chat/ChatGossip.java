package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What nodes tell each other about chat. */
sealed interface ChatGossip {
    int ROOMS_MAX = 100_000;

    /**
     * A message of the receiver that is on the sender's disk.
     *
     * @param stamp no other life of the receiver's node used it, as it may have used the sequence
     */
    record Kept(String room, long stamp) {}

    /** New messages of the sender, to be kept and acknowledged. */
    record Live(List<ChatMessage> messages) implements ChatGossip {}

    record Acknowledged(List<Kept> kept) implements ChatGossip {}

    /**
     * A hash over all rooms: while it is equal there is nothing to compare.
     *
     * @param clock the sender writes nothing with this stamp or a lower one any more
     * @param complete up to which stamp the sender has everything
     */
    record Digest(long clock, long complete, Bytes hash) implements ChatGossip {}

    /**
     * What the sender has; please send what it lacks. Of many rooms it is told in parts, for a message has its limit.
     *
     * @param clock as in {@link Digest}
     * @param after only rooms behind this one are meant; empty: from the first one on
     * @param upTo and only up to this one; empty: all the others
     */
    record Have(long clock, String after, String upTo, SortedMap<String, RoomState.Held> rooms) implements ChatGossip {
        boolean isAbout(String room) {
            return room.compareTo(after) > 0 && (upTo.isEmpty() || room.compareTo(upTo) <= 0);
        }

        Coverage coverageOf(String room) {
            return rooms.getOrDefault(room, RoomState.Held.nothing()).coverage();
        }
    }

    /** What the receiver lacks. @param more whether that is not all */
    record Missing(List<ChatMessage> messages, boolean more) implements ChatGossip {}

    /** A message of any node whose post a client has repeated, to be kept and confirmed. Exists from format level 26. */
    record Repeated(ChatMessage message) implements ChatGossip {}

    /** The reply to {@link Repeated}. Unlike {@link Kept}, it can name the message of any author. */
    record Confirmed(String room, ChatId id) implements ChatGossip {}

    default Bytes encode() {
        BinaryWriter out = new BinaryWriter(512);
        switch (this) {
            case Live(List<ChatMessage> messages) -> {
                out.u8(1).i32(messages.size());
                messages.forEach(message -> message.writeTo(out));
            }
            case Acknowledged(List<Kept> kept) -> {
                out.u8(2).i32(kept.size());
                kept.forEach(one -> out.text(one.room()).i64(one.stamp()));
            }
            case Digest(long clock, long complete, Bytes hash) ->
                out.u8(3).i64(clock).i64(complete).raw(hash.unsafeArray());
            case Have(long clock, String after, String upTo, var rooms) -> {
                out.u8(4).i64(clock).text(after).text(upTo).i32(rooms.size());
                rooms.forEach((room, held) -> held.writeTo(out.text(room)));
            }
            case Missing(List<ChatMessage> messages, boolean more) -> {
                out.u8(5).flag(more).i32(messages.size());
                messages.forEach(message -> message.writeTo(out));
            }
            case Repeated(ChatMessage message) -> message.writeTo(out.u8(6));
            case Confirmed(String room, ChatId id) -> id.writeTo(out.u8(7).text(room));
        }
        return out.toBytes();
    }

    /** @throws Malformed when it is none */
    static ChatGossip decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        return switch (in.u8()) {
            case 1 -> new Live(in.list(content.size(), () -> ChatMessage.read(in)));
            case 2 -> new Acknowledged(in.list(content.size(), () -> new Kept(in.text(), in.i64())));
            case 3 -> new Digest(in.i64(), in.i64(), in.rest());
            case 4 -> {
                long clock = in.i64();
                String after = in.text();
                String upTo = in.text();
                SortedMap<String, RoomState.Held> rooms = new TreeMap<>();
                int count = in.count(ROOMS_MAX);
                for (int i = 0; i < count; i++) {
                    rooms.put(in.text(), RoomState.Held.read(in));
                }
                yield new Have(clock, after, upTo, rooms);
            }
            case 5 -> {
                boolean more = in.flag();
                yield new Missing(in.list(content.size(), () -> ChatMessage.read(in)), more);
            }
            case 6 -> new Repeated(ChatMessage.read(in));
            case 7 -> new Confirmed(in.text(), ChatId.read(in));
            default -> throw new Malformed("unknown chat message type");
        };
    }
}
