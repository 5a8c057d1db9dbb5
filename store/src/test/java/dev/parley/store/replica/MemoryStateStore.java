package dev.parley.store.replica;

import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.LockedWaitCheck;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * A state in memory that checkpoints itself to a {@link MemoryDisk} now and then. A crash is to forget the store and
 * open another one on the same disk.
 */
public final class MemoryStateStore implements StateStore {
    private final MemoryDisk disk;
    private final long flushEveryNanos;
    private final long flushTakesNanos;
    private final MemoryMap map;
    private volatile Room room = Room.ENOUGH;
    private volatile View published;
    private Optional<MemoryMap> flushing = Optional.empty();
    private Position flushingPosition = Position.START;
    private long flushStartedNanos;
    private boolean flushRequested;

    /** @param flushEveryNanos {@link Long#MAX_VALUE}: never */
    public MemoryStateStore(MemoryDisk disk, long flushEveryNanos, long flushTakesNanos) {
        this.disk = disk;
        this.flushEveryNanos = flushEveryNanos;
        this.flushTakesNanos = flushTakesNanos;
        this.map = disk.content.copy();
        this.published = viewAt(disk.position);
    }

    /** One that never flushes. */
    public static MemoryStateStore empty(UUID id) {
        return new MemoryStateStore(new MemoryDisk(id), Long.MAX_VALUE, 0);
    }

    /** One that never flushes, and whose cluster has already agreed on a format level. */
    static MemoryStateStore atLevel(int formatLevel) {
        var disk = new MemoryDisk(UUID.randomUUID());
        SystemKeys.putNumber(disk.content, SystemKeys.FORMAT_LEVEL, formatLevel);
        return new MemoryStateStore(disk, Long.MAX_VALUE, 0);
    }

    /** What is on its disk, for a directory named {@code id}. */
    MemoryDisk.Copy snapshot(UUID id) {
        return disk.copyFor(id);
    }

    MemoryMap content() {
        return map;
    }

    @Override
    public UUID id() {
        return disk.store;
    }

    @Override
    public Optional<UUID> log() {
        return disk.log;
    }

    @Override
    public void bind(UUID log) {
        if (disk.log.filter(bound -> !bound.equals(log)).isPresent()) {
            throw new IllegalStateException("bound to another log");
        }
        disk.log = Optional.of(log);
    }

    @Override
    public StateMap map() {
        return map;
    }

    @Override
    public void publish(Position next) {
        Position position = position();
        LogIndex expected = position.applied().next();
        if (!next.applied().equals(expected) || next.revision() < position.revision()) {
            throw new IllegalStateException("published " + next + " after " + position);
        }
        published = viewAt(next);
    }

    private View viewAt(Position position) {
        return new View(map.snapshot(position.revision()), position, disk.store);
    }

    @Override
    public Position position() {
        return published.position();
    }

    @Override
    public Position durable() {
        return disk.position;
    }

    public void room(Room changed) {
        room = changed;
    }

    @Override
    public Room room() {
        return room;
    }

    @Override
    public void maintain(long nowNanos) {
        if (flushing.isPresent() && nowNanos - flushStartedNanos >= flushTakesNanos) {
            disk.content = flushing.get();
            disk.position = flushingPosition;
            flushing = Optional.empty();
        }
        boolean due =
                flushRequested && flushEveryNanos != Long.MAX_VALUE || nowNanos - flushStartedNanos >= flushEveryNanos;
        if (flushing.isEmpty() && due && !position().equals(disk.position)) {
            flushRequested = false;
            flushing = Optional.of(map.copy());
            flushingPosition = position();
            flushStartedNanos = nowNanos;
        }
    }

    @Override
    public StateView view() {
        return published;
    }

    @Override
    public void install(Incoming incoming, Replaced former) {
        disk.replaced.add(former);
        disk.install((MemoryDisk.Copy) incoming);
        flushing = Optional.empty();
        map.become(disk.content);
        published = viewAt(disk.position);
    }

    @Override
    public void onDamage(BiConsumer<UUID, String> listener) {}

    @Override
    public void close() {}

    private record View(MapView map, Position position, UUID store) implements StateView, ReadThrough {
        @Override
        public long configUnchangedSince() {
            long since = position.revision();
            while (map.revision(since).filter(View::changesOnlyKeys).isPresent()) {
                since--;
            }
            return since;
        }

        private static boolean changesOnlyKeys(RevisionRecord record) {
            return record.changes().stream().allMatch(change -> change.keyspace() == Keyspace.KV);
        }

        @Override
        public MapView source() {
            LockedWaitCheck.onRead();
            return map;
        }

        @Override
        public void close() {}
    }

    @Override
    public void requestFlush() {
        flushRequested = true;
    }
}
