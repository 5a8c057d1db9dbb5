package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** A published state. Must not be closed while another thread still reads from it. */
final class TableView implements StateView {
    private final UUID store;
    private final Position position;
    private final LayeredState.UnchangedConfig config;
    private final long processesUnchangedSince;
    private final Layers layers;
    private final LayeredMap map;
    private final SpanCounts counts;
    private final RangeChanges changes;
    private final AtomicBoolean closed = new AtomicBoolean();
    private Consumer<String> damaged;

    /**
     * Takes over a hold on {@code layers}.
     *
     * @param active the snapshot of their active memtable that was taken at {@code position}
     * @param empty of the state that they hold
     * @param counts of the same state
     * @param changes of the same state
     * @param damaged told of what does not verify
     */
    TableView(
            UUID store,
            Position position,
            LayeredState.UnchangedConfig config,
            long processesUnchangedSince,
            Layers layers,
            Layer active,
            EmptyRanges empty,
            SpanCounts counts,
            RangeChanges changes,
            Consumer<String> damaged) {
        this.store = store;
        this.position = position;
        this.config = config;
        this.processesUnchangedSince = processesUnchangedSince;
        this.layers = layers;
        this.counts = counts;
        this.changes = changes;
        this.damaged = damaged;
        this.map = new LayeredMap(layers.withActive(active), position.revision(), empty, layers.deleted());
    }

    @Override
    public Position position() {
        return position;
    }

    @Override
    public UUID store() {
        return store;
    }

    @Override
    public long configUnchangedSince() {
        return config.any();
    }

    @Override
    public long stableConfigUnchangedSince() {
        return config.stable();
    }

    @Override
    public long processesUnchangedSince() {
        return processesUnchangedSince;
    }

    @Override
    public void keepTablesOnDamage() {
        damaged = damage -> {};
    }

    private <T> T read(Function<LayeredMap, T> reading) {
        if (closed.get()) {
            throw new IllegalStateException("the view is closed");
        }
        Turns.retain(layers.active());
        Turns.step(0);
        try {
            return reading.apply(map);
        } catch (DamagedTables damage) {
            damaged.accept(damage.getMessage());
            throw damage;
        }
    }

    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        return read(tables -> tables.at(keyspace, key, revision));
    }

    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        read(tables -> {
            tables.scan(keyspace, range, revision, reverse, visitor);
            return true;
        });
    }

    @Override
    public long count(Keyspace keyspace, KeyRange range, long revision) {
        long visible = Math.min(revision, position.revision());
        if (keyspace != Keyspace.KV || isCompacted(visible)) {
            return read(tables -> tables.count(keyspace, range, visible));
        }
        byte[] from = EncodedKeys.versionBound(keyspace, range.start());
        return read(tables -> counts.count(from, LayeredMap.end(keyspace, range), visible, tables.liveKeys(visible)));
    }

    private boolean isCompacted(long revision) {
        return revision < position.revision() && revision < ClusterState.compactionRevision(this);
    }

    @Override
    public Optional<RevisionRecord> revision(long revision) {
        return read(tables -> tables.revision(revision));
    }

    @Override
    public long unchangedUpTo(Keyspace keyspace, KeyRange range, long since) {
        long newest = position.revision();
        return since >= newest ? since : read(tables -> changes.unchangedUpTo(tables, newest, keyspace, range, since));
    }

    @Override
    public boolean visitRevisions(Keyspace keyspace, KeyRange range, long since, LongPredicate visitor) {
        return read(tables -> tables.visitRevisions(keyspace, range, since, visitor));
    }

    @Override
    public Optional<Bytes> cell(Bytes name) {
        return read(tables -> tables.cell(name));
    }

    @Override
    public void cells(Bytes prefix, CellVisitor visitor) {
        read(tables -> {
            tables.cells(prefix, visitor);
            return true;
        });
    }

    @Override
    public void cellsAfter(Bytes prefix, Bytes after, CellVisitor visitor) {
        read(tables -> {
            tables.cellsAfter(prefix, after, visitor);
            return true;
        });
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            layers.release();
        }
    }
}
