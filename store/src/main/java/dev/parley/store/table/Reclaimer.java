package dev.parley.store.table;

import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.MaintenanceLock.State;
import dev.parley.store.table.MergeRun.Merged;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Reclaims the disk space that a compaction freed: it scans the tables that hold compacted history and, when enough of it
 * can go, merges them into one. Ordinary merges drop history too, but may never come to a large table; they leave these
 * tables alone meanwhile. All nodes have to do this at the same time, so they take turns. Confined to the owner thread.
 *
 * <p>A compaction counts only once it is itself in the tables. A crash would undo one that was still in memory, and reads
 * below its revision would then find what a merge has left of their history.
 */
final class Reclaimer {
    /** It pauses so many times as long as it worked, so that it takes at most a quarter of a processor. */
    private static final int PAUSE_FACTOR = 3;

    private static final String TASK = "reclaim";

    /** How long it waits for a permit before it asks again. */
    private static final Duration PERMIT_WAIT = Duration.ofHours(1);

    private final Disk disk;
    private final Catalog catalog;
    private final MergeReservation reservation;
    private final int spillBytes;
    private final Executor background;
    private final BooleanSupplier stopped;
    private final MaintenanceLock maintenanceLock;
    private Optional<CompletableFuture<Optional<Permit>>> requested = Optional.empty();
    private Permit permit = Permit.FREE;
    private Optional<BackgroundTask<Optional<Merged>>> task = Optional.empty();
    private List<Table> tables = List.of();
    private long doneUpTo;
    private long startedNanos;
    private boolean pausing;
    private long pauseUntilNanos;

    /**
     * @param spillBytes size from which a value is stored outside its table
     * @param stopped polled by the work in the background, which ends early when it is true
     */
    Reclaimer(
            Disk disk,
            Catalog catalog,
            MergeReservation reservation,
            int spillBytes,
            Executor background,
            BooleanSupplier stopped,
            MaintenanceLock maintenanceLock) {
        this.disk = disk;
        this.catalog = catalog;
        this.reservation = reservation;
        this.spillBytes = spillBytes;
        this.background = background;
        this.stopped = stopped;
        this.maintenanceLock = maintenanceLock;
    }

    /** The compaction revision that would still be known after a crash. @param all newest first */
    static long durableCompaction(List<Table> all) {
        return ClusterState.compactionRevision(
                new LayeredMap(List.copyOf(all), Long.MAX_VALUE, new EmptyRanges(Long.MAX_VALUE)));
    }

    /** Those of all tables, newest first, that it does not work on; they are the newest. */
    List<Table> others(List<Table> all) {
        return tables.isEmpty() ? all : all.subList(0, all.indexOf(tables.getFirst()));
    }

    /** @param all newest first; none of them is being merged */
    void startIfDue(List<Table> all, long compactionRevision, long nowNanos) {
        if (task.isPresent() || compactionRevision <= doneUpTo || pausing && nowNanos < pauseUntilNanos) {
            return;
        }
        int first = firstBelow(all, compactionRevision);
        if (first == all.size()) {
            doneUpTo = compactionRevision;
            return;
        }
        Optional<Permit> granted = requestPermit();
        if (granted.isEmpty()) {
            return;
        }
        permit = granted.get();
        doneUpTo = compactionRevision;
        tables = List.copyOf(all.subList(first, all.size()));
        startedNanos = nowNanos;
        List<Table> chosen = tables;
        chosen.forEach(Table::retain);
        task = Optional.of(BackgroundTask.start(background, () -> run(chosen, compactionRevision, granted.get())));
    }

    /** @return empty while it waits for the permit, or when the wait was in vain; the next call then asks again */
    private Optional<Permit> requestPermit() {
        CompletableFuture<Optional<Permit>> answer =
                requested.orElseGet(() -> maintenanceLock.acquire(TASK, PERMIT_WAIT));
        boolean answered = answer.isDone();
        requested = answered ? Optional.empty() : Optional.of(answer);
        return answered ? answer.join() : Optional.empty();
    }

    private static int firstBelow(List<Table> all, long compactionRevision) {
        for (int i = 0; i < all.size(); i++) {
            TableInfo info = all.get(i).info();
            if (info.revisionMin() > 0 && info.revisionMin() <= compactionRevision) {
                return i;
            }
        }
        return all.size();
    }

    private Optional<Merged> run(List<Table> chosen, long compactionRevision, Permit held) {
        MergeEstimate estimate;
        try {
            estimate = MergeEstimate.of(
                    chosen, retention(compactionRevision), () -> stopped.getAsBoolean() || held.state() == State.LOST);
        } catch (CancellationException cancelled) {
            return Optional.empty(); // A scan leaves nothing behind. A merge that has begun goes on without the permit.
        }
        if (!estimate.isWorthAMerge()) {
            return Optional.empty();
        }
        MergeRun run =
                new MergeRun(disk, catalog, spillBytes, chosen, retention(compactionRevision), stopped, () -> {});
        return reservation.within(estimate.keptBytes(), run::run);
    }

    /** Nothing is older than the oldest table, which is always among these. */
    private static MergeRetention retention(long compactionRevision) {
        return new MergeRetention(compactionRevision, true, hash -> false);
    }

    /**
     * Takes the result of a merge that has finished, once.
     *
     * @throws dev.parley.store.storage.StoreFailure when it failed
     */
    Optional<Merged> collectFinished(long nowNanos) {
        if (task.isEmpty() || !task.get().isDone()) {
            return Optional.empty();
        }
        Optional<Merged> merged = task.get().result();
        task = Optional.empty();
        if (merged.isEmpty() && permit.state() == State.LOST) {
            doneUpTo = 0; // The scan may have been cancelled, so it is due again.
        }
        permit.close();
        pausing = true;
        pauseUntilNanos = nowNanos + PAUSE_FACTOR * (nowNanos - startedNanos);
        return merged;
    }

    /** Call it once the result of {@link #collectFinished} is in the place of the tables. */
    void releaseTables() {
        if (task.isEmpty()) {
            tables.forEach(Table::release);
            tables = List.of();
        }
    }

    void close() {
        task.ifPresent(running -> running.abandon(merged -> merged.ifPresent(Merged::discard)));
        task = Optional.empty();
        permit.close();
        requested.ifPresent(answer -> answer.thenAccept(granted -> granted.ifPresent(Permit::close)));
        releaseTables();
    }
}
