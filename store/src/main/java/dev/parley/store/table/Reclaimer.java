package dev.parley.store.table;

import dev.parley.store.storage.DiskShortage.Garbage;
import dev.parley.store.storage.StateStore.Room;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.GarbageSampler.TableGarbage;
import dev.parley.store.table.MaintenanceLock.Permit;
import dev.parley.store.table.MaintenanceLock.State;
import dev.parley.store.table.MergeRun.Merged;
import dev.parley.store.table.ReclaimPlan.Piece;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.Table;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reclaims the disk space that compactions have freed, by rewriting the tables that hold compacted history, one {@linkplain ReclaimPlan
 * piece} at a time. Ordinary merges drop history too, but may never come to a large table; they leave a piece and all older tables alone
 * meanwhile. Each piece is a merge of its own, so a crash loses at most the work on one piece. Confined to the owner thread, except for
 * {@link #garbage}.
 *
 * <p>Automatic compactions are frequent and usually free very little, so each of them only costs an estimate from a {@link GarbageSampler}.
 * A piece is scanned and merged only once a third of it can go, which keeps the work proportional to what is reclaimed. The scan measures
 * exactly how much free space the merge needs. All nodes reach that point at the same time, so they take turns.
 *
 * <p>Once the disk is so full that writes are refused, the reclaimer <i>recovers</i>: it takes small gains too, and neither pauses nor waits
 * for its turn, until nothing is left to gain.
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

    /** The free space changes without notice, so the plan is made again at this interval. */
    private static final long PLAN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /**
     * What a sample has shown.
     *
     * @param historyBytes what a compaction of all history would free in addition; only estimated while recovering
     */
    private record Survey(Map<TableInfo, TableGarbage> tables, long compactionRevision, OptionalLong historyBytes) {
        static final Survey NONE = new Survey(Map.of(), 0, OptionalLong.empty());

        TableGarbage of(Table table) {
            TableGarbage known = tables.get(table.info());
            return known == null ? TableGarbage.none(table.info()) : known;
        }
    }

    /** Tables with the estimate of their sample. A scan's result stays valid for as long as that estimate does not change. */
    private record Sampled(List<TableInfo> tables, MergeEstimate estimate) {
        static Sampled of(List<Table> all, Piece piece) {
            return new Sampled(infos(all.subList(piece.from(), piece.to())), piece.estimate());
        }
    }

    /** @param merged empty if the scan has shown that the merge is not worthwhile or does not fit */
    private record Attempt(Sampled piece, MergeEstimate scanned, Optional<Merged> merged) {}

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
    private Optional<BackgroundTask<Optional<Attempt>>> task = Optional.empty();
    private List<Table> tables = List.of();
    private List<Table> heldForTask = List.of();
    private final GarbageSampler sampler = new GarbageSampler();
    private Optional<BackgroundTask<Optional<Survey>>> sampling = Optional.empty();
    private List<Table> heldForSampling = List.of();
    private Survey survey = Survey.NONE;

    /** The scans that led to no merge. Without them, a nearly full disk would cause a futile scan after each compaction. */
    private final Map<Sampled, MergeEstimate> scanned = new HashMap<>();

    private boolean recovering;
    private volatile Optional<Garbage> garbage = Optional.empty();
    private boolean isSurveyNew;
    private boolean planIsDue = true;
    private long plannedNanos;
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

    /** Those of all tables, newest first, that are newer than the piece that is being rewritten. */
    List<Table> others(List<Table> all) {
        return tables.isEmpty() ? all : all.subList(0, all.indexOf(tables.getFirst()));
    }

    /** Present while recovering, as soon as the tables have been sampled. Any thread. */
    Optional<Garbage> garbage() {
        return garbage;
    }

    /** @param all newest first; none of them is being merged */
    void startIfDue(List<Table> all, long compactionRevision, DiskBudget budget, long nowNanos) {
        recovering |= budget.room() != Room.ENOUGH;
        if (task.isPresent() || sampling.isPresent() || !recovering && pausing && nowNanos < pauseUntilNanos) {
            return;
        }
        boolean isAnswered = requested.isPresent() && requested.get().isDone();
        boolean isCompacted = requested.isEmpty() && compactionRevision > survey.compactionRevision();
        if (!planIsDue && !isAnswered && !isCompacted && nowNanos - plannedNanos < PLAN_INTERVAL_NANOS) {
            return;
        }
        planIsDue = false;
        plannedNanos = nowNanos;
        // A new survey is used at once, or a stream of compactions and flushes could keep any piece from starting.
        if (isSurveyNew || isSurveyed(all, compactionRevision)) {
            isSurveyNew = false;
            plan(all, compactionRevision, new ReclaimPlan(budget, recovering), nowNanos);
        } else {
            startSampling(all, compactionRevision);
        }
    }

    private boolean isSurveyed(List<Table> all, long compactionRevision) {
        List<Table> relevant = all.subList(firstRelevant(all, compactionRevision), all.size());
        return (!recovering || survey.historyBytes().isPresent())
                && survey.compactionRevision() == compactionRevision
                && survey.tables().keySet().containsAll(infos(relevant));
    }

    private void startSampling(List<Table> all, long compactionRevision) {
        List<Table> chosen = holdRelevant(all, firstRelevant(all, compactionRevision));
        heldForSampling = chosen;
        boolean withHistory = recovering;
        sampling = Optional.of(
                BackgroundTask.start(background, () -> Optional.of(sample(chosen, compactionRevision, withHistory))));
    }

    private Survey sample(List<Table> chosen, long compactionRevision, boolean withHistory) {
        Map<TableInfo, TableGarbage> found = new HashMap<>();
        sampler.estimate(chosen, compactionRevision, stopped).forEach(table -> found.put(table.info(), table));
        if (!withHistory) {
            return new Survey(found, compactionRevision, OptionalLong.empty());
        }
        long newest =
                chosen.stream().mapToLong(table -> table.info().revisionMax()).reduce(compactionRevision, Math::max);
        long history = sampler.estimate(chosen, newest, stopped).stream()
                        .mapToLong(TableGarbage::freedBytes)
                        .sum()
                - found.values().stream().mapToLong(TableGarbage::freedBytes).sum();
        return new Survey(found, compactionRevision, OptionalLong.of(history));
    }

    private void plan(List<Table> all, long compactionRevision, ReclaimPlan plan, long nowNanos) {
        List<Piece> sampled =
                plan.pieces(all.stream().map(survey::of).toList(), firstRelevant(all, compactionRevision));
        List<Sampled> names =
                sampled.stream().map(piece -> Sampled.of(all, piece)).toList();
        scanned.keySet().retainAll(names);
        List<Piece> pieces = sampled.stream()
                .map(piece -> piece.with(scanned.getOrDefault(Sampled.of(all, piece), piece.estimate())))
                .toList();
        Optional<Piece> next = plan.next(pieces);
        if (plan.budget().room() != Room.ENOUGH) {
            survey.historyBytes()
                    .ifPresent(history -> garbage =
                            Optional.of(new Garbage(history, plan.freedByAll(pieces), plan.roomForAll(pieces))));
            // A piece that seems too large is scanned too, so that the operator learns exactly how much room it needs.
            next = next.or(() -> plan.blocked(pieces).stream()
                    .filter(piece -> !scanned.containsKey(names.get(pieces.indexOf(piece))))
                    .findFirst());
        } else if (next.isEmpty()) {
            recovering = false;
            garbage = Optional.empty();
        }
        boolean takesTurns = next.filter(piece -> !plan.isUrgent(piece)).isPresent();
        if (!takesTurns) {
            withdrawRequest();
        }
        Optional<Permit> granted = takesTurns ? requestPermit() : Optional.of(Permit.FREE);
        if (next.isPresent() && granted.isPresent()) {
            permit = granted.get();
            startedNanos = nowNanos;
            startPiece(all, compactionRevision, plan, next.get(), names.get(pieces.indexOf(next.get())));
        }
    }

    private void startPiece(List<Table> all, long compactionRevision, ReclaimPlan plan, Piece piece, Sampled name) {
        int first = Math.min(piece.from(), firstRelevant(all, compactionRevision));
        heldForTask = holdRelevant(all, first);
        List<Table> newer = List.copyOf(all.subList(first, piece.from()));
        List<Table> chosen = List.copyOf(all.subList(piece.from(), piece.to()));
        List<Table> older = List.copyOf(all.subList(piece.to(), all.size()));
        tables = chosen;
        Permit held = permit;
        Supplier<MergeRetention> retention = () -> MergeRetention.between(newer, older, compactionRevision);
        task = Optional.of(BackgroundTask.start(background, () -> scan(chosen, retention.get(), held)
                .map(exact -> new Attempt(name, exact, merge(chosen, retention.get(), plan, piece.with(exact))))));
    }

    /** @return empty if it was cancelled. A scan leaves nothing behind, whereas a merge that has begun goes on without the permit. */
    private Optional<MergeEstimate> scan(List<Table> chosen, MergeRetention retention, Permit held) {
        try {
            return Optional.of(
                    MergeEstimate.of(chosen, retention, () -> stopped.getAsBoolean() || held.state() == State.LOST));
        } catch (CancellationException cancelled) {
            return Optional.empty();
        }
    }

    private Optional<Merged> merge(List<Table> chosen, MergeRetention retention, ReclaimPlan plan, Piece piece) {
        if (!plan.confirms(piece)) {
            return Optional.empty();
        }
        var run = new MergeRun(disk, catalog, spillBytes, chosen, retention, plan.partBytes(piece), stopped, () -> {});
        return reservation.within(plan.roomFor(piece), run::run);
    }

    /** The index of the newest table that contains compacted history. While recovering, tables that hold only cells matter too. */
    private int firstRelevant(List<Table> all, long compactionRevision) {
        for (int i = 0; i < all.size(); i++) {
            TableInfo info = all.get(i).info();
            if (recovering || info.revisionMin() > 0 && info.revisionMin() <= compactionRevision) {
                return i;
            }
        }
        return all.size();
    }

    /** Keeps a table open, together with all older tables. */
    private static List<Table> holdRelevant(List<Table> all, int first) {
        List<Table> held = List.copyOf(all.subList(first, all.size()));
        held.forEach(Table::retain);
        return held;
    }

    private static List<TableInfo> infos(List<Table> tables) {
        return tables.stream().map(Table::info).toList();
    }

    /** @return empty while it waits for the permit, or when the wait was in vain; the next call then asks again */
    private Optional<Permit> requestPermit() {
        CompletableFuture<Optional<Permit>> answer =
                requested.orElseGet(() -> maintenanceLock.acquire(TASK, PERMIT_WAIT));
        boolean answered = answer.isDone();
        requested = answered ? Optional.empty() : Optional.of(answer);
        return answered ? answer.join() : Optional.empty();
    }

    private <T> Optional<T> resultOf(BackgroundTask<Optional<T>> finished) {
        try {
            return finished.result();
        } catch (StoreFailure failure) {
            failures.add(failure);
            return Optional.empty();
        }
    }

    void collectSampled() {
        if (sampling.isPresent() && sampling.get().isDone()) {
            Optional<Survey> found = resultOf(sampling.get());
            survey = found.orElse(Survey.NONE);
            isSurveyNew = found.isPresent();
            planIsDue = true;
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
        Optional<Attempt> attempt = resultOf(task.get());
        Optional<Merged> merged = attempt.flatMap(Attempt::merged);
        task = Optional.empty();
        if (merged.isPresent()) {
            // The piece may have held the versions for whose sake newer tables keep tombstones.
            survey = Survey.NONE;
            planIsDue = true;
        } else {
            attempt.ifPresent(futile -> scanned.put(futile.piece(), futile.scanned()));
        }
        permit.close();
        pausing = true;
        pauseUntilNanos = nowNanos + PAUSE_FACTOR * (nowNanos - startedNanos);
        return merged;
    }

    /** Call it once the result of {@link #collectFinished} is in the place of the tables. */
    void releaseTables() {
        if (task.isEmpty()) {
            heldForTask.forEach(Table::release);
            heldForTask = List.of();
            tables = List.of();
        }
    }

    void close() {
        sampling.ifPresent(running -> running.abandon(found -> {}));
        endSampling();
        task.ifPresent(running ->
                running.abandon(attempt -> attempt.flatMap(Attempt::merged).ifPresent(Merged::discard)));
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
