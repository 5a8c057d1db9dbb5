package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * What is not in a table yet. The owner thread writes, any thread reads. All versions of a key are in one place, found by its
 * hash: every write begins by looking for what it replaces, and most find nothing here.
 */
final class MemTable implements Layer {
    /** What a cell costs on the heap beside its bytes, roughly. */
    private static final int CELL_BYTES = 160;

    private static final CellState REMOVED = new CellState.Removed();

    /** Those of users' keys, which are many, apart from the few that the nodes scan all the time: nobody need bring them in order for that. */
    private final MemVersions ofUsers = new MemVersions();

    private final MemVersions ofCluster = new MemVersions();
    private final RecordRun records = new RecordRun();
    private final ConcurrentNavigableMap<byte[], CellState> cells =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private long cellBytes;
    private long entries;

    /** @return the encoded key of the version */
    byte[] put(Keyspace keyspace, Key key, Version version) {
        Probe probe = Probe.of(EncodedKeys.version(keyspace, key, version.modRevision()));
        holding(probe.key()).put(probe, version);
        entries++;
        return probe.key();
    }

    private MemVersions holding(byte[] key) {
        return EncodedKeys.isOfUser(key) ? ofUsers : ofCluster;
    }

    void put(RevisionRecord record) {
        records.append(record);
        entries++;
    }

    void putCell(Bytes name, Bytes content) {
        CellState former = cells.put(EncodedKeys.cell(name), new CellState.Present(content));
        cellBytes += CELL_BYTES + name.size() + content.size();
        if (former instanceof CellState.Present(Bytes replaced)) {
            cellBytes -= CELL_BYTES + name.size() + replaced.size();
        }
        entries++;
    }

    void removeCell(Bytes name) {
        cells.put(EncodedKeys.cell(name), REMOVED);
        cellBytes += CELL_BYTES + name.size();
        entries++;
    }

    /** An estimate, a little too high where cells were removed. Owner thread. */
    long heapBytes() {
        return ofUsers.heapBytes() + ofCluster.heapBytes() + records.heapBytes() + cellBytes;
    }

    /** Writes taken, at least as many as there are subjects. Owner thread. */
    long entries() {
        return entries;
    }

    @Override
    public Optional<Version> version(Probe probe) {
        return holding(probe.key()).at(probe);
    }

    @Override
    public Optional<RevisionRecord> record(long revision) {
        return records.at(revision);
    }

    @Override
    public Optional<CellState> cell(Probe probe) {
        return Optional.ofNullable(cells.get(probe.key()));
    }

    @Override
    public Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse) {
        return holding(from).versions(from, to, reverse);
    }

    @Override
    public Iterator<CellEntry> cells(byte[] from, byte[] to) {
        Iterator<Map.Entry<byte[], CellState>> entries =
                cells.subMap(from, to).entrySet().iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public CellEntry next() {
                Map.Entry<byte[], CellState> next = entries.next();
                return new HeapCell(next.getKey(), next.getValue());
            }
        };
    }

    /** Told of an entry as a table has it; its content is a part of {@code chunk}. */
    interface Visitor {
        void visit(byte[] key, byte[] chunk, int from, int length);
    }

    /** For a flush: the versions and then the records, in the order of their keys. */
    void forEachVersionAndRecord(Visitor visitor) {
        ofUsers.forEach(visitor);
        ofCluster.forEach(visitor);
        records.forEach(visitor);
    }

    Iterable<Map.Entry<byte[], CellState>> allCells() {
        return cells.entrySet();
    }

    private record HeapCell(byte[] key, CellState state) implements CellEntry {}
}
