package dev.parley.store.replica;

import dev.parley.store.proof.HistoryChain;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateStore.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What survives a crash of a {@link MemoryStateStore}. */
public final class MemoryDisk {
    UUID store;
    Optional<UUID> log = Optional.empty();
    Position position = Position.START;
    MemoryMap content;
    final List<StateStore.Replaced> replaced = new ArrayList<>();

    /** For a store that one thread changes and others read. */
    public MemoryDisk(UUID store) {
        this(store, true);
    }

    /** @param shared false is faster, and then all must be done by one thread */
    public MemoryDisk(UUID store, boolean shared) {
        this.store = store;
        this.content = new MemoryMap(shared);
    }

    /** What a snapshot of it is, for a directory named {@code id}. */
    public Copy copyFor(UUID id) {
        return new Copy(id, log, position, content.copy());
    }

    void install(Copy copy) {
        store = copy.store;
        log = copy.log;
        position = copy.position;
        content = copy.content;
    }

    /** A snapshot on its way. */
    public record Copy(UUID store, Optional<UUID> log, Position position, MemoryMap content)
            implements StateStore.Incoming {

        @Override
        public HistoryChain history() {
            return HistoryChain.read(content);
        }
    }

    public Position position() {
        return position;
    }
}
