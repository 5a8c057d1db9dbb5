package dev.parley.store.table;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer;
import dev.parley.store.table.file.Table;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a {@link TableStore}. Its owner thread writes into the active memtable, reads from there at once, and publishes the
 * result; any thread reads the newest published state in a view. Confined to the owner thread, except for {@link #view}.
 */
final class LayeredState implements StateMap, ReadThrough {
    /**
     * Everything that a view is made of, replaced as a whole. The layers are held once for it.
     *
     * @param active the snapshot of the active memtable at {@code position}
     */
    private record Published(
            UUID store,
            Position position,
            UnchangedConfig config,
            long processesUnchangedSince,
            Layers layers,
            Layer active,
            EmptyRanges empty,
            SpanCounts counts,
            RangeChanges changes) {}

    /** The revisions since which the configuration has not changed: with its roll-outs, and without them. */
    record UnchangedConfig(long any, long stable) {}

    private final BiConsumer<UUID, String> damaged;
    private volatile Published published;

    /** The layers with what is not published yet. */
    private LayeredMap newest;

    private @Nullable EntrySpill spill;

    /** The layers of an entry that has spilled, until it is published. They are held once. */
    private @Nullable Layers spilled;

    /** What the memtable that apply writes held before the current entry. */
    private long heapBytesBeforeEntry;

    /** Whether everything written so far belongs to entries that are applied as a whole. */
    private boolean whole = true;

    private boolean hasUnpublishedConfig;
    private boolean hasUnpublishedStableConfig;
    private boolean hasUnpublishedProcesses;

    /**
     * @param store id of the table directory
     * @param position up to which {@code tables} hold the state
     * @param tables newest first; held on this object's own account
     * @param damaged called on any thread with the id of a directory and what in it does not verify
     */
    LayeredState(UUID store, Position position, List<Table> tables, BiConsumer<UUID, String> damaged) {
        this.damaged = damaged;
        this.published = of(store, position, tables);
        this.newest = newest(published.layers(), published.empty());
    }

    private static Published of(UUID store, Position position, List<Table> tables) {
        Layers layers = new Layers(new MemTable(), Optional.empty(), tables, DeletedRanges.NONE);
        return new Published(
                store,
                position,
                new UnchangedConfig(position.revision(), position.revision()),
                position.revision(),
                layers,
                layers.active().snapshot(),
                new EmptyRanges(position.revision()),
                new SpanCounts(position.revision()),
                new RangeChanges());
    }

    private static LayeredMap newest(Layers layers, EmptyRanges empty) {
        return new LayeredMap(layers.all(), Long.MAX_VALUE, empty, layers.deleted());
    }

    /** Without this, all changes of an entry stay in memory. */
    void spillTo(EntrySpill target) {
        spill = target;
    }

    // -- as apply sees it -------------------------------------------------------------------------------------------

    private MemTable writing() {
        MemTable active = newestLayers().active();
        if (whole) {
            whole = false;
            heapBytesBeforeEntry = active.heapBytes();
        }
        return active;
    }

    /** The layers with what is not published yet. */
    Layers newestLayers() {
        return spilled == null ? published.layers() : spilled;
    }

    @Override
    public void betweenCommands() {
        if (spill != null && !whole && spill.isDue(newestLayers().active().heapBytes() - heapBytesBeforeEntry)) {
            replaceSpilled(spill.spill(this));
            heapBytesBeforeEntry = 0;
        }
    }

    private void replaceSpilled(@Nullable Layers next) {
        Layers before = spilled;
        spilled = next;
        newest = newest(newestLayers(), published.empty());
        if (before != null) {
            before.release();
        }
    }

    @Override
    public void put(Keyspace keyspace, Key key, Version version) {
        byte[] encoded = writing().put(keyspace, key, version);
        hasUnpublishedConfig |= keyspace == Keyspace.CONFIG || keyspace == Keyspace.CONFIG_TRAIL;
        hasUnpublishedStableConfig |= keyspace == Keyspace.CONFIG;
        hasUnpublishedProcesses |= keyspace == Keyspace.PROCESS;
        published.counts().written(encoded, version);
        if (version instanceof Version.Live) {
            published.empty().written(encoded);
        }
    }

    @Override
    public void record(RevisionRecord record) {
        writing().put(record);
    }

    @Override
    public void putCell(Bytes name, Bytes content) {
        writing().putCell(name, content);
    }

    @Override
    public void removeCell(Bytes name) {
        writing().removeCell(name);
    }

    @Override
    public void emptied(Keyspace keyspace, KeyRange range, long revision) {
        published
                .empty()
                .found(EncodedKeys.versionBound(keyspace, range.start()), LayeredMap.end(keyspace, range), revision);
    }

    @Override
    public MapView source() {
        return newest;
    }

    // -- as readers see it ------------------------------------------------------------------------------------------

    /** Shows readers everything written so far, as of this position. */
    void publish(Position position) {
        Layers before = published.layers();
        Layers layers = newestLayers();
        show(position, layers);
        if (spill != null && spilled != null) {
            spilled = null; // the published state has taken over the hold
            try {
                spill.commit(position, layers, before.tables());
            } finally {
                before.release();
            }
        }
    }

    private void show(Position position, Layers layers) {
        UnchangedConfig config = published.config();
        if (hasUnpublishedConfig) {
            config = new UnchangedConfig(
                    position.revision(), hasUnpublishedStableConfig ? position.revision() : config.stable());
        }
        hasUnpublishedStableConfig = false;
        hasUnpublishedConfig = false;
        long processes = hasUnpublishedProcesses ? position.revision() : published.processesUnchangedSince();
        hasUnpublishedProcesses = false;
        published = new Published(
                published.store(),
                position,
                config,
                processes,
                layers,
                layers.active().snapshot(),
                published.empty(),
                published.counts(),
                published.changes());
        whole = true;
    }

    boolean isPublished() {
        return whole;
    }

    Position position() {
        return published.position();
    }

    Layers layers() {
        return published.layers();
    }

    /** The newest published state, for any thread. The caller closes it. @throws IllegalStateException after {@link #close} */
    StateView view() {
        while (true) {
            Published shown = published;
            if (shown.layers().retain()) {
                return new TableView(
                        shown.store(),
                        shown.position(),
                        shown.config(),
                        shown.processesUnchangedSince(),
                        shown.layers(),
                        shown.active(),
                        shown.empty(),
                        shown.counts(),
                        shown.changes(),
                        damage -> damaged.accept(shown.store(), damage));
            }
            if (shown == published) {
                throw new IllegalStateException("the store is closed");
            }
        }
    }

    /**
     * Goes on with other layers that hold the same state, and takes over the caller's hold on them. The active memtable may differ only
     * while everything {@linkplain #isPublished is published}.
     */
    void replaceLayers(Layers layers) {
        // A flush or merge can finish in the middle of an entry, whose cells a new snapshot would expose.
        Layer active = whole ? layers.active().snapshot() : published.active();
        replace(new Published(
                published.store(),
                published.position(),
                published.config(),
                published.processesUnchangedSince(),
                layers,
                active,
                published.empty(),
                published.counts(),
                published.changes()));
    }

    /** Goes on with another state, see the constructor. Open views keep the former one. */
    void replaceState(UUID store, Position position, List<Table> tables) {
        replace(of(store, position, tables));
        replaceSpilled(null);
        whole = true;
    }

    private void replace(Published next) {
        Published before = published;
        published = next;
        newest = newest(newestLayers(), next.empty());
        before.layers().release();
    }

    /** Open views stay readable. */
    void close() {
        replaceSpilled(null);
        published.layers().release();
    }
}
