package dev.parley.store.backup.continuous;

import dev.parley.store.backup.continuous.BackupCatalog.ChatPiece;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatInventory;
import dev.parley.store.chat.RoomChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Brings the chat of a full backup forward to a time. If a newer full backup is unusable, or lies just after that time, the replay goes on
 * with that backup's piece, provided that no message is missing in between. Damage ends the replay early and does not fail it, because
 * trouble with the chat must not prevent a restore of the keys. For one use, by one thread.
 */
public final class ChatReplay {
    private final BackupDirectory directory;
    private final List<ChatPiece> pieces;
    private final long untilMillis;

    private ChatInventory inventory = new ChatInventory(Map.of());
    private long completeUntilMillis;
    private Optional<String> damage = Optional.empty();

    /** @param pieces that of the full backup, and all later ones */
    ChatReplay(BackupDirectory directory, List<ChatPiece> pieces, long untilMillis) {
        this.directory = directory;
        this.pieces = pieces;
        this.untilMillis = untilMillis;
    }

    /** Leaves the changes to the caller's {@link ChatHistory#flush}. */
    public void applyTo(ChatHistory history) {
        try {
            for (ChatPiece piece : pieces) {
                if (completeUntilMillis >= untilMillis || !replay(piece, history)) {
                    return;
                }
            }
        } catch (BackupRefusal damaged) {
            damage = Optional.ofNullable(damaged.getMessage());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private boolean replay(ChatPiece piece, ChatHistory history) throws IOException {
        boolean isFirst = piece.equals(pieces.getFirst());
        boolean continues = directory.read(piece, page -> {
            if (!page.inventory().isEmpty()) {
                if (!isFirst && !inventory.covers(page.inventory())) {
                    return false;
                }
                inventory = new ChatInventory(page.inventory());
            }
            completeUntilMillis = Math.max(completeUntilMillis, page.completeUntilMillis());
            for (RoomChange change : page.changes()) {
                inventory.apply(change);
                history.apply(change.until(untilMillis, page.receivedMillis()));
            }
            if (page.confirmsInventory() && page.receivedMillis() <= untilMillis) {
                eraseUnlisted(history);
            }
            return true;
        });
        if (continues) {
            completeUntilMillis = Math.max(completeUntilMillis, piece.completeUntilMillis());
        }
        return continues;
    }

    /** The follower asks only about the messages that it knows of, so no change reports the deletion of the others. */
    private void eraseUnlisted(ChatHistory history) {
        Map.copyOf(history.rooms()).forEach((name, room) -> {
            var change = RoomChange.between(name, room.held(), inventory.of(name), (_, _) -> true, List.of());
            if (!change.isEmpty()) {
                history.apply(change);
            }
        });
    }

    /** After the replay: the chat has every message that was acknowledged before this time. 0 if no such time is known. */
    public long asOfMillis() {
        return Math.min(completeUntilMillis, untilMillis);
    }

    /** After the replay: why it ended early. */
    public Optional<String> damage() {
        return damage;
    }
}
