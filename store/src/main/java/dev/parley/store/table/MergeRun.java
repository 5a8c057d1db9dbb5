package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.StoredValue;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.table.file.TableWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Makes one table of several neighbours, entry by entry, so that its memory does not grow with them. In the background.
 *
 * @param tables newest first; held until it has ended
 * @param stopped asked now and then; a merge that is to stop leaves its files to the next open
 * @param afterPage may pause the merge
 */
record MergeRun(
        Disk disk,
        Catalog catalog,
        int spillBytes,
        List<Table> tables,
        MergeRetention retention,
        BooleanSupplier stopped,
        Runnable afterPage) {
    /** @param merged held once, by whoever takes the result; absent when nothing was worth keeping */
    record Merged(List<Table> tables, Optional<Table> merged) {
        void discard() {
            merged.ifPresent(Table::release);
        }
    }

    Merged run() {
        Optional<Table> merged = write().map(this::open);
        try {
            List<TableInfo> infos = tables.stream().map(Table::info).toList();
            catalog.commit(manifest -> manifest.withMerged(infos, merged.map(Table::info)));
        } catch (RuntimeException failure) {
            merged.ifPresent(Table::release);
            throw failure;
        }
        tables.forEach(table -> table.replaced(catalog::discard));
        return new Merged(tables, merged);
    }

    private Table open(TableInfo info) {
        try {
            return Table.open(disk, info);
        } catch (StoreFailure failure) {
            catalog.discard(info);
            throw failure;
        }
    }

    private Optional<TableInfo> write() {
        long subjectsMax =
                tables.stream().mapToLong(table -> table.info().subjects()).sum();
        try (TableWriter writer = new TableWriter(disk, catalog.nextNumber(), spillBytes, subjectsMax, afterPage)) {
            return write(writer);
        }
    }

    private Optional<TableInfo> write(TableWriter writer) {
        try {
            new MergeScan(tables, retention, stopped).run(new MergeScan.Visitor() {
                @Override
                public void kept(byte[] key, StoredValue stored, Table table) {
                    writer.copy(key, stored, table);
                }

                @Override
                public void dropped(byte[] key, StoredValue stored) {}
            });
            if (writer.isEmpty()) {
                writer.discard();
                return Optional.empty();
            }
            return Optional.of(writer.finish());
        } catch (StoreFailure failure) {
            // The store goes on, so the files of repeated attempts would fill the disk.
            try {
                writer.discard();
            } catch (StoreFailure alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
    }
}
