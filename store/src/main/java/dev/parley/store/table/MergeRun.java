package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.StoredValue;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.table.file.TableWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one table of several neighbours, entry by entry, so that its memory does not grow with them. In the background.
 *
 * <p>It can also split its output into several tables, which take the place of the neighbours in the order in which they were written.
 * Their entries do not overlap, and a key's newer versions come first, so readers need not know that the tables belong together.
 *
 * @param tables newest first; held until it has ended
 * @param partBytes the size at which another table begins, or {@link #ONE_TABLE}
 * @param stopped asked now and then; a merge that is to stop leaves its files to the next open
 * @param afterPage may pause the merge
 */
record MergeRun(
        Disk disk,
        Catalog catalog,
        int spillBytes,
        List<Table> tables,
        MergeRetention retention,
        long partBytes,
        BooleanSupplier stopped,
        Runnable afterPage) {
    static final long ONE_TABLE = Long.MAX_VALUE;

    /** Hardly any key or cell takes less space in a table. This bounds the size of a part's Bloom filter. */
    private static final int SUBJECT_BYTES_MIN = 32;

    /** @param merged newest first; each held once, by whoever takes the result; empty when nothing was worth keeping */
    record Merged(List<Table> tables, List<Table> merged) {
        void discard() {
            merged.forEach(Table::release);
        }
    }

    Merged run() {
        List<TableInfo> written = write();
        List<Table> merged = open(written);
        try {
            List<TableInfo> infos = tables.stream().map(Table::info).toList();
            catalog.commit(manifest -> manifest.withMerged(infos, written));
        } catch (RuntimeException failure) {
            merged.forEach(Table::release);
            throw failure;
        }
        tables.forEach(table -> table.replaced(catalog::discard));
        return new Merged(tables, merged);
    }

    private List<Table> open(List<TableInfo> written) {
        List<Table> opened = new ArrayList<>();
        try {
            written.forEach(info -> opened.add(Table.open(disk, info)));
            return opened;
        } catch (StoreFailure failure) {
            opened.forEach(Table::release);
            written.forEach(catalog::discard);
            throw failure;
        }
    }

    private List<TableInfo> write() {
        try (Parts parts = new Parts(this)) {
            try {
                new MergeScan(tables, retention, stopped).run(parts);
                parts.finishPart();
                return parts.finished;
            } catch (StoreFailure failure) {
                // The store goes on, so the files of repeated attempts would fill the disk.
                try {
                    parts.discard();
                } catch (StoreFailure alsoFailed) {
                    failure.addSuppressed(alsoFailed);
                }
                throw failure;
            }
        }
    }

    private TableWriter newWriter() {
        long subjects =
                tables.stream().mapToLong(table -> table.info().subjects()).sum();
        return new TableWriter(
                disk, catalog.nextNumber(), spillBytes, Math.min(subjects, partBytes / SUBJECT_BYTES_MIN), afterPage);
    }

    /** Writes the entries that are kept. A table begins with its first entry, so a merge that keeps nothing needs no space. */
    private static final class Parts implements MergeScan.Visitor, AutoCloseable {
        private final MergeRun run;
        private final List<TableInfo> finished = new ArrayList<>();
        private @Nullable TableWriter writer;

        Parts(MergeRun run) {
            this.run = run;
        }

        @Override
        public void kept(byte[] key, StoredValue stored, Table table) {
            TableWriter open = writer;
            if (open == null
                    || run.partBytes() != ONE_TABLE
                            && open.writtenBytes() + MergeEstimate.bytesOf(key, stored) > run.partBytes()) {
                finishPart();
                open = run.newWriter();
                writer = open;
            }
            open.copy(key, stored, table);
        }

        @Override
        public void dropped(byte[] key, StoredValue stored) {}

        void finishPart() {
            if (writer != null) {
                finished.add(writer.finish());
                writer = null;
            }
        }

        void discard() {
            finished.forEach(run.catalog()::discard);
            if (writer != null) {
                writer.discard();
            }
        }

        @Override
        public void close() {
            if (writer != null) {
                writer.close();
            }
        }
    }
}
