package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.RoomCopy;
import dev.parley.store.chat.RoomState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces damaged chat tables while the chat goes on.
 *
 * <p>The repair isolates the present tables from merges, and writes every message anew, a few at a time between the writer's other work.
 * It leaves the unreadable messages out of this node's inventories, so the peers send them as they would send any missing message. Only
 * when the new tables have everything does the repair drop the old ones.
 *
 * <p>The rooms do not change meanwhile. A read therefore either fails on the damage or is complete, and followers get no message twice.
 * If no peer has a message, as on a single node, the repair waits, and the old tables stay in use. A restart abandons the repair, and
 * salvages the tables instead.
 *
 * <p>Confined to the history's owner, except where noted.
 */
final class TableRepair {
    private static final Logger LOG = LoggerFactory.getLogger(TableRepair.class);

    private enum Phase {
        IDLE,
        SCANNING,
        FETCHING,
        FLUSHING_COPIES,
        FLUSHING_COUNTS
    }

    private final ChatHistory history;
    private final Rooms rooms;
    private final Queue<String> unscanned = new ArrayDeque<>();
    private final Map<String, RoomCopy> copies = new HashMap<>();

    /** By room. The values are replaced, and never changed. */
    private final Map<String, Coverage> awaited = new ConcurrentHashMap<>();

    private Phase phase = Phase.IDLE;
    private long flushedRevision;

    TableRepair(ChatHistory history, Rooms rooms) {
        this.history = history;
        this.rooms = rooms;
    }

    /** Takes the next step. The history must be maintained after each one. */
    void advance(long nowNanos) {
        phase = switch (phase) {
            case IDLE -> history.isDamaged() && history.beginRepair() ? begin() : Phase.IDLE;
            case SCANNING -> scan();
            case FETCHING -> fetch();
            case FLUSHING_COPIES -> history.isDurable(flushedRevision) ? dropOldTables() : phase;
            case FLUSHING_COUNTS -> history.isDurable(flushedRevision) ? finish(nowNanos) : phase;
        };
    }

    /** Whether the next step waits for nothing. */
    boolean isScanning() {
        return phase == Phase.SCANNING;
    }

    private Phase begin() {
        unscanned.addAll(rooms.byName().keySet());
        return Phase.SCANNING;
    }

    private Phase scan() {
        String name = unscanned.peek();
        if (name == null) {
            return Phase.FETCHING;
        }
        RoomCopy copy = copies.computeIfAbsent(name, absent -> new RoomCopy(held(name), history::writeAgain));
        if (!copy.scanNext(history.messages(name))) {
            unscanned.remove();
            updateAwaited(name, copy);
            Optional.ofNullable(awaited.get(name)).ifPresent(messages -> LOG.atWarn()
                    .addKeyValue("room", name)
                    .addKeyValue("messages", messages.size())
                    .log("some chat messages cannot be read; waiting for another node to send them"));
        }
        return Phase.SCANNING;
    }

    private Phase fetch() {
        copies.forEach((name, copy) -> {
            if (awaited.containsKey(name)) {
                updateAwaited(name, copy);
            }
        });
        if (!awaited.isEmpty()) {
            return Phase.FETCHING;
        }
        rooms.forEach((name, room) -> room.markChanged());
        flushedRevision = history.flushAllCells();
        return Phase.FLUSHING_COPIES;
    }

    private Phase dropOldTables() {
        history.dropDamagedTables();
        copies.forEach((name, copy) -> {
            if (copy.uncopied(held(name)).size() > 0) {
                rooms.find(name).ifPresent(Room::recount);
            }
        });
        copies.clear();
        flushedRevision = history.flushAllCells();
        return Phase.FLUSHING_COUNTS;
    }

    private Phase finish(long nowNanos) {
        history.finishRepair(nowNanos);
        return Phase.IDLE;
    }

    private RoomState.Held held(String room) {
        return rooms.roomToRead(room).held();
    }

    private void updateAwaited(String room, RoomCopy copy) {
        List<Erasure> erasures = history.erasures().stream()
                .filter(erasure -> erasure.name().equals(room))
                .toList();
        Coverage messages = copy.awaited(held(room), erasures);
        if (messages.size() == 0) {
            awaited.remove(room);
        } else {
            awaited.put(room, messages);
        }
    }

    /** Takes messages from a peer, and returns whether any of them was still needed. */
    boolean restore(List<ChatMessage> messages) {
        Map<String, Coverage> kept = new HashMap<>();
        boolean wasNeeded = false;
        for (ChatMessage message : messages) {
            RoomCopy copy = copies.get(message.room());
            // The message may have been deleted while it waited for the writer.
            wasNeeded |= copy != null
                    && awaits(message)
                    && kept.computeIfAbsent(message.room(), room -> held(room).kept())
                            .contains(message)
                    && copy.add(message);
        }
        kept.keySet()
                .forEach(room -> Optional.ofNullable(copies.get(room)).ifPresent(copy -> updateAwaited(room, copy)));
        return wasNeeded;
    }

    /** See {@link RoomCopy#droppedByPeer}. */
    void droppedByPeer(String room, Coverage dropped) {
        Optional.ofNullable(copies.get(room)).ifPresent(copy -> copy.droppedByPeer(dropped));
    }

    /** Any thread. */
    boolean awaitsMessages() {
        return !awaited.isEmpty();
    }

    /** Any thread. */
    boolean awaits(ChatMessage message) {
        Coverage messages = awaited.get(message.room());
        return messages != null && messages.contains(message);
    }

    /** A room's inventory without the messages that peers should send. Any thread. */
    RoomState.Held withoutAwaited(String room, RoomState.Held held) {
        Coverage messages = awaited.get(room);
        return messages == null
                ? held
                : new RoomState.Held(held.floor(), held.coverage().minus(messages), held.forgotten());
    }
}
