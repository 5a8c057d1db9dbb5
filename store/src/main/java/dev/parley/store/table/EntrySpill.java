package dev.parley.store.table;

import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.table.DeletionSweep.Swept;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves the changes of one log entry to the disk while the entry is applied, if they outgrow the memtable. A hundred bytes of an entry can
 * restore megabytes, so the size of an entry says nothing about the size of its changes.
 *
 * <p>The entry stays atomic. Only apply reads the spilled tables until the entry is published, and no manifest names them before then. After
 * a crash, the next start deletes them and applies the entry again. Confined to the owner thread, which waits for the disk here.
 */
final class EntrySpill {
    /** The scheduler of ordinary flushes, whose tables must precede the spilled ones in the manifest. */
    interface Flushes {
        /** Waits for the flush that is under way, if there is one, and collects it. */
        void settle();

        /** The entry's tables are durable, and these layers have them. */
        void committed(Position position, Layers layers, boolean isSweepUnfinished);
    }

    private final Disk disk;
    private final Catalog catalog;
    private final TableConfig config;
    private final Flushes flushes;

    /** The tables of the current entry, oldest first. */
    private final List<Table> spilled = new ArrayList<>();

    EntrySpill(Disk disk, Catalog catalog, TableConfig config, Flushes flushes) {
        this.disk = disk;
        this.catalog = catalog;
        this.config = config;
        this.flushes = flushes;
    }

    /** Readers keep the first memtable of an entry until its end, so the entry has two memtables at once. */
    boolean isDue(long entryBytesInMemory) {
        return entryBytesInMemory >= config.memtableBytesMax() / 2;
    }

    /** Returns the state's newest layers with their memtable replaced by a table, held once by the caller. */
    Layers spill(LayeredState state) {
        flushes.settle();
        Layers before = state.newestLayers();
        Swept swept = write(before);
        return withSpilled(List.of(spilled.getLast()), before.tables(), swept);
    }

    /**
     * Makes a published entry durable at once, so that merges never meet a table that the manifest lacks.
     *
     * @param newest the layers with the entry
     * @param older the tables of the manifest
     */
    void commit(Position position, Layers newest, List<Table> older) {
        Swept swept = newest.active().entries() > 0 ? write(newest) : new Swept(newest.deleted(), false);
        catalog.commit(manifest -> {
            Manifest next = manifest;
            for (Table table : spilled) {
                next = next.withFlushed(position, Optional.of(table.info()));
            }
            return next;
        });
        flushes.committed(position, withSpilled(spilled.reversed(), older, swept), swept.unfinished());
        release();
    }

    private Swept write(Layers layers) {
        Table table =
                Table.open(disk, FlushRun.write(disk, catalog.nextNumber(), config.spillBytes(), layers.active()));
        spilled.add(table);
        return new DeletionSweep(Optional.of(table), layers.tables(), layers.deleted(), DeletionSweep.KEYS_MAX).run();
    }

    private static Layers withSpilled(List<Table> newer, List<Table> older, Swept swept) {
        List<Table> tables = Stream.concat(newer.stream(), older.stream()).toList();
        return new Layers(new MemTable(), Optional.empty(), tables, swept.ranges());
    }

    /** Lets go of the spilled tables. Their files stay. */
    void release() {
        spilled.forEach(Table::release);
        spilled.clear();
    }
}
