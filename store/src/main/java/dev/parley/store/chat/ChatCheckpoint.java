package dev.parley.store.chat;

import dev.parley.store.table.Checkpoint;
import java.util.Optional;

/** The chat's part of a backup. Its files stay on the disk until it is closed. */
public record ChatCheckpoint(ChatExtent extent, Optional<Checkpoint> tables) implements AutoCloseable {
    public static final ChatCheckpoint NONE = new ChatCheckpoint(ChatExtent.NONE, Optional.empty());

    @Override
    public void close() {
        tables.ifPresent(Checkpoint::close);
    }
}
