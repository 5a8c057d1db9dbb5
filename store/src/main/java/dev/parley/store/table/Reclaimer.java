package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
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
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Reclaims the disk space that compactions have freed, by merging the tables that hold compacted history into one. Ordinary merges drop
 * history too, but may never come to a large table; they leave these tables alone meanwhile. Confined to the owner thread.
 *
 * <p>Automatic compactions are frequent and usually free very little, so each of them only costs an estimate from a {@link GarbageSampler}.
 * The tables are scanned and merged only once a third of them can go, which keeps the work proportional to what is reclaimed. The scan
 * measures exactly how much free space the merge needs. All nodes reach that point at the same time, so they take turns.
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
    private final MergeFailures failures;
    private Optional<CompletableFuture<Optional<Permit>>> requested = Optional.empty();
    private Permit permit = Permit.FREE;
    private Optional<BackgroundTask<Optional<Merged>>> task = Optional.empty();
    private List<Table> tables = List.of();
    private final GarbageSampler sampler = new GarbageSampler();
    private Optional<BackgroundTask<Optional<MergeEstimate>>> sampling = Optional.empty();
    private List<Table> heldForSampling = List.of();
    private long sampledUpTo;

    /** Present while a sample has shown that a merge is worthwhile, and that merge has not started yet. */
    private Optional<MergeEstimate> due = Optional.empty();

    /**
     * If the last merge did not fit on the disk, how much more it needed than the sample had predicted. Without this correction, a nearly
     * full disk would cause a futile scan after each compaction. Only the background tasks use it, and they never overlap.
     */
    private OptionalLong keptBeyondSample = OptionalLong.empty();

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
            MaintenanceLock maintenanceLock,
            MergeFailures failures) {
        this.disk = disk;
        this.catalog = catalog;
        this.reservation = reservation;
        this.spillBytes = spillBytes;
        this.background = background;
        this.stopped = stopped;
        this.maintenanceLock = maintenanceLock;
        this.failures = failures;
    }

    /** The compaction revision that would still be known after a crash. @param all newest first */
    static long durableCompaction(List<Table> all) {
        return ClusterState.compactionRevision(
                new LayeredMap(List.copyOf(all), Long.MAX_VALUE, new EmptyRanges(Long.MAX_VALUE), DeletedRanges.NONE));
    }

    /** Those of all tables, newest first, that it does not work on; they are the newest. */
    List<Table> others(List<Table> all) {
        return tables.isEmpty() ? all : all.subList(0, all.indexOf(tables.getFirst()));
    }

    /** @param all newest first; none of them is being merged */
    void startIfDue(List<Table> all, long compactionRevision, long nowNanos) {
        if (task.isPresent() || sampling.isPresent() || pausing && nowNanos < pauseUntilNanos) {
            return;
        }
        if (due.isPresent()) {
            MergeEstimate sampled = due.get();
            requestPermit().ifPresent(granted -> startMerge(all, compactionRevision, sampled, granted, nowNanos));
        } else if (compactionRevision > sampledUpTo) {
            sampledUpTo = compactionRevision;
            List<Table> chosen = holdCompacted(all, compactionRevision);
            heldForSampling = chosen;
            if (!chosen.isEmpty()) {
                sampling = Optional.of(BackgroundTask.start(background, () -> sample(chosen, compactionRevision)));
            }
        }
    }

    private void startMerge(
            List<Table> all, long compactionRevision, MergeEstimate sampled, Permit granted, long nowNanos) {
        due = Optional.empty();
        permit = granted;
        startedNanos = nowNanos;
        List<Table> chosen = holdCompacted(all, compactionRevision);
        tables = chosen;
        task = Optional.of(BackgroundTask.start(background, () -> run(chosen, compactionRevision, sampled, granted)));
    }

    /** Keeps the newest table that contains compacted history open, together with all older tables. */
    private static List<Table> holdCompacted(List<Table> all, long compactionRevision) {
        List<Table> chosen = List.copyOf(all.subList(firstBelow(all, compactionRevision), all.size()));
        chosen.forEach(Table::retain);
        return chosen;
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

    /** @return empty unless a merge is worthwhile and may fit on the disk */
    private Optional<MergeEstimate> sample(List<Table> chosen, long compactionRevision) {
        MergeEstimate sampled = sampler.estimate(chosen, compactionRevision, stopped);
        boolean mayFit =
                keptBeyondSample.isEmpty() || sampled.keptBytes() + keptBeyondSample.getAsLong() <= disk.freeBytes();
        return sampled.isWorthAMerge() && mayFit ? Optional.of(sampled) : Optional.empty();
    }

    private Optional<Merged> run(List<Table> chosen, long compactionRevision, MergeEstimate sampled, Permit held) {
        MergeEstimate exact;
        try {
            exact = MergeEstimate.of(
                    chosen,
                    MergeRetention.withOldest(compactionRevision),
                    () -> stopped.getAsBoolean() || held.state() == State.LOST);
        } catch (CancellationException cancelled) {
            return Optional.empty(); // A scan leaves nothing behind. A merge that has begun goes on without the permit.
        }
        // An ordinary merge may have dropped the history while this node waited for its turn.
        if (chosen.isEmpty() || !exact.isNearlyWorthAMerge()) {
            return Optional.empty();
        }
        MergeRun run = new MergeRun(
                disk, catalog, spillBytes, chosen, MergeRetention.withOldest(compactionRevision), stopped, () -> {});
        Optional<Merged> merged = reservation.within(exact.keptBytes(), run::run);
        keptBeyondSample =
                merged.isPresent() ? OptionalLong.empty() : OptionalLong.of(exact.keptBytes() - sampled.keptBytes());
        return merged;
    }

    private <T> Optional<T> resultOf(BackgroundTask<Optional<T>> finished) {
        try {
            return finished.result();
        } catch (StoreFailure failure) {
            failures.add(failure);
            sampledUpTo = 0;
            return Optional.empty();
        }
    }

    void collectSampled() {
        if (sampling.isPresent() && sampling.get().isDone()) {
            due = resultOf(sampling.get());
            endSampling();
        }
    }

    private void endSampling() {
        sampling = Optional.empty();
        heldForSampling.forEach(Table::release);
        heldForSampling = List.of();
    }

    /** Takes the result of a merge that has finished, once. */
    Optional<Merged> collectFinished(long nowNanos) {
        if (task.isEmpty() || !task.get().isDone()) {
            return Optional.empty();
        }
        Optional<Merged> merged = resultOf(task.get());
        task = Optional.empty();
        if (merged.isEmpty() && permit.state() == State.LOST) {
            sampledUpTo = 0; // The scan may have been cancelled, so it is due again.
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
        sampling.ifPresent(running -> running.abandon(estimate -> {}));
        endSampling();
        task.ifPresent(running -> running.abandon(merged -> merged.ifPresent(Merged::discard)));
        task = Optional.empty();
        permit.close();
        withdrawRequest();
        releaseTables();
    }

    /** Call this while no merge may start, because an unused permit would keep the other nodes from reclaiming. */
    void withdrawRequest() {
        requested.ifPresent(answer -> answer.thenAccept(granted -> granted.ifPresent(Permit::close)));
        requested = Optional.empty();
    }
}
