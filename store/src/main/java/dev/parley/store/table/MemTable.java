package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import dev.parley.store.turns.Turns;
import java.util.Iterator;
import java.util.Optional;

/**
 * What is not in a table yet. The owner thread writes; other threads read a {@link #snapshot}, or the memtable itself once it is frozen.
 * All versions of a key are in one place, found by its hash: every write begins by looking for what it replaces, and most find nothing here.
 */
final class MemTable implements Layer, Turns.Retained {
    /** What a cell costs on the heap beside its bytes, roughly. */
    private static final int CELL_BYTES = 160;

    private static final CellState REMOVED = new CellState.Removed();

    /** Those of users' keys, which are many, apart from the few that the nodes scan all the time: nobody need bring them in order for that. */
    private final MemVersions ofUsers = new MemVersions();

    private final MemVersions ofCluster = new MemVersions();
    private final RecordRun records = new RecordRun();
    private CellTree cells = CellTree.EMPTY;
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
        cellBytes += CELL_BYTES + name.size() + content.size();
        cells = cells.with(EncodedKeys.cell(name), new CellState.Present(content), former -> {
            if (former instanceof CellState.Present(Bytes replaced)) {
                cellBytes -= CELL_BYTES + name.size() + replaced.size();
            }
        });
        entries++;
    }

    void removeCell(Bytes name) {
        cells = cells.with(EncodedKeys.cell(name), REMOVED);
        cellBytes += CELL_BYTES + name.size();
        entries++;
    }

    /** An estimate, a little too high where cells were removed. Other threads than the owner may see an old value. */
    @Override
    public long heapBytes() {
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
        return cells.get(probe.key());
    }

    @Override
    public Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse) {
        return holding(from).versions(from, to, reverse);
    }

    @Override
    public Iterator<CellEntry> cells(byte[] from, byte[] to) {
        return cells.range(from, to);
    }

    /**
     * Returns this memtable with its cells as they are now. Later versions and records still show through; readers exclude them by
     * revision. Called on the owner thread; any thread may read the result.
     */
    Layer snapshot() {
        return new Snapshot(this, cells);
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

    Iterable<CellEntry> allCells() {
        return cells.all();
    }

    private record Snapshot(MemTable table, CellTree tree) implements Layer {
        @Override
        public Optional<Version> version(Probe probe) {
            return table.version(probe);
        }

        @Override
        public Optional<RevisionRecord> record(long revision) {
            return table.record(revision);
        }

        @Override
        public Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse) {
            return table.versions(from, to, reverse);
        }

        @Override
        public Optional<CellState> cell(Probe probe) {
            return tree.get(probe.key());
        }

        @Override
        public Iterator<CellEntry> cells(byte[] from, byte[] to) {
            return tree.range(from, to);
        }
    }
}
