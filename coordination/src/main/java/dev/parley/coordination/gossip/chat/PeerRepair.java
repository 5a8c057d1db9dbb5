package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.Priority;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.MessageBatch;
import dev.parley.store.chat.RoomState;
import dev.parley.store.storage.DamagedTables;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sends one peer what both nodes need to repair a difference: the inventory of this node's rooms, and the messages that the peer lacks.
 * An inventory grows with the rooms and with the starts of nodes, so each comparison sends only its next part. Thread-safe.
 */
final class PeerRepair {

    /** Batches from several peers must leave room for clients' messages in the receiver's write queue. */
    private static final int BATCH_BYTES_MAX = 256 << 10;

    private static final int INVENTORY_PART_BYTES = 512 << 10;

    private final Rooms rooms;
    private final TableRepair tableRepair;
    private final ChatClock clock;
    private final Mesh mesh;
    private final String peer;
    private volatile String nextPartAfter = "";

    /** The last message of the previous batch, if more were missing. */
    private volatile Optional<ChatMessage> lastSent = Optional.empty();

    PeerRepair(Rooms rooms, TableRepair tableRepair, ChatClock clock, Mesh mesh, String peer) {
        this.tableRepair = tableRepair;
        this.rooms = rooms;
        this.clock = clock;
        this.mesh = mesh;
        this.peer = peer;
    }

    private boolean send(ChatGossip gossip) {
        return mesh.send(peer, Chat.SERVICE, Priority.BULK, gossip.encode());
    }

    void sendInventory() {
        ChatGossip.Have part = inventoryAfter(nextPartAfter);
        if (send(part)) {
            nextPartAfter = part.upTo();
        }
    }

    /** Asks for the batch that follows one that has ended in this room. */
    void requestMore(String room) {
        send(inventoryAfter(Objects.requireNonNullElse(rooms.byName().lowerKey(room), "")));
    }

    private ChatGossip.Have inventoryAfter(String after) {
        // The clock is read first, so that the inventory contains all of this node's messages up to that stamp.
        long promised = clock.promised();
        SortedMap<String, RoomState.Held> part = new TreeMap<>();
        int bytes = 0;
        for (Map.Entry<String, Room> room : rooms.byName().tailMap(after, false).entrySet()) {
            if (bytes > INVENTORY_PART_BYTES) {
                return new ChatGossip.Have(promised, after, part.lastKey(), part);
            }
            RoomState.Held held =
                    tableRepair.withoutAwaited(room.getKey(), room.getValue().held());
            if (!held.coverage().numbers().isEmpty()) {
                part.put(room.getKey(), held);
                bytes += held.bytes();
            }
        }
        return new ChatGossip.Have(promised, after, "", part);
    }

    /** Sends the next batch of what the peer lacks according to its inventory. */
    void sendMissing(ChatGossip.Have have) {
        var batch = new MessageBatch(Integer.MAX_VALUE, BATCH_BYTES_MAX);
        rooms.forEach((name, room) -> {
            if (!batch.hasMore() && have.isAbout(name)) {
                Coverage theirs = have.coverageOf(name);
                // A copy continues where it stopped. A later comparison finds what was inserted before that point.
                ChatId after = lastSent.filter(last -> last.room().equals(name) && theirs.contains(last))
                        .map(ChatMessage::id)
                        .orElse(ChatId.LOWEST);
                addMissing(room, theirs, after, batch);
            }
        });
        lastSent = batch.hasMore() ? Optional.of(batch.messages().getLast()) : Optional.empty();
        if (!batch.messages().isEmpty()) {
            send(new ChatGossip.Missing(batch.messages(), batch.hasMore()));
        }
    }

    /** One damaged room must neither hold up the others, nor end the connection over which its repair arrives. */
    private static void addMissing(Room room, Coverage theirs, ChatId after, MessageBatch batch) {
        try {
            room.missing(theirs, after, batch);
        } catch (DamagedTables reported) {
            // A comparison after the repair finds the rest.
        }
    }
}
