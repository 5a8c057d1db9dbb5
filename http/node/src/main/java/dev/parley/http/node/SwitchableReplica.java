package dev.parley.http.node;

import dev.parley.http.api.cluster.RecentRefusals;
import dev.parley.http.api.cluster.RefusalReason;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.log.LogTail;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.replica.LocalReplica;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What requests meet while the node behind it comes and goes: HTTP listens before there is a replica, and still answers
 * when it stops.
 *
 * <pre>
 *   Shut --> Open --> Closing
 *    |        ^          ^
 *    +--> Reading -------+     the log is out of reach, what is on disk can be read
 * </pre>
 *
 * A conflict between histories leads from any stage to {@code Conflicted}.
 */
final class SwitchableReplica implements Replica {
    private final LongSupplier nanos;
    private final RecentRefusals refusals;
    private final AtomicReference<Current> current =
            new AtomicReference<>(Current.of(new Stage.Shut("starting", false)));

    private volatile boolean isHeld;

    /** @param waiting those who wait for the next stage, because nothing changes in this one */
    private record Current(Stage stage, Set<CompletableFuture<Void>> waiting) {
        static Current of(Stage stage) {
            return new Current(stage, ConcurrentHashMap.newKeySet());
        }
    }

    /** @param nanos a monotonic clock */
    SwitchableReplica(LongSupplier nanos) {
        this.nanos = nanos;
        this.refusals = new RecentRefusals(nanos);
    }

    RecentRefusals refusals() {
        return refusals;
    }

    /** Where the node is in its life. */
    sealed interface Stage {

        default boolean isPermanent() {
            return this instanceof Conflicted conflicted && conflicted.permanent();
        }

        /** @param broken whether only an operator can change it */
        record Shut(String missing, boolean broken) implements Stage {}

        record Reading(String missing, Replica tables) implements Stage {}

        record Open(Replica replica) implements Stage {}

        /** @param permanent whether no other stage can follow */
        record Conflicted(String problem, StateStore store, boolean permanent) implements Stage {}

        /** Requests that run go on; nobody should send new ones. */
        record Closing(Replica replica) implements Stage {}
    }

    void shut(String missing) {
        enter(former -> new Stage.Shut(missing, false));
    }

    void shutBroken(String problem) {
        enter(former -> new Stage.Shut(problem, true));
    }

    void read(String missing, Replica tables) {
        enter(former -> new Stage.Reading(missing, tables));
    }

    void open(Replica replica) {
        enter(former -> new Stage.Open(replica));
    }

    /**
     * Keeps requests from the replica although it is open.
     *
     * @return ends the hold
     */
    Runnable hold() {
        isHeld = true;
        return () -> {
            isHeld = false;
            enter(former -> former);
        };
    }

    /** Refuses all requests until the next stage. The tables stay visible for the status and for access control. */
    void suspend(String problem, StateStore store) {
        enter(former -> new Stage.Conflicted(problem, store, false));
    }

    /** Like {@link #suspend}, but until the node is restarted. */
    void stop(String problem, StateStore store) {
        enter(former -> new Stage.Conflicted(problem, store, true));
    }

    boolean isConflicted() {
        return current.get().stage() instanceof Stage.Conflicted;
    }

    /** Whether the node serves nothing until it is restarted. */
    boolean isStopped() {
        return current.get().stage().isPermanent()
                || isJoined() && !status().problem().isEmpty();
    }

    void close() {
        enter(former -> new Stage.Closing(behind(former)));
    }

    private void enter(UnaryOperator<Stage> next) {
        Current former = current.getAndUpdate(
                now -> Current.of(now.stage().isPermanent() ? now.stage() : next.apply(now.stage())));
        former.waiting().forEach(waiting -> waiting.complete(null));
    }

    /** Whether the node follows the log. */
    boolean isJoined() {
        return current.get().stage() instanceof Stage.Open;
    }

    /** See {@link LocalReplica#silence}. It is zero while the node does not follow the log. */
    Duration silence() {
        return current.get().stage() instanceof Stage.Open(LevelGate gate)
                        && gate.replica() instanceof LocalReplica local
                ? local.silence()
                : Duration.ZERO;
    }

    /** See {@link LevelGate#obstacle}. */
    Optional<String> levelObstacle() {
        return current.get().stage() instanceof Stage.Open(LevelGate gate) ? gate.obstacle() : Optional.empty();
    }

    /** What the node waits for; empty when it is ready. */
    String missing() {
        return switch (current.get().stage()) {
            case Stage.Shut(String missing, boolean broken) -> missing;
            case Stage.Reading(String missing, Replica tables) -> missing;
            case Stage.Open(Replica replica) -> {
                Status status = replica.status();
                yield status.ready() && !isHeld ? "" : status.problem().isEmpty() ? "catching-up" : status.problem();
            }
            case Stage.Conflicted conflicted -> conflicted.problem();
            case Stage.Closing(Replica replica) -> "stopping";
        };
    }

    private Replica behind(Stage now) {
        return switch (now) {
            case Stage.Shut(String missing, boolean broken) -> new Nothing(missing, broken, Optional.empty());
            case Stage.Conflicted conflicted ->
                new Nothing(conflicted.problem(), true, Optional.of(conflicted.store()));
            case Stage.Reading(String missing, Replica tables) -> tables;
            case Stage.Open(Replica replica) -> isHeld ? held(replica) : replica;
            case Stage.Closing(Replica replica) -> replica;
        };
    }

    /** A replica that has broken must still report its problem. */
    private static Replica held(Replica replica) {
        String problem = replica.status().problem();
        return new Nothing(problem, !problem.isEmpty(), Optional.empty());
    }

    private Replica behind() {
        return behind(current.get().stage());
    }

    @Override
    public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
        submit(submission, timeout, AnswerMemory.UNLIMITED, answered);
    }

    @Override
    public void submit(Submission submission, Duration timeout, AnswerMemory memory, Consumer<Result> answered) {
        behind().submit(submission, timeout, memory, result -> {
            RefusalReason.of(result).ifPresent(refusals::add);
            answered.accept(result);
        });
    }

    @Override
    public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
        behind().read(stale, revisionMin, timeout, answered);
    }

    /** Waits through the stages: whoever came before the replica was there is told of what it applies. */
    @Override
    public Registration awaitFirstChange(
            Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
        long deadline = nanos.getAsLong() + timeout.toNanos();
        Current now = current.get();
        CompletableFuture<Registration> later = new CompletableFuture<>();
        Registration first = behind(now.stage()).awaitFirstChange(keyspace, range, since, timeout, change -> {
            Duration left = timeUntil(deadline);
            if (change.found() || left.isZero()) {
                answered.accept(change);
            } else {
                later.complete(awaitNextStage(
                        now, left, () -> awaitFirstChange(keyspace, range, since, timeUntil(deadline), answered)));
            }
        });
        return both(first, later);
    }

    private Duration timeUntil(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
    }

    private Registration awaitNextStage(Current now, Duration atMost, Supplier<Registration> then) {
        CompletableFuture<Void> next = new CompletableFuture<>();
        now.waiting().add(next);
        if (current.get() != now) {
            next.complete(null);
        }
        CompletableFuture<Registration> later = next.completeOnTimeout(null, atMost.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((reached, canceled) -> now.waiting().remove(next))
                .thenApply(reached -> then.get());
        return both(() -> next.cancel(false), later);
    }

    /** Covers a wait and the wait that may continue it, even if that one begins during the cancellation. */
    private static Registration both(Registration first, CompletableFuture<Registration> later) {
        return () -> {
            first.cancel();
            later.thenAccept(Registration::cancel);
        };
    }

    @Override
    public Optional<StateView> view() {
        return behind().view();
    }

    @Override
    public Optional<LogTail> logTail() {
        return behind().logTail();
    }

    @Override
    public Optional<UUID> log() {
        return behind().log();
    }

    @Override
    public boolean isCaughtUp() {
        Stage now = current.get().stage();
        return !(now instanceof Stage.Closing) && behind(now).isCaughtUp();
    }

    @Override
    public Status status() {
        Stage now = current.get().stage();
        Status status = behind(now).status();
        return now instanceof Stage.Closing
                ? new Status(
                        false,
                        false,
                        false,
                        status.leader(),
                        status.epoch(),
                        status.appliedIndex(),
                        status.revision(),
                        status.logBytesLive(),
                        status.trimHeldBy(),
                        status.problem())
                : status;
    }

    /** Stands in while no replica may serve. */
    private record Nothing(String missing, boolean broken, Optional<StateStore> store) implements Replica {
        private Refusal refusal() {
            return broken ? Refusal.BROKEN : Refusal.NOT_READY;
        }

        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            answered.accept(new Result.NotApplied(refusal()));
        }

        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            answered.accept(new Reading.Unavailable(refusal()));
        }

        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            answered.accept(new Change(false, since));
            return Registration.NONE;
        }

        @Override
        public Optional<StateView> view() {
            return store.map(StateStore::view);
        }

        @Override
        public Status status() {
            var position = store.map(StateStore::position).orElse(StateStore.Position.START);
            return new Status(
                    false,
                    false,
                    false,
                    false,
                    0,
                    position.applied().value(),
                    position.revision(),
                    0,
                    List.of(),
                    broken ? missing : "");
        }
    }
}
