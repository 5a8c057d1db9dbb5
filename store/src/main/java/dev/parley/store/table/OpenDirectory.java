package dev.parley.store.table;

import dev.parley.store.storage.DiskShortage;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateStore.Room;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A table directory in use, and the work in the background that writes to it. A snapshot that is installed brings
 * another one. Confined to the owner thread, except for {@link #catalog}, {@link #mergeDamage}, {@link #room},
 * {@link #shortage} and {@link #requestFlush}.
 */
final class OpenDirectory {
    private final Disk disk;
    private final Catalog catalog;
    private final LayeredState state;
    private final DiskSpace space;
    private final FlushScheduler flushes;
    private final MergeScheduler merges;

    /**
     * Takes over {@code disk}.
     *
     * @param tables those that the catalog names, newest first
     * @param state shows these tables, or will before the first {@link #maintain}
     */
    OpenDirectory(
            Disk disk,
            Catalog catalog,
            List<Table> tables,
            TableConfig config,
            Executor background,
            MaintenanceLock maintenanceLock,
            LayeredState state) {
        this.disk = disk;
        this.catalog = catalog;
        this.state = state;
        catalog.deleteOn(background);
        this.space = new DiskSpace(disk, catalog, config.reserveBytes());
        this.flushes = new FlushScheduler(disk, catalog, config, background, state, this::replaceLayers);
        this.merges = new MergeScheduler(
                disk, catalog, tables, config, background, maintenanceLock, state, this::replaceLayers);
    }

    private void replaceLayers(Layers layers) {
        state.replaceLayers(layers);
        merges.layersReplaced(layers);
    }

    Disk disk() {
        return disk;
    }

    Catalog catalog() {
        return catalog;
    }

    Position durable() {
        return flushes.durable();
    }

    CompletableFuture<Boolean> rewrite(long compactionRevision) {
        flushes.request();
        return merges.rewrite(compactionRevision);
    }

    Optional<FoundDamage> mergeDamage() {
        return merges.damage().map(what -> new FoundDamage(catalog.manifest().store(), what));
    }

    Room room() {
        return space.budget().room();
    }

    /** @param directory where the tables are */
    Optional<DiskShortage> shortage(String directory) {
        DiskBudget budget = space.budget();
        long required = budget.requiredBytes();
        return budget.room() == Room.ENOUGH
                ? Optional.empty()
                : Optional.of(new DiskShortage(
                        directory, budget.freeBytes(), required, required - budget.reserveBytes(), merges.garbage()));
    }

    boolean isolateTables() {
        return merges.isolateAll();
    }

    void dropIsolatedTables() {
        merges.dropIsolated();
    }

    void requestFlush() {
        flushes.request();
    }

    /**
     * Takes over what the background has finished, and starts what is due. It blocks while the disk does not keep up, which
     * delays apply and so bounds the memory and the number of tables.
     */
    void maintain(long nowNanos) {
        space.poll(nowNanos);
        collectFinished();
        merges.collectReclaimed(nowNanos);
        if (!state.isPublished()) {
            return;
        }
        if (flushes.isBehind()) {
            flushes.awaitFinished();
            collectFinished();
        }
        flushes.startIfDue(nowNanos);
        if (merges.isBehind()) {
            merges.awaitFinished();
            collectFinished();
        }
        merges.startIfDue(space.budget(), nowNanos);
    }

    private void collectFinished() {
        flushes.collectFinished();
        merges.collectFinished();
    }

    /** Stops what is under way. Nothing is written here any more; open tables can still be read. */
    void close() {
        disk.stopWaiting();
        merges.stop();
        catalog.close();
        flushes.close();
        merges.close();
        catalog.finishDeleting();
        disk.close();
    }
}
