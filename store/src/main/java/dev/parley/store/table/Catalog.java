package dev.parley.store.table;

import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.storage.UnknownFormat;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the manifest and is the only one to replace it. Flush and merge run side by side and both end here, one at a
 * time; whatever a manifest names is durable before it is.
 */
final class Catalog {
    private static final String ASIDE = "MANIFEST.new";

    private final Mutex lock = new Mutex();
    private final Disk disk;
    private final PinnedFiles pinned;
    private final AtomicLong lastNumber;

    /** A commit holds the lock while it waits for the disk, so the owner thread reads the manifest without the lock. */
    private volatile Manifest manifest;

    private boolean closed;

    private Catalog(Disk disk, Manifest manifest) {
        this.disk = disk;
        this.pinned = new PinnedFiles(disk);
        this.manifest = manifest;
        this.lastNumber = new AtomicLong(
                manifest.tables().stream().mapToLong(TableInfo::number).max().orElse(0));
    }

    /**
     * Reads the manifest, or makes the first one of an empty directory, durably. Deletes what no manifest names.
     *
     * @param freshId names a fresh directory
     * @throws DamagedTables when the directory holds tables and no manifest, or it does not verify
     * @throws StoreFailure when it cannot be read
     */
    static Catalog open(Disk disk, Supplier<UUID> freshId) {
        List<String> files = disk.list();
        if (files.contains(Manifest.FILE)) {
            Catalog catalog = new Catalog(disk, read(disk));
            catalog.deleteUnnamed(files);
            return catalog;
        }
        List<String> orphans =
                files.stream().filter(file -> !file.equals(ASIDE)).toList();
        if (!orphans.isEmpty()) {
            throw new DamagedTables(Manifest.FILE + " is missing, but these table files exist: " + orphans);
        }
        Catalog catalog = new Catalog(disk, Manifest.fresh(freshId.get()));
        catalog.commit(UnaryOperator.identity());
        return catalog;
    }

    /** In a directory with the files that {@code manifest} names: makes it a table directory, durably. */
    static Catalog create(Disk disk, Manifest manifest) {
        Catalog catalog = new Catalog(disk, manifest);
        catalog.commit(UnaryOperator.identity());
        return catalog;
    }

    /** Each is held once, by the caller, newest first. @throws DamagedTables when one does not verify */
    List<Table> openTables() {
        List<Table> tables = new ArrayList<>();
        try {
            for (TableInfo info : manifest().tables()) {
                tables.add(Table.open(disk, info));
            }
            return tables;
        } catch (StoreFailure failure) {
            tables.forEach(Table::release);
            throw judged(failure);
        }
    }

    /**
     * What does not verify is damaged. What could not be read at all, for want of a permission or of file handles, may be
     * whole, and so may be what a newer version wrote: nobody is to give that up.
     */
    private static StoreFailure judged(StoreFailure failure) {
        boolean unread = failure.getCause() instanceof IOException cause && !(cause instanceof NoSuchFileException);
        return unread || failure instanceof UnknownFormat ? failure : new DamagedTables(failure.getMessage(), failure);
    }

    private static Manifest read(Disk disk) {
        try {
            return Manifest.decode(disk.readAll(Manifest.FILE));
        } catch (StoreFailure failure) {
            throw judged(failure);
        }
    }

    private void deleteUnnamed(List<String> files) {
        Set<String> named = manifest.tables().stream()
                .flatMap(table ->
                        table.hasValues() ? Stream.of(table.file(), table.valuesFile()) : Stream.of(table.file()))
                .collect(Collectors.toSet());
        for (String file : files) {
            if (!file.equals(Manifest.FILE) && !named.contains(file)) {
                disk.delete(file);
            }
        }
    }

    Manifest manifest() {
        return manifest;
    }

    /** The files of the newest manifest, which stay until it is closed. */
    Checkpoint checkpoint() {
        return lock.get(() -> {
            pinned.pin(manifest.tables());
            return new Checkpoint(disk, pinned, manifest);
        });
    }

    /** Deletes the files of a table that no manifest names any more, at the latest when no checkpoint holds them. */
    void discard(TableInfo table) {
        pinned.discard(table);
    }

    /** From now on, files are deleted on this executor. Any thread can be the last reader of a table, and must not wait for the disk. */
    void deleteOn(Executor background) {
        pinned.deleteOn(background);
    }

    /** Deletes the files that are still waiting for the executor, and waits for a deletion that the executor has begun. */
    void finishDeleting() {
        pinned.deleteDue();
    }

    /** Names the files of a table that is to be written. */
    long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    /**
     * Replaces the manifest, durably. Files that the new one names must be synced; their names need not be.
     *
     * @throws CancellationException when closed; nothing happened
     */
    void commit(UnaryOperator<Manifest> change) {
        lock.run(() -> {
            if (closed) {
                throw new CancellationException("the store is closed");
            }
            Manifest next = change.apply(manifest);
            disk.syncDirectory();
            try (Disk.Output out = disk.create(ASIDE)) {
                out.write(0, ByteBuffer.wrap(next.encode()));
                out.sync();
            }
            disk.rename(ASIDE, Manifest.FILE);
            disk.syncDirectory();
            manifest = next;
        });
    }

    /** No commit begins after the return. */
    void close() {
        lock.run(() -> closed = true);
    }
}
