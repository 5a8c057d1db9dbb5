package dev.parley.store.table;

import dev.parley.store.data.StateMap;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.DiskShortage;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.FileDisk;
import dev.parley.store.table.file.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The map in immutable tables in one directory, and in memory what is newer than they are. After a crash the last
 * manifest says up to which entry of the log the tables hold the state; the entries behind it are applied again.
 *
 * <pre>
 *   put ──► active memtable ──(flush: size, time, log entries)──► frozen ──► table ──► manifest
 *                                                                     tables ──(merge)──► table ──► manifest
 * </pre>
 *
 * <p>{@link LayeredState} is what apply writes and readers see, {@link OpenDirectory} has flushes and merges write it to disk, and
 * this class replaces the directory when a snapshot is installed.
 */
public final class TableStore implements StateStore {
    private final Optional<TableDirectory> directory;
    private final TableConfig config;
    private final Executor background;
    private final MaintenanceLock maintenanceLock;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final LayeredState state;
    private volatile OpenDirectory inUse;
    private volatile BiConsumer<UUID, String> damageListener = (store, damage) -> {};

    /**
     * Opens the directory, or makes it.
     *
     * @param background runs a flush, a merge and the reclaiming of disk space after a compaction, with at least three
     *     threads, or these delay flushes; it must not refuse
     * @param freshId names a new directory
     * @throws StoreFailure when the directory cannot be used, or another store has it open
     * @throws DamagedTables when something in it does not verify, naming the file; the directory is as it was
     */
    public static TableStore open(Path directory, TableConfig config, Executor background, Supplier<UUID> freshId) {
        return open(directory, config, background, freshId, MaintenanceLock.FREE);
    }

    /** @param maintenanceLock lets the nodes reclaim space one after the other, because they all compact at the same time */
    public static TableStore open(
            Path directory,
            TableConfig config,
            Executor background,
            Supplier<UUID> freshId,
            MaintenanceLock maintenanceLock) {
        TableDirectory place = new TableDirectory(directory);
        place.recover();
        Disk disk = FileDisk.open(directory);
        try {
            return open(Optional.of(place), disk, config, background, freshId, maintenanceLock);
        } catch (RuntimeException failure) {
            disk.close();
            throw failure;
        }
    }

    /** Takes over {@code disk} when it returns. No snapshot can be installed in such a store. */
    static TableStore open(Disk disk, TableConfig config, Executor background, Supplier<UUID> freshId) {
        return open(disk, config, background, freshId, MaintenanceLock.FREE);
    }

    static TableStore open(
            Disk disk,
            TableConfig config,
            Executor background,
            Supplier<UUID> freshId,
            MaintenanceLock maintenanceLock) {
        return open(Optional.empty(), disk, config, background, freshId, maintenanceLock);
    }

    private static TableStore open(
            Optional<TableDirectory> place,
            Disk disk,
            TableConfig config,
            Executor background,
            Supplier<UUID> freshId,
            MaintenanceLock maintenanceLock) {
        Catalog catalog = Catalog.open(disk, freshId);
        List<Table> tables = catalog.openTables();
        try {
            return new TableStore(place, disk, catalog, tables, config, background, maintenanceLock);
        } finally {
            tables.forEach(Table::release);
        }
    }

    /**
     * Renames a directory whose tables do not verify, so that {@link #open} makes a new one. The store never deletes it.
     *
     * @return its new name
     */
    public static Path setAside(Path directory) {
        return new TableDirectory(directory).setAside();
    }

    /** The directories that {@link #setAside} has made of this one, and that contain a file with the name {@code mark}. */
    public static List<Path> setAsideFrom(Path directory, String mark) {
        return new TableDirectory(directory)
                .damaged().stream()
                        .filter(aside -> Files.exists(aside.resolve(mark)))
                        .toList();
    }

    /** Deletes each directory's mark last, so that the next call finishes an interrupted deletion. */
    public static void deleteSetAside(Path directory, String mark) {
        for (Path aside : setAsideFrom(directory, mark)) {
            try (Stream<Path> files = Files.list(aside)) {
                files.filter(file -> !file.endsWith(mark)).toList().forEach(TableDirectory::deleteAll);
            } catch (IOException failure) {
                throw new StoreFailure("cannot delete " + aside, failure);
            }
            TableDirectory.deleteAll(aside);
        }
    }

    private TableStore(
            Optional<TableDirectory> directory,
            Disk disk,
            Catalog catalog,
            List<Table> tables,
            TableConfig config,
            Executor background,
            MaintenanceLock maintenanceLock) {
        this.directory = directory;
        this.config = config;
        this.background = background;
        this.maintenanceLock = maintenanceLock;
        Manifest manifest = catalog.manifest();
        this.state = new LayeredState(manifest.store(), manifest.position(), tables, this::reportDamage);
        this.inUse = use(disk, catalog, tables);
    }

    private OpenDirectory use(Disk disk, Catalog catalog, List<Table> tables) {
        return new OpenDirectory(disk, catalog, tables, config, background, maintenanceLock, state);
    }

    @Override
    public UUID id() {
        return inUse.catalog().manifest().store();
    }

    @Override
    public Optional<UUID> log() {
        return inUse.catalog().manifest().log();
    }

    @Override
    public void bind(UUID log) {
        Optional<UUID> bound = log();
        if (bound.isPresent() && !bound.get().equals(log)) {
            throw new IllegalStateException("the tables belong to log " + bound.get() + ", not to log " + log);
        }
        if (bound.isEmpty()) {
            inUse.catalog().commit(manifest -> manifest.withLog(log));
        }
    }

    @Override
    public StateMap map() {
        return state;
    }

    @Override
    public void publish(Position position) {
        state.publish(position);
    }

    @Override
    public Position position() {
        return state.position();
    }

    @Override
    public StateView view() {
        return state.view();
    }

    @Override
    public Position durable() {
        return inUse.durable();
    }

    /**
     * The durable state as files that stay until the checkpoint is closed, so that they can be copied. Any thread.
     *
     * @throws IllegalStateException when the store is closed
     */
    public Checkpoint checkpoint() {
        if (closed.get()) {
            throw new IllegalStateException("the store is closed");
        }
        return inUse.catalog().checkpoint();
    }

    /**
     * Makes what is published by now durable soon, although no flush is due. Any thread.
     *
     * @see #checkpoint
     */
    @Override
    public void requestFlush() {
        inUse.requestFlush();
    }

    /**
     * Merges all tables into one, so that no file keeps the history below a compaction, however little that is. Only for the owner, one
     * rewrite at a time.
     *
     * @param compactionRevision positive; the compaction must be published before the next {@link #maintain}
     * @return completed by a later {@link #maintain}, with false if the merge failed, or the disk has no room for it
     */
    public CompletableFuture<Boolean> rewrite(long compactionRevision) {
        return inUse.rewrite(compactionRevision);
    }

    /** Damage that a merge has met. The store goes on, and leaves it to its user to replace the tables. Any thread. */
    public Optional<FoundDamage> mergeDamage() {
        return inUse.mergeDamage();
    }

    /**
     * Keeps all present tables out of merges, so that the owner can write their contents again, and then drop them.
     *
     * @return false, without any effect, while a merge is running, a flushed table waits for the next {@link #maintain}, or the disk has
     *     no room for a second copy
     */
    public boolean isolateTables() {
        return inUse.isolateTables();
    }

    /** Deletes the tables of the last {@link #isolateTables}. Everything that must remain of them has to be durable in newer tables. */
    public void dropIsolatedTables() {
        inUse.dropIsolatedTables();
    }

    @Override
    public Room room() {
        return inUse.room();
    }

    /** Empty while the disk has enough free space. Any thread. */
    public Optional<DiskShortage> diskShortage() {
        return inUse.shortage(directory.map(place -> place.path().toString()).orElse(""));
    }

    @Override
    public void maintain(long nowNanos) {
        inUse.maintain(nowNanos);
    }

    @Override
    public void onDamage(BiConsumer<UUID, String> listener) {
        damageListener = listener;
    }

    /**
     * Reports that something on disk does not verify. Any thread.
     *
     * @param store id of the directory that was read, which a snapshot may have replaced since
     */
    public void reportDamage(UUID store, String damage) {
        damageListener.accept(store, damage);
    }

    @Override
    public void install(Incoming incoming, Replaced former) {
        if (!(incoming instanceof IncomingTables.Complete)) {
            throw new IllegalArgumentException("the snapshot does not consist of table files: " + incoming);
        }
        TableDirectory place =
                directory.orElseThrow(() -> new IllegalStateException("this store has no directory of its own"));
        inUse.close();
        place.replace(former);
        openInstalled(FileDisk.open(place.path()));
        background.execute(place::deleteFormer);
    }

    private void openInstalled(Disk disk) {
        Catalog catalog = Catalog.open(disk, () -> {
            throw new StoreFailure("the newly installed tables are missing");
        });
        List<Table> tables = catalog.openTables();
        inUse = use(disk, catalog, tables);
        state.replaceState(catalog.manifest().store(), catalog.manifest().position(), tables);
        tables.forEach(Table::release);
    }

    @Override
    public void stopWaiting() {
        inUse.disk().stopWaiting();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            inUse.close();
            state.close();
        }
    }
}
