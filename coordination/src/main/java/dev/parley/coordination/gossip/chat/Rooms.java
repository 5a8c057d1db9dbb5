package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.NameShares;
import dev.parley.coordination.gossip.RetentionLimit;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Shortage;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** The rooms at this node, a bounded number of them. Any thread, but for what is said to be the owner's. */
final class Rooms {

    private final ChatHistory history;
    private final Map<String, Room> rooms = new ConcurrentHashMap<>();
    /** Those without a message, for as long as somebody follows them. Its monitor is held by whoever makes a room. */
    private final Map<String, WeakReference<Room>> awaited = new HashMap<>();

    /** Guarded by {@link #awaited}. */
    private final NameShares shares = new NameShares(CountedLimit.ROOMS);

    /** Confined to the owner. */
    private final RetentionLimit recent = new RetentionLimit(MemoryBudget.CHAT_RECENT.bytes());

    /** With what was there at the start. */
    Rooms(ChatHistory history) {
        this.history = history;
        history.rooms().forEach((name, state) -> rooms.put(name, new Room(name, history, state, this::retained)));
    }

    /** Creates the room if necessary. Returns false if it does not exist, and the claimant may not create another one. */
    boolean admit(String name, Claimant claimant) {
        if (rooms.containsKey(name)) {
            return true;
        }
        synchronized (awaited) {
            if (!rooms.containsKey(name) && !shares.tryAdd(name, claimant, rooms.size())) {
                return false;
            }
            rooms.computeIfAbsent(name, this::awaitedOrFresh);
            return true;
        }
    }

    Shortage shortage(Claimant claimant) {
        return shares.shortage(claimant, rooms.size());
    }

    List<Holding> largestHolders() {
        return shares.largestHolders();
    }

    /** The room for a change that was admitted, even if the room has been deleted since. Only for the owner. */
    Room roomToChange(String name) {
        synchronized (awaited) {
            return rooms.computeIfAbsent(name, this::awaitedOrFresh);
        }
    }

    /** Only for the owner. Returns false if some of the messages may remain. */
    boolean erase(Erasure erasure) {
        Room room = rooms.get(erasure.name());
        if (room == null) {
            return true;
        }
        boolean isErased = room.erase(erasure);
        if (room.isBlank()) {
            remove(erasure.name(), room);
        }
        return isErased;
    }

    /** Frees the name. The followers keep the room, so they see the messages of a later room with that name. */
    private void remove(String name, Room room) {
        history.removeRoom(name);
        synchronized (awaited) {
            rooms.remove(name);
            shares.remove(name);
            awaited.put(name, new WeakReference<>(room));
        }
    }

    /** Removes the rooms whose first message never arrived. Only for the owner, while no messages wait to be written. */
    void removeBlank() {
        rooms.forEach((name, room) -> {
            if (room.isBlank()) {
                remove(name, room);
            }
        });
    }

    int count() {
        return rooms.size();
    }

    /** One that is not there does not come into being, but is the one that will. */
    Room roomToFollow(String name) {
        synchronized (awaited) {
            Room known = rooms.get(name);
            if (known != null) {
                return known;
            }
            awaited.values().removeIf(followed -> followed.refersTo(null));
            Room room = awaitedOrFresh(name);
            awaited.put(name, new WeakReference<>(room));
            return room;
        }
    }

    private Room awaitedOrFresh(String name) {
        return Optional.ofNullable(awaited.remove(name)).map(WeakReference::get).orElseGet(() -> fresh(name));
    }

    /** One that is not there is empty, and does not come into being. */
    Room roomToRead(String name) {
        Room room = rooms.get(name);
        return room == null ? fresh(name) : room;
    }

    private Room fresh(String name) {
        return new Room(name, history, new RoomState(history.messages(name)), this::retained);
    }

    private void retained(long bytes) {
        recent.added(bytes, rooms.values());
    }

    Optional<Room> find(String name) {
        return Optional.ofNullable(rooms.get(name));
    }

    /** In the order of their names. */
    Collection<Room> all() {
        return new TreeMap<>(rooms).values();
    }

    void forEach(BiConsumer<String, Room> visitor) {
        new TreeMap<>(rooms).forEach(visitor);
    }

    /** A snapshot. */
    NavigableMap<String, Room> byName() {
        return new TreeMap<>(rooms);
    }

    /** The owner gives up what need not be kept. */
    void retain(RoomRetention retention, long nowMillis, long stable) {
        rooms.values().forEach(room -> room.retain(retention, nowMillis, stable));
        synchronized (awaited) {
            awaited.values().removeIf(followed -> followed.refersTo(null));
        }
    }

    /** The owner writes down what changed. */
    void maintain(long nowNanos) {
        Map<String, RoomState> changed = new TreeMap<>();
        rooms.forEach((name, room) -> room.takeChanged().ifPresent(state -> changed.put(name, state)));
        history.maintain(changed, nowNanos);
    }
}
