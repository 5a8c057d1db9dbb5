package dev.parley.store.state;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.Version;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what is read from a map and written to it, for each keyspace and for each family of cells. */
final class CostMeter implements StateMap, ReadThrough {
    /** @param items lookups, searches and visited entries; or written entries */
    record Amount(long items, long bytes) {
        static final Amount NONE = new Amount(0, 0);

        Amount plus(Amount other) {
            return new Amount(items + other.items, bytes + other.bytes);
        }

        boolean exceeds(Amount other) {
            return items > other.items || bytes > other.bytes;
        }
    }

    final SortedMap<String, Amount> reads = new TreeMap<>();
    final SortedMap<String, Amount> writes = new TreeMap<>();
    private final StateMap map;

    CostMeter(StateMap map) {
        this.map = map;
    }

    static Amount total(Map<String, Amount> amounts) {
        return amounts.values().stream().reduce(Amount.NONE, Amount::plus);
    }

    private static String familyOf(Bytes cell) {
        int end = 0;
        while (end < cell.size() && cell.at(end) != '/') {
            end++;
        }
        return Bytes.copyOf(cell.unsafeArray(), 0, end).utf8();
    }

    private static int sizeOf(Key key, Version version) {
        return key.bytes().size()
                + (version instanceof Version.Live live ? live.value().size() : 0);
    }

    private void read(String family, long bytes) {
        reads.merge(family, new Amount(1, bytes), Amount::plus);
    }

    private void write(String family, long bytes) {
        writes.merge(family, new Amount(1, bytes), Amount::plus);
    }

    @Override
    public MapView source() {
        return map;
    }

    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        Optional<Version> found = map.at(keyspace, key, revision);
        read(keyspace.name(), found.map(version -> sizeOf(key, version)).orElse(0));
        return found;
    }

    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        read(keyspace.name(), 0);
        map.scan(keyspace, range, revision, reverse, (key, live) -> {
            read(keyspace.name(), sizeOf(key, live));
            return visitor.visit(key, live);
        });
    }

    /** The tables count without reading the values. */
    @Override
    public long count(Keyspace keyspace, KeyRange range, long revision) {
        long count = map.count(keyspace, range, revision);
        reads.merge(keyspace.name(), new Amount(1 + count, 0), Amount::plus);
        return count;
    }

    @Override
    public Optional<RevisionRecord> revision(long revision) {
        Optional<RevisionRecord> found = map.revision(revision);
        read("revisions", found.map(record -> record.encode().size()).orElse(0));
        return found;
    }

    @Override
    public Optional<Bytes> cell(Bytes name) {
        Optional<Bytes> content = map.cell(name);
        read(familyOf(name), content.map(Bytes::size).orElse(0));
        return content;
    }

    @Override
    public void cells(Bytes prefix, CellVisitor visitor) {
        map.cells(prefix, counted(prefix, visitor));
    }

    @Override
    public void cellsAfter(Bytes prefix, Bytes after, CellVisitor visitor) {
        map.cellsAfter(prefix, after, counted(prefix, visitor));
    }

    private CellVisitor counted(Bytes prefix, CellVisitor visitor) {
        read(familyOf(prefix), 0);
        return (name, content) -> {
            read(familyOf(name), name.size() + content.size());
            return visitor.visit(name, content);
        };
    }

    @Override
    public void put(Keyspace keyspace, Key key, Version version) {
        write(keyspace.name(), sizeOf(key, version));
        map.put(keyspace, key, version);
    }

    @Override
    public void record(RevisionRecord record) {
        write("revisions", record.encode().size());
        map.record(record);
    }

    @Override
    public void putCell(Bytes name, Bytes content) {
        write(familyOf(name), name.size() + content.size());
        map.putCell(name, content);
    }

    @Override
    public void removeCell(Bytes name) {
        write(familyOf(name), name.size());
        map.removeCell(name);
    }
}
