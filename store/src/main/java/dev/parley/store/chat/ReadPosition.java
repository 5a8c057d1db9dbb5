package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Malformed;
import java.util.List;

/**
 * The messages of a room that a reader has read. Immutable, and valid on every node.
 *
 * <p>A partition can insert messages before those that were read, so a position lists recent messages by author and number. Each start
 * of a node is another author. To stay small, the position replaces the settled part of the history, into which no member can insert any
 * more, by the id at which that part ends. The count exposes the exceptions: a reader that has reached the end of a room with too low a
 * count has missed messages, which have expired or were inserted by a node that was no member at the time.
 *
 * @param upTo all messages up to this id have been read
 * @param listed the later messages that have been read, and possibly earlier ones; never modified
 * @param listedStampMax no listed message has a higher stamp
 * @param count how many messages have been read, or have been reported as missed
 */
public record ReadPosition(ChatId upTo, Coverage listed, long listedStampMax, long count) {

    /** A position that lists every message, as all positions do below format level 21. */
    public static ReadPosition of(Coverage read) {
        return new ReadPosition(ChatId.LOWEST, read, read.size() == 0 ? 0 : Long.MAX_VALUE, read.size());
    }

    public boolean isCompact() {
        return !upTo.equals(ChatId.LOWEST);
    }

    public boolean contains(ChatMessage message) {
        return !message.id().isAfter(upTo) || listed.contains(message);
    }

    /**
     * @param messages unread messages, which skip no unread message up to {@code settled}
     * @param settled the end of the settled part of the room
     */
    public ReadPosition after(List<ChatMessage> messages, ChatId settled) {
        ChatId end = upTo;
        var list = new Coverage(listed);
        long stampMax = listedStampMax;
        for (ChatMessage message : messages) {
            if (message.id().isAfter(settled)) {
                list.add(message);
                stampMax = Math.max(stampMax, message.id().stamp());
            } else {
                end = message.id();
            }
        }
        return new ReadPosition(end, list, stampMax, count + messages.size());
    }

    /** @param newest the last messages of the room, oldest first, all of which this position contains */
    public ReadPosition before(List<ChatMessage> newest) {
        var unread = new Coverage();
        newest.forEach(unread::add);
        ChatId end = newest.isEmpty() || newest.getFirst().id().isAfter(upTo)
                ? upTo
                : newest.getFirst().id().predecessor();
        return new ReadPosition(end, listed.minus(unread), listedStampMax, count - newest.size());
    }

    /** Skips the messages that the room has dropped. The count rises if the reader had not read all of them. */
    ReadPosition afterDropped(RoomState.Held room, ReadPosition end) {
        if (!room.floor().isAfter(upTo)) {
            return this;
        }
        var known = new Coverage(listed);
        known.addAll(room.forgotten());
        return isCompact() || end.isCompact()
                ? new ReadPosition(
                        room.floor(), listed.minus(room.forgotten()), listedStampMax, Math.max(count, known.size()))
                : of(known);
    }

    /**
     * The position of a reader that finds no further message on a node. The count rises if the reader has missed messages.
     *
     * @param known all messages that this node knows
     * @param end the position after those messages
     */
    ReadPosition atEnd(Coverage known, ReadPosition end) {
        // The node has everything in its settled part, so unknown messages from that part have been deleted.
        Coverage elsewhere = listedStampMax <= end.upTo.stamp() ? new Coverage() : listed.minus(known);
        long expected = end.count + elsewhere.size();
        if (upTo.isAfter(end.upTo)) {
            return new ReadPosition(upTo, listed, listedStampMax, Math.max(count, expected));
        }
        if (elsewhere.size() == 0) {
            return end;
        }
        elsewhere.addAll(end.listed);
        return new ReadPosition(end.upTo, elsewhere, Math.max(listedStampMax, end.listedStampMax), expected);
    }

    public void writeTo(BinaryWriter out) {
        upTo.writeTo(out);
        listed.writeTo(out);
        out.i64(listedStampMax).i64(count);
    }

    /** @throws Malformed if the input is no position */
    public static ReadPosition read(BinaryReader in) {
        var position = new ReadPosition(ChatId.read(in), Coverage.read(in), in.i64(), in.i64());
        if (position.upTo.stamp() <= 0 || position.count < 0) {
            throw new Malformed("a position needs a positive stamp, and a count that is not negative");
        }
        return position;
    }
}
