package dev.parley.store.table;

import dev.parley.store.data.StateMap;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.FileDisk;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * Makes the tables in a directory, which no node has open, the beginning of another log: one whose first entry is behind
 * the last one applied here. Durable on return; after a crash before, the directory is as it was or as it is to be.
 */
public final class TableMigration {
    private static final int SPILL_BYTES = TableConfig.DEFAULT.spillBytes();

    private TableMigration() {}

    /**
     * Describes the tables, and changes nothing except what a crash has left unfinished.
     *
     * @throws dev.parley.store.storage.StoreFailure when a node has it open, or it does not verify
     */
    public static Checkpoint.Description inspect(Path directory) {
        try (Disk disk = FileDisk.open(directory)) {
            return Checkpoint.describe(Catalog.open(disk, () -> new UUID(0, 0)).manifest());
        }
    }

    /**
     * Copies the tables into an empty directory, while keeping nodes from opening them.
     *
     * @throws StoreFailure if there are no tables, or a node has them open
     */
    public static void copy(Path directory, Path target) throws IOException {
        if (!Files.exists(directory.resolve(Manifest.FILE))) {
            throw new StoreFailure("there are no tables in " + directory);
        }
        try (Disk disk = FileDisk.open(directory)) {
            for (String file : disk.list()) {
                Files.copy(directory.resolve(file), target.resolve(file));
            }
        }
    }

    /**
     * Another state, made of this one, in the named store and on another log.
     *
     * @param change writes what is to be different, and returns the newest revision
     * @throws dev.parley.store.storage.StoreFailure when a node has it open, or it does not verify
     */
    public static Position toCluster(Path directory, UUID store, UUID log, ToLongFunction<StateMap> change) {
        try (Disk disk = FileDisk.open(directory)) {
            Catalog catalog = Catalog.open(disk, () -> store);
            Changed changed = change(disk, catalog.manifest(), change);
            Position position = unlogged(catalog.manifest().position(), changed.revision());
            Optional<TableInfo> table = Optional.empty();
            if (changed.written().entries() > 0) {
                table = Optional.of(FlushRun.write(disk, catalog.nextNumber(), SPILL_BYTES, changed.written()));
            }
            Manifest with = catalog.manifest().withFlushed(position, table);
            catalog.commit(manifest -> new Manifest(store, Optional.of(log), position, with.tables()));
            return position;
        }
    }

    /** @param revision newest one with what was written */
    private record Changed(MemTable written, long revision) {}

    private static Changed change(Disk disk, Manifest manifest, ToLongFunction<StateMap> change) {
        List<Table> tables = new ArrayList<>();
        try {
            for (TableInfo info : manifest.tables()) {
                tables.add(Table.open(disk, info));
            }
            var state = new LayeredState(manifest.store(), manifest.position(), tables, (store, damage) -> {});
            try {
                return new Changed(state.layers().active(), change.applyAsLong(state));
            } finally {
                state.close();
            }
        } finally {
            tables.forEach(Table::release);
        }
    }

    /** No entry of the new log has the place of the last one applied, so it has no stamp. */
    private static Position unlogged(Position position, long revision) {
        return new Position(position.applied(), Position.START.stamp(), revision);
    }
}
