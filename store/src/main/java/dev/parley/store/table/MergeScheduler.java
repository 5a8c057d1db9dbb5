package dev.parley.store.table;

import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.DiskShortage.Garbage;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.MergeRun.Merged;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Merges the tables of one directory in the background, so that reads have few to search: one ordinary merge at a time,
 * and beside it the {@linkplain Reclaimer merge that a compaction calls for}. Confined to the owner thread.
 *
 * <p>A merge that fails is repeated later. Damage lasts, however, so the tables of a merge that meets it are <i>isolated</i>, together with
 * all older ones. They are still read, but only newer tables are merged, which keeps the number of tables bounded.
 */
final class MergeScheduler {
    private final Disk disk;
    private final Catalog catalog;
    private final TableConfig config;
    private final Executor background;
    private final LayeredState state;
    private final Consumer<Layers> replaceLayers;
    private final MergeReservation reservation;
    private final Reclaimer reclaimer;
    private final MergeThrottle throttle;
    private final MergeFailures failures = new MergeFailures();

    /** Polled by merges under way, on their own threads. */
    private final AtomicBoolean stopped = new AtomicBoolean();

    private Optional<BackgroundTask<Optional<Merged>>> merging = Optional.empty();
    private List<Table> heldForMerge = List.of();
    private boolean mergeMayBeDue = true;
    private int mergeableTables;
    private long durableCompaction;
    private Optional<Rewrite> rewriteWanted = Optional.empty();
    private Optional<Rewrite> rewriting = Optional.empty();
    private Optional<Table> newestIsolated = Optional.empty();

    /** The tables of the last {@link #isolateAll}. Tables that a failed merge isolates later may hold the owner's copies. */
    private List<Table> toDrop = List.of();

    private record Rewrite(long compactionRevision, CompletableFuture<Boolean> result) {}

    /**
     * @param tables of the directory, newest first
     * @param maintenanceLock lets one node after the other reclaim space
     * @param replaceLayers publishes other layers that hold the same state
     */
    MergeScheduler(
            Disk disk,
            Catalog catalog,
            List<Table> tables,
            TableConfig config,
            Executor background,
            MaintenanceLock maintenanceLock,
            LayeredState state,
            Consumer<Layers> replaceLayers) {
        this.disk = disk;
        this.catalog = catalog;
        this.config = config;
        this.background = background;
        this.state = state;
        this.replaceLayers = replaceLayers;
        this.throttle = new MergeThrottle(config.tablesMax());
        this.reservation = new MergeReservation(disk);
        this.reclaimer = new Reclaimer(
                disk, catalog, reservation, config.spillBytes(), background, stopped::get, maintenanceLock, failures);
        this.durableCompaction = Reclaimer.durableCompaction(tables);
    }

    /** A flush or a merge has changed the tables, or a flush has begun: a merge may be due, or find space, by now. */
    void layersReplaced(Layers layers) {
        try {
            durableCompaction = Reclaimer.durableCompaction(layers.tables());
        } catch (DamagedTables damage) {
            // With the earlier revision, merges merely keep more history.
            failures.add(damage);
        }
        mergeMayBeDue = true;
    }

    /** Whether merges do not keep up with flushes, so that reads would have too many tables to search. */
    boolean isBehind() {
        return merging.isPresent() && state.layers().tables().size() > config.tablesBorneMax();
    }

    /** Blocks until the ordinary merge under way has ended. */
    void awaitFinished() {
        throttle.lift();
        merging.ifPresent(BackgroundTask::await);
    }

    /** Puts the result of a finished merge in the place of its tables. */
    void collectFinished() {
        if (merging.isPresent() && merging.get().isDone()) {
            Optional<Merged> merged = resultOf(merging.get());
            merging = Optional.empty();
            merged.ifPresent(this::replaceMerged);
            releaseHeld();
            rewriting.ifPresent(rewrite -> rewrite.result().complete(merged.isPresent()));
            rewriting = Optional.empty();
        }
    }

    private Optional<Merged> resultOf(BackgroundTask<Optional<Merged>> finished) {
        try {
            return finished.result();
        } catch (StoreFailure failure) {
            failures.add(failure);
            if (failure instanceof DamagedTables) {
                newestIsolated = Optional.of(heldForMerge.getFirst());
            }
            mergeMayBeDue = true;
            return Optional.empty();
        }
    }

    /** Any thread. */
    Optional<String> damage() {
        return failures.damage();
    }

    /** See {@link Reclaimer#garbage}. Any thread. */
    Optional<Garbage> garbage() {
        return reclaimer.garbage();
    }

    /** See {@link TableStore#isolateTables}. */
    boolean isolateAll() {
        List<Table> tables = state.layers().tables();
        long bytes =
                tables.stream().mapToLong(table -> table.info().totalBytes()).sum();
        // A scrub reads the manifest, so the damage may be in the table of a flush that has not been collected yet.
        if (merging.isPresent()
                || catalog.manifest().tables().size() > tables.size()
                || reclaimer.others(tables).size() < tables.size()
                || disk.freeBytes() - bytes < config.reserveBytes()) {
            return false;
        }
        newestIsolated = tables.stream().findFirst();
        toDrop = tables;
        return true;
    }

    /** See {@link TableStore#dropIsolatedTables}. */
    void dropIsolated() {
        if (!toDrop.isEmpty()) {
            List<TableInfo> infos = toDrop.stream().map(Table::info).toList();
            catalog.commit(manifest -> manifest.withMerged(infos, List.of()));
            toDrop.forEach(table -> table.replaced(catalog::discard));
            newestIsolated = newestIsolated.filter(table -> !toDrop.contains(table));
            replaceMerged(new Merged(toDrop, List.of()));
            toDrop = List.of();
        }
        if (newestIsolated.isEmpty()) {
            failures.forgetDamage();
        }
    }

    /** Like {@link #collectFinished}, for a merge of the reclaimer. */
    void collectReclaimed(long nowNanos) {
        reclaimer.collectSampled();
        reclaimer.collectFinished(nowNanos).ifPresent(this::replaceMerged);
        reclaimer.releaseTables();
    }

    private void replaceMerged(Merged merged) {
        Layers before = state.layers();
        List<Table> tables = new ArrayList<>(before.tables());
        int at = tables.indexOf(merged.tables().getFirst());
        tables.subList(at, at + merged.tables().size()).clear();
        tables.addAll(at, merged.merged());
        replaceLayers.accept(new Layers(before.active(), before.frozen(), tables, before.deleted()));
        merged.discard();
    }

    void startIfDue(DiskBudget budget, long nowNanos) {
        if (mergeMayBeDue) {
            mergeableTables = (int) state.layers().tables().stream()
                    .filter(table -> !MergePlan.isFull(table.info().totalBytes(), budget.mergeBytesMax()))
                    .count();
        }
        throttle.observe(nowNanos, state.position().revision(), mergeableTables);
        boolean isIntact = newestIsolated.isEmpty() && failures.damage().isEmpty();
        boolean isPaused = failures.isPaused(nowNanos);
        if (!isIntact || isPaused) {
            reclaimer.withdrawRequest();
        }
        if (!isIntact) {
            rewriteWanted.ifPresent(rewrite -> rewrite.result().complete(false));
            rewriteWanted = Optional.empty();
        }
        if (merging.isEmpty() && isRewriteDue()) {
            rewriting = rewriteWanted;
            rewriteWanted = Optional.empty();
            List<Table> tables = state.layers().tables();
            start(tables, new MergePlan(0, tables.size()));
        }
        if (merging.isEmpty() && !isPaused) {
            if (isIntact) {
                reclaimer.startIfDue(state.layers().tables(), durableCompaction, budget, nowNanos);
            }
            if (mergeMayBeDue) {
                mergeMayBeDue = false;
                startPlanned(budget.mergeBytesMax());
            }
        }
    }

    /** See {@link TableStore#rewrite}. */
    CompletableFuture<Boolean> rewrite(long compactionRevision) {
        var rewrite = new Rewrite(compactionRevision, new CompletableFuture<>());
        rewriteWanted = Optional.of(rewrite);
        return rewrite.result();
    }

    private boolean isRewriteDue() {
        List<Table> tables = state.layers().tables();
        return rewriteWanted.isPresent()
                && rewriteWanted.get().compactionRevision() <= durableCompaction
                && reclaimer.others(tables).size() == tables.size();
    }

    private void startPlanned(long bytesMax) {
        List<Table> tables = state.layers().tables();
        List<Long> sizes = reclaimer.others(tables).stream()
                .limit(newestIsolated.map(tables::indexOf).orElse(tables.size()))
                .map(table -> table.info().totalBytes())
                .toList();
        long newestValuesBytes = tables.isEmpty() ? 0 : tables.getFirst().info().valuesBytes();
        if (!MergePlan.canWait(newestValuesBytes, mergeableTables, config.tablesMax())) {
            MergePlan.choose(sizes, config.mergeWidth(), config.tablesMax(), bytesMax)
                    .ifPresent(plan -> start(tables, plan));
        }
    }

    private void start(List<Table> tables, MergePlan plan) {
        List<Table> chosen = tables.subList(plan.from(), plan.to());
        long bytes =
                chosen.stream().mapToLong(table -> table.info().totalBytes()).sum();
        List<Table> older = tables.subList(plan.to(), tables.size());
        MergeRetention retention = new MergeRetention(
                durableCompaction, older.isEmpty(), hash -> older.stream().anyMatch(table -> table.mayHold(hash)));
        heldForMerge = List.copyOf(tables.subList(plan.from(), tables.size()));
        heldForMerge.forEach(Table::retain);
        MergeRun run = new MergeRun(
                disk,
                catalog,
                config.spillBytes(),
                chosen,
                retention,
                MergeRun.ONE_TABLE,
                stopped::get,
                throttle.pauses());
        // A merge that fills the disk would end the node. Without space for it, the next flush has it planned again.
        merging = Optional.of(BackgroundTask.start(background, () -> reservation.within(bytes, run::run)));
    }

    private void releaseHeld() {
        heldForMerge.forEach(Table::release);
        heldForMerge = List.of();
    }

    /** Asks merges under way to stop; {@link #close} waits for them. */
    void stop() {
        stopped.set(true);
        throttle.lift();
    }

    /** Waits for merges that have begun, and drops their results. */
    void close() {
        merging.ifPresent(task -> task.abandon(merged -> merged.ifPresent(Merged::discard)));
        merging = Optional.empty();
        reclaimer.close();
        releaseHeld();
    }
}
