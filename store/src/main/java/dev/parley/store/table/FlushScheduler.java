package dev.parley.store.table;

import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.table.DeletionSweep.Swept;
import dev.parley.store.table.FlushRun.Flushed;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Writes the memtable of one directory to a table in the background, one flush at a time: by its size, by time, by the
 * number of log entries, or on request. Confined to the owner thread, except for {@link #request}.
 */
final class FlushScheduler implements EntrySpill.Flushes {
    private final Disk disk;
    private final Catalog catalog;
    private final TableConfig config;
    private final Executor background;
    private final LayeredState state;
    private final Consumer<Layers> replaceLayers;
    private final FlushSchedule schedule;
    private final EntrySpill spill;
    private final AtomicBoolean requested = new AtomicBoolean();
    private Optional<BackgroundTask<Result>> flushing = Optional.empty();

    /** The tables that the sweep of the running flush reads, even if a merge replaces them meanwhile. */
    private List<Table> heldForSweep = List.of();

    private boolean sweepUnfinished;
    private Position durable;

    private record Result(Flushed flushed, Swept swept) {}

    /** @param replaceLayers publishes other layers that hold the same state */
    FlushScheduler(
            Disk disk,
            Catalog catalog,
            TableConfig config,
            Executor background,
            LayeredState state,
            Consumer<Layers> replaceLayers) {
        this.disk = disk;
        this.catalog = catalog;
        this.config = config;
        this.background = background;
        this.state = state;
        this.replaceLayers = replaceLayers;
        this.durable = catalog.manifest().position();
        this.schedule = new FlushSchedule(config, durable);
        this.spill = new EntrySpill(disk, catalog, config, this);
        state.spillTo(spill);
    }

    /** The position of the last flush that was collected. */
    Position durable() {
        return durable;
    }

    void request() {
        requested.set(true);
    }

    /** Whether the disk does not keep up: both memtables together have outgrown their limit during a flush. */
    boolean isBehind() {
        Layers layers = state.layers();
        long frozenBytes = layers.frozen().map(MemTable::heapBytes).orElse(0L);
        return flushing.isPresent() && layers.active().heapBytes() + frozenBytes > config.memtableBytesMax();
    }

    /** Blocks until the flush under way has ended. */
    void awaitFinished() {
        flushing.ifPresent(BackgroundTask::result);
    }

    /** Puts the table of a finished flush in the place of its memtable. @throws RuntimeException when the flush failed */
    void collectFinished() {
        if (flushing.isPresent() && flushing.get().isDone()) {
            Result result = flushing.get().result();
            Flushed flushed = result.flushed();
            flushing = Optional.empty();
            Layers before = state.layers();
            List<Table> tables = new ArrayList<>();
            flushed.table().ifPresent(tables::add);
            tables.addAll(before.tables());
            replaceLayers.accept(new Layers(
                    before.active(), Optional.empty(), tables, result.swept().ranges()));
            flushed.discard();
            releaseHeld();
            durable = flushed.position();
            sweepUnfinished = result.swept().unfinished();
        }
    }

    @Override
    public void settle() {
        awaitFinished();
        collectFinished();
    }

    @Override
    public void committed(Position position, Layers layers, boolean isSweepUnfinished) {
        replaceLayers.accept(layers);
        schedule.frozen(position);
        durable = position;
        sweepUnfinished = isSweepUnfinished;
    }

    /** Everything that was written must be published: a manifest names the end of a log entry, never its middle. */
    void startIfDue(long nowNanos) {
        if (flushing.isEmpty()
                && (schedule.isDue(nowNanos, state.position(), state.layers().active()) || isRequested())) {
            start();
        }
    }

    /** An unfinished sweep continues with the next flush, so it asks for that flush early. */
    private boolean isRequested() {
        return (requested.getAndSet(false) || sweepUnfinished)
                && !state.position().equals(durable);
    }

    private void start() {
        Layers before = state.layers();
        MemTable frozen = before.active();
        Position position = state.position();
        replaceLayers.accept(new Layers(new MemTable(), Optional.of(frozen), before.tables(), before.deleted()));
        schedule.frozen(position);
        FlushRun run = new FlushRun(disk, catalog, config.spillBytes(), frozen, position);
        List<Table> older = before.tables();
        DeletedRanges deleted = before.deleted();
        older.forEach(Table::retain);
        heldForSweep = older;
        flushing = Optional.of(BackgroundTask.start(background, () -> {
            Flushed flushed = run.run();
            return new Result(
                    flushed, new DeletionSweep(flushed.table(), older, deleted, DeletionSweep.KEYS_MAX).run());
        }));
    }

    private void releaseHeld() {
        heldForSweep.forEach(Table::release);
        heldForSweep = List.of();
    }

    /** Waits for a flush that has begun, and drops its result. */
    void close() {
        flushing.ifPresent(task -> task.abandon(result -> result.flushed().discard()));
        flushing = Optional.empty();
        releaseHeld();
        spill.release();
    }
}
