package dev.parley.coordination.config.queue;

import dev.parley.store.command.ReservationCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.ChangeReservation;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Makes this node's reservations in the log, and waits for the earlier ones. Thread-safe. */
final class ClusterChangeOrder {
    /** Most reservations end with their proposal, which wakes the waiters. A cancellation makes no revision, so they also poll. */
    private static final long POLL_NANOS = Duration.ofMillis(50).toNanos();

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);

    private final Replica replica;
    private final String node;
    private final Supplier<Set<String>> unreachable;
    private final LongSupplier nanos;
    private final ReservationTimers timers = new ReservationTimers();
    private final AtomicLong lastNumber;

    ClusterChangeOrder(Replica replica, String node, Supplier<Set<String>> unreachable, LongSupplier nanos) {
        this.replica = replica;
        this.node = node;
        this.unreachable = unreachable;
        this.nanos = nanos;
        // Reservations from before a restart may still exist, so the numbers must not begin with a constant.
        this.lastNumber = new AtomicLong(nanos.getAsLong());
    }

    boolean hasConflict(ChangeFootprint footprint) {
        return binding().stream()
                .anyMatch(reservation -> reservation.footprint().conflictsWith(footprint));
    }

    long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    /** @return why the reservation was not confirmed before {@code latestStart} */
    Optional<Refusal> reserve(long number, ChangeFootprint footprint, Duration turn, long latestStart) {
        Duration left = Duration.ofNanos(Math.max(0, latestStart - nanos.getAsLong()));
        var reserve = new ReservationCommand.ReserveTurn(
                number,
                List.copyOf(footprint.reads()),
                List.copyOf(footprint.invalidates()),
                turn.toMillis(),
                left.plus(turn).toMillis());
        return switch (replica.submit(Submission.of(reserve), left)) {
            case Result.Decided decided -> Optional.empty();
            case Result.NotApplied(Refusal why) -> Optional.of(why);
            case Result.Unknown unknown -> {
                submitCancellation(number);
                yield Optional.of(Refusal.TIMED_OUT);
            }
        };
    }

    /**
     * Waits for the conflicting reservations before the change's own, or for all present ones if it has none.
     *
     * @return why the change cannot begin
     */
    Optional<Refusal> awaitFront(OptionalLong own, ChangeFootprint footprint, long latestStart) {
        List<ChangeReservation.Id> ahead = all().stream()
                .takeWhile(reservation -> own.isEmpty() || !isOwn(reservation, own.getAsLong()))
                .filter(reservation -> reservation.footprint().conflictsWith(footprint))
                .map(ChangeReservation::id)
                .toList();
        while (!Thread.currentThread().isInterrupted()) {
            long revision = read(view -> view.position().revision(), 0L);
            if (binding().stream().noneMatch(reservation -> ahead.contains(reservation.id()))) {
                return Optional.empty();
            }
            long left = latestStart - nanos.getAsLong();
            if (left <= 0) {
                return Optional.of(Refusal.TIMED_OUT);
            }
            replica.awaitChange(
                    Keyspace.PROPOSAL, KeyRange.ALL, revision, Duration.ofNanos(Math.min(left, POLL_NANOS)));
        }
        return Optional.of(Refusal.STOPPING);
    }

    /** Cancels a reservation that has not ended with its change. If the cancellation is lost, the turn runs out instead. */
    void cancel(long number) {
        if (all().stream().anyMatch(reservation -> isOwn(reservation, number))) {
            submitCancellation(number);
        }
    }

    private void submitCancellation(long number) {
        replica.submit(Submission.of(new ReservationCommand.CancelReservation(number)), CANCEL_TIMEOUT, result -> {});
    }

    private boolean isOwn(ChangeReservation reservation, long number) {
        return reservation.id().equals(new ChangeReservation.Id(node, number));
    }

    private List<ChangeReservation> binding() {
        List<ChangeReservation> all = all();
        return all.isEmpty() ? all : timers.binding(all, unreachable.get(), nanos.getAsLong());
    }

    private List<ChangeReservation> all() {
        return read(ChangeReservation::all, List.of());
    }

    private <T> T read(Function<StateView, T> reader, T withoutState) {
        return Turns.exempt(() -> replica.view()
                .map(newest -> {
                    try (StateView view = newest) {
                        return reader.apply(view);
                    }
                })
                .orElse(withoutState));
    }
}
