package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * What brings a backup's copy of a room up to date. Applying a change twice, or to a copy that is ahead already, does no harm.
 *
 * @param erased the messages that were deleted with the room
 * @param floor as in {@link RoomState#adopt}; {@link ChatId#LOWEST} if it has not risen
 * @param forgotten the messages that the room has dropped since
 */
public record RoomChange(Erasure erased, ChatId floor, Coverage forgotten, List<ChatMessage> messages) {

    /**
     * @param copy what the backup has
     * @param own what the node has
     * @param isDeleted whether a message that the node lacks has been deleted, rather than being on its way
     * @param messages the next ones that the backup lacks
     */
    public static RoomChange between(
            String room,
            RoomState.Held copy,
            RoomState.Held own,
            BiPredicate<Author, Long> isDeleted,
            List<ChatMessage> messages) {
        // A deletion takes an author's lowest numbers, so the absence of higher ones never counts as one.
        SortedMap<Author, Long> erased = new TreeMap<>();
        copy.coverage().numbers().forEach((author, copied) -> {
            NumberRanges known = own.coverage().numbers().get(author);
            long upTo = known == null ? copied.last() : Math.min(copied.last(), known.first() - 1);
            if (upTo >= copied.first() && isDeleted.test(author, upTo)) {
                erased.put(author, upTo);
            }
        });
        return new RoomChange(
                new Erasure(room, erased),
                own.floor().isAfter(copy.floor()) ? own.floor() : ChatId.LOWEST,
                own.forgotten().minus(copy.forgotten()),
                List.copyOf(messages));
    }

    public String room() {
        return erased.name();
    }

    public boolean isEmpty() {
        return erased.upTo().isEmpty() && floor.equals(ChatId.LOWEST) && forgotten.size() == 0 && messages.isEmpty();
    }

    /**
     * The part that had happened by a time. Only messages have a time of their own, so removals count from when the backup saw them.
     *
     * @param seenMillis when the backup received this change
     */
    public RoomChange until(long millis, long seenMillis) {
        List<ChatMessage> posted = messages.stream()
                .filter(message -> message.atMillis() <= millis)
                .toList();
        return seenMillis <= millis
                ? new RoomChange(erased, floor, forgotten, posted)
                : new RoomChange(new Erasure(room(), new TreeMap<>()), ChatId.LOWEST, new Coverage(), posted);
    }

    void applyTo(RoomState state) {
        if (!erased.upTo().isEmpty()) {
            state.erase(erased);
        }
        state.adopt(floor, forgotten);
        messages.forEach(state::add);
    }

    public static void writeAll(List<RoomChange> changes, BinaryWriter out) {
        out.i32(changes.size());
        for (RoomChange change : changes) {
            change.floor.writeTo(change.erased.writeTo(out));
            change.forgotten.writeTo(out);
            out.i32(change.messages.size());
            change.messages.forEach(message -> message.writeTo(out));
        }
    }

    /** @throws dev.parley.store.data.Malformed if the input is no list of changes */
    public static List<RoomChange> readAll(BinaryReader in) {
        return in.list(
                Integer.MAX_VALUE,
                () -> new RoomChange(
                        Erasure.read(in),
                        ChatId.read(in),
                        Coverage.read(in),
                        in.list(Integer.MAX_VALUE, () -> ChatMessage.read(in))));
    }
}
