package dev.parley.store.replica;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.Version;
import dev.parley.store.table.ImmutableCells;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The whole multi-version map in memory, never compacted. One thread writes, and the others read a {@link #snapshot}. */
final class MemoryMap implements StateMap {
    /** Newest version of a key first. */
    private record Place(Keyspace keyspace, Bytes key, long revision) {
        static int order(Place one, Place other) {
            int byKeyspace = one.keyspace.compareTo(other.keyspace);
            int byName = byKeyspace != 0 ? byKeyspace : one.key.compareTo(other.key);
            return byName != 0 ? byName : Long.compare(other.revision, one.revision);
        }
    }

    private final boolean shared;
    private final long newestVisible;
    private volatile NavigableMap<Place, Version> versions;
    private volatile NavigableMap<Long, RevisionRecord> records;
    private volatile ImmutableCells cells;

    /** @param shared false is faster, and then all must be done by one thread */
    MemoryMap(boolean shared) {
        this.shared = shared;
        newestVisible = Long.MAX_VALUE;
        versions = shared ? new ConcurrentSkipListMap<>(Place::order) : new TreeMap<>(Place::order);
        records = shared ? new ConcurrentSkipListMap<>() : new TreeMap<>();
        cells = ImmutableCells.EMPTY;
    }

    private MemoryMap(MemoryMap other) {
        this(other.shared);
        versions.putAll(other.versions);
        records.putAll(other.records);
        cells = other.cells;
    }

    private MemoryMap(MemoryMap live, long revision) {
        shared = live.shared;
        newestVisible = revision;
        versions = live.versions;
        records = live.records;
        cells = live.cells;
    }

    /** Returns the present cells and the history up to the revision. Later writes do not show in the result. */
    MapView snapshot(long revision) {
        return new MemoryMap(this, revision);
    }

    /** Another content in its place. */
    void become(MemoryMap other) {
        MemoryMap copy = other.copy();
        versions = copy.versions;
        records = copy.records;
        cells = copy.cells;
    }

    MemoryMap copy() {
        return new MemoryMap(this);
    }

    @Override
    public void put(Keyspace keyspace, Key key, Version version) {
        versions.put(new Place(keyspace, key.bytes(), version.modRevision()), version);
    }

    @Override
    public void record(RevisionRecord record) {
        long expected = records.isEmpty() ? record.revision() : records.lastKey() + 1;
        if (record.revision() != expected) {
            throw new IllegalStateException("revision " + record.revision() + " after " + (expected - 1));
        }
        records.put(record.revision(), record);
    }

    @Override
    public void putCell(Bytes name, Bytes content) {
        cells = cells.with(name, content);
    }

    @Override
    public void removeCell(Bytes name) {
        cells = cells.without(name);
    }

    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        Map.Entry<Place, Version> found =
                versions.ceilingEntry(new Place(keyspace, key.bytes(), Math.min(revision, newestVisible)));
        return found != null
                        && found.getKey().keyspace() == keyspace
                        && found.getKey().key().equals(key.bytes())
                ? Optional.of(found.getValue())
                : Optional.empty();
    }

    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        if (range.isEmpty()) {
            return;
        }
        List<Map.Entry<Place, Version>> newest = new ArrayList<>();
        for (Map.Entry<Place, Version> entry : versions.tailMap(
                        new Place(keyspace, range.start(), Long.MAX_VALUE), true)
                .entrySet()) {
            Place place = entry.getKey();
            if (place.keyspace() != keyspace
                    || range.end().map(end -> place.key().compareTo(end) >= 0).orElse(false)) {
                break;
            }
            boolean isNewKey =
                    newest.isEmpty() || !newest.getLast().getKey().key().equals(place.key());
            if (isNewKey && place.revision() <= Math.min(revision, newestVisible)) {
                newest.add(Map.entry(place, entry.getValue()));
            }
        }
        for (Map.Entry<Place, Version> entry : reverse ? newest.reversed() : newest) {
            if (entry.getValue() instanceof Version.Live live
                    && !visitor.visit(new Key(entry.getKey().key()), live)) {
                return;
            }
        }
    }

    @Override
    public Optional<RevisionRecord> revision(long revision) {
        return revision > newestVisible ? Optional.empty() : Optional.ofNullable(records.get(revision));
    }

    @Override
    public Optional<Bytes> cell(Bytes name) {
        return cells.get(name);
    }

    @Override
    public void cells(Bytes prefix, CellVisitor visitor) {
        cells.scan(prefix, visitor);
    }
}
