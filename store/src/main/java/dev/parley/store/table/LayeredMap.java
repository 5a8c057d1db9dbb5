package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import dev.parley.store.table.file.Layer.CellState;
import dev.parley.store.table.file.Layer.Probe;
import dev.parley.store.table.file.Layer.VersionEntry;
import dev.parley.store.table.file.Table;
import dev.parley.store.turns.Turns;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Reads the map from its layers, newest first, and nothing above a revision. The layers are held by the caller. */
final class LayeredMap implements MapView {
    private final List<Layer> layers;
    private final long revisionMax;
    private final EmptyRanges empty;
    private final DeletedRanges deleted;

    /**
     * @param empty of the state that these layers hold
     * @param deleted of the tables among the layers
     */
    LayeredMap(List<Layer> layers, long revisionMax, EmptyRanges empty, DeletedRanges deleted) {
        this.deleted = deleted;
        this.layers = layers;
        this.revisionMax = revisionMax;
        this.empty = empty;
    }

    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        Probe probe = Probe.of(EncodedKeys.version(keyspace, key, Math.min(revision, revisionMax)));
        for (int i = 0; i < layers.size(); i++) {
            Optional<Version> found = layers.get(i).version(probe);
            if (found.isPresent()) {
                Turns.step(
                        found.get() instanceof Version.Live live ? live.value().size() : 0);
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        Optional<Key> only = range.onlyKey();
        if (only.isPresent()) {
            // A scan searches every table, whereas a lookup stops at the first version and uses the Bloom filters.
            liveAt(keyspace, only.get(), revision).ifPresent(live -> visitor.visit(only.get(), live));
            return;
        }
        scan(keyspace, range, revision, reverse, (VersionEntry found) -> {
            Version.Live live = (Version.Live) found.version();
            Turns.step(live.value().size());
            return visitor.visit(EncodedKeys.keyOf(found.key()), live);
        });
    }

    @Override
    public long count(Keyspace keyspace, KeyRange range, long revision) {
        long[] count = {0};
        scan(keyspace, range, revision, false, (VersionEntry found) -> {
            count[0]++;
            return true;
        });
        return count[0];
    }

    SpanCounts.LiveKeys liveKeys(long revision) {
        return (from, to, visitor) -> scan(from, to, revision, false, found -> {
            visitor.accept(found.key());
            return true;
        });
    }

    private void scan(
            Keyspace keyspace, KeyRange range, long revision, boolean reverse, Predicate<VersionEntry> visitor) {
        scan(EncodedKeys.versionBound(keyspace, range.start()), end(keyspace, range), revision, reverse, visitor);
    }

    private void scan(byte[] from, byte[] to, long revision, boolean reverse, Predicate<VersionEntry> visitor) {
        if (Arrays.compareUnsigned(from, to) < 0) {
            new VersionScan(layers, from, to, Math.min(revision, revisionMax), reverse, empty, deleted, memtables())
                    .run(visitor);
        }
    }

    @Override
    public boolean visitRevisions(Keyspace keyspace, KeyRange range, long since, LongPredicate visitor) {
        if (range.isEmpty()) {
            return true;
        }
        byte[] from = EncodedKeys.versionBound(keyspace, range.start());
        byte[] to = end(keyspace, range);
        for (Layer layer : layers) {
            if (layer instanceof Table table && table.info().revisionMax() <= since) {
                continue;
            }
            for (Iterator<VersionEntry> versions = layer.versions(from, to, false); versions.hasNext(); ) {
                Turns.step(0);
                if (!visitor.test(EncodedKeys.revisionOf(versions.next().key()))) {
                    return false;
                }
            }
        }
        return true;
    }

    private int memtables() {
        int count = 0;
        while (count < layers.size() && !(layers.get(count) instanceof Table)) {
            count++;
        }
        return count;
    }

    /** Where the keys behind the range begin, encoded. */
    static byte[] end(Keyspace keyspace, KeyRange range) {
        return range.end()
                .map(end -> EncodedKeys.versionBound(keyspace, end))
                .orElseGet(() -> EncodedKeys.endOfKeyspace(keyspace));
    }

    @Override
    public Optional<RevisionRecord> revision(long revision) {
        if (revision > revisionMax) {
            return Optional.empty();
        }
        for (Layer layer : layers) {
            Optional<RevisionRecord> found = layer.record(revision);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<Bytes> cell(Bytes name) {
        Probe probe = Probe.of(EncodedKeys.cell(name));
        for (Layer layer : layers) {
            Optional<CellState> found = layer.cell(probe);
            if (found.isPresent()) {
                return switch (found.get()) {
                    case CellState.Present present -> Optional.of(present.content());
                    case CellState.Removed removed -> Optional.empty();
                };
            }
        }
        return Optional.empty();
    }

    @Override
    public void cells(Bytes prefix, CellVisitor visitor) {
        byte[] from = EncodedKeys.cell(prefix);
        new CellScan(layers, from, EncodedKeys.endOfPrefix(from)).run(visitor);
    }

    @Override
    public void cellsAfter(Bytes prefix, Bytes after, CellVisitor visitor) {
        new CellScan(layers, EncodedKeys.cell(after), EncodedKeys.endOfPrefix(EncodedKeys.cell(prefix)))
                .run((name, content) -> name.equals(after) || visitor.visit(name, content));
    }
}
