package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which messages a copy of the chat has in each room, without the messages themselves. Pure, and not thread-safe. */
public final class ChatInventory {
    private static final Messages DISCARDED = new Messages() {
        @Override
        public void put(ChatMessage message) {}

        @Override
        public void remove(ChatMessage message) {}

        @Override
        public void ascending(ChatId after, Visitor visitor) {}

        @Override
        public void descending(ChatId before, Visitor visitor) {}

        @Override
        public List<ChatMessage> withKey(long key, long atMillis, ChatId except) {
            return List.of();
        }
    };

    private final SortedMap<String, RoomState> rooms = new TreeMap<>();

    public ChatInventory(Map<String, RoomState.Held> held) {
        reset(held);
    }

    public void reset(Map<String, RoomState.Held> held) {
        rooms.clear();
        held.forEach((room, part) -> rooms.put(room, RoomState.of(part, DISCARDED)));
    }

    public void apply(RoomChange change) {
        RoomState room = rooms.computeIfAbsent(change.room(), absent -> new RoomState(DISCARDED));
        change.applyTo(room);
        if (room.isBlank()) {
            rooms.remove(change.room());
        }
    }

    public RoomState.Held of(String room) {
        RoomState state = rooms.get(room);
        return state == null ? RoomState.Held.nothing() : state.held();
    }

    /** The rooms in which this copy differs from a node with these {@linkplain RoomState#digest digests}. */
    public SortedSet<String> differingFrom(Map<String, Bytes> digests) {
        SortedSet<String> differing = new TreeSet<>(digests.keySet());
        rooms.forEach((name, room) -> {
            if (Objects.equals(room.digest(), digests.get(name))) {
                differing.remove(name);
            } else {
                differing.add(name);
            }
        });
        return differing;
    }

    /** Whether this copy has had every message that the other rooms still keep. */
    public boolean covers(Map<String, RoomState.Held> other) {
        return other.entrySet().stream()
                .allMatch(room ->
                        of(room.getKey()).coverage().containsAll(room.getValue().kept()));
    }

    public static void write(Map<String, RoomState.Held> rooms, BinaryWriter out) {
        out.i32(rooms.size());
        rooms.forEach((room, held) -> held.writeTo(out.text(room)));
    }

    /** @throws dev.parley.store.data.Malformed if the input is no inventory */
    public static SortedMap<String, RoomState.Held> read(BinaryReader in) {
        SortedMap<String, RoomState.Held> rooms = new TreeMap<>();
        for (int left = in.count(Integer.MAX_VALUE); left > 0; left--) {
            rooms.put(in.text(), RoomState.Held.read(in));
        }
        return rooms;
    }
}
