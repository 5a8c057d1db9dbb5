package dev.parley.store.chat;

import dev.parley.store.storage.DamagedTables;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies one room out of damaged tables. A scan cannot pass a damaged page, so the copy reads from both ends of the room, and peers must
 * supply the messages in between. Pure, except for the tables. Not thread-safe.
 */
public final class RoomCopy {
    private static final int STEP_BYTES_MAX = 256 << 10;

    private enum Scan {
        FORWARD,
        BACKWARD,
        FINISHED
    }

    private final Coverage wanted;
    private final Consumer<ChatMessage> target;
    private final Coverage copied = new Coverage();
    private final Coverage droppedByPeers = new Coverage();
    private Scan scan = Scan.FORWARD;
    private ChatId cursor = ChatId.LOWEST;

    /** @param room its later messages need no copy, because they are written to new tables */
    public RoomCopy(RoomState.Held room, Consumer<ChatMessage> target) {
        this.wanted = room.kept();
        this.target = target;
    }

    /** Copies the next readable messages, and returns false once there are no more. */
    public boolean scanNext(Messages source) {
        var batch = new MessageBatch(RoomRetention.STEP_MAX, STEP_BYTES_MAX);
        boolean isForward = scan == Scan.FORWARD;
        try {
            if (isForward) {
                source.ascending(cursor, batch::offer);
            } else {
                source.descending(cursor, batch::offer);
            }
            if (batch.hasMore()) {
                cursor = batch.messages().getLast().id();
            } else {
                scan = Scan.FINISHED;
            }
        } catch (DamagedTables damage) {
            scan = isForward ? Scan.BACKWARD : Scan.FINISHED;
            cursor = ChatId.HIGHEST;
        }
        batch.messages().forEach(this::add);
        return scan != Scan.FINISHED && !copied.containsAll(wanted);
    }

    /** Copies a message that the room still keeps. Returns false if the copy does not need it. */
    public boolean add(ChatMessage message) {
        boolean isNeeded = wanted.contains(message) && copied.add(message);
        if (isNeeded) {
            target.accept(message);
        }
        return isNeeded;
    }

    /** The room would drop these messages too if it could read them, so the copy does not wait for them. */
    public void droppedByPeer(Coverage dropped) {
        droppedByPeers.addAll(dropped);
    }

    /** The messages that the room keeps now, and that have not been copied. */
    public Coverage uncopied(RoomState.Held room) {
        Coverage rest = wanted.minus(copied);
        return rest.minus(rest.minus(room.kept()));
    }

    /**
     * The messages that must still come from a peer.
     *
     * @param erasures this room's unfinished deletions
     */
    public Coverage awaited(RoomState.Held room, List<Erasure> erasures) {
        Coverage awaited = uncopied(room).minus(droppedByPeers);
        erasures.forEach(awaited::remove);
        return awaited;
    }
}
