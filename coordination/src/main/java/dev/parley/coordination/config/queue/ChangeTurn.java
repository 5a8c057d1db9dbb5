package dev.parley.coordination.config.queue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.Shortage;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.view.ConfigProposal;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The place of one change in the {@link ChangeQueue}, through all of its attempts. Only the request's thread uses it. */
public final class ChangeTurn implements AutoCloseable {
    private static final Duration LENGTH_MIN = Duration.ofSeconds(1);
    private static final Duration LENGTH_MAX = Duration.ofSeconds(30);

    /** A turn must hold two attempts, because changes that began before its reservation can overtake the first. The rest is a margin. */
    private static final int ATTEMPTS_PER_TURN = 4;

    private final ChangeQueue queue;
    private final Claimant claimant;
    private final ChangedPaths paths;
    private final long latestStart;
    private final Runnable beforeWait;
    private LocalChangeOrder.@Nullable Place place;
    private OptionalLong reservation = OptionalLong.empty();
    private OptionalLong attemptStart = OptionalLong.empty();
    private Optional<Shortage> shortage = Optional.empty();
    private long end;
    private long proposal;

    ChangeTurn(ChangeQueue queue, Claimant claimant, ChangedPaths paths, long latestStart, Runnable beforeWait) {
        this.queue = queue;
        this.claimant = claimant;
        this.paths = paths;
        this.latestStart = latestStart;
        this.beforeWait = beforeWait;
    }

    /**
     * Waits until the change may make an attempt. Each further call means that the previous attempt was overtaken.
     *
     * @return why the change gets no turn
     */
    public Optional<Refusal> await(ChangeFootprint footprint) {
        Optional<Refusal> refusal = attemptStart.isEmpty() ? acquire(footprint, LENGTH_MIN) : reacquire(footprint);
        attemptStart = OptionalLong.of(now());
        return refusal;
    }

    /** Why this node's queue had no room, if that was the reason for a refusal. */
    public Optional<Shortage> shortage() {
        return shortage;
    }

    private Optional<Refusal> reacquire(ChangeFootprint footprint) {
        queue.absentVoters.forget(proposal);
        if (now() - latestStart >= 0) {
            return Optional.of(Refusal.TIMED_OUT);
        }
        if (place == null || isOver() || !place.footprint.equals(footprint)) {
            release();
        }
        long length = LENGTH_MIN.toNanos() + ATTEMPTS_PER_TURN * (now() - attemptStart.orElseThrow());
        return reservation.isPresent()
                ? Optional.empty()
                : acquire(footprint, Duration.ofNanos(Math.min(length, LENGTH_MAX.toNanos())));
    }

    private Optional<Refusal> acquire(ChangeFootprint footprint, Duration length) {
        long aheadMax = ChangeQueue.aheadMax(claimant, queue.waiting.of(claimant.user()));
        LocalChangeOrder.Place own = place != null
                ? place
                : queue.local.enter(footprint, paths, aheadMax).orElse(null);
        if (own == null) {
            boolean isOwnShare = aheadMax < ChangeQueue.aheadMax(claimant, 0);
            shortage = Optional.of(new Shortage(ChangeQueue.WAITING.limit(), aheadMax, isOwnShare));
            return Optional.of(Refusal.QUEUE_FULL);
        }
        place = own;
        Optional<Refusal> refusal =
                own.wasFirst() && !isContested(footprint) ? Optional.empty() : waitInLine(own, length);
        end = now() + length.toNanos();
        own.holdUntil(OptionalLong.of(end));
        return refusal;
    }

    private boolean isContested(ChangeFootprint footprint) {
        return attemptStart.isPresent() || queue.cluster.hasConflict(footprint);
    }

    private Optional<Refusal> waitInLine(LocalChangeOrder.Place own, Duration length) {
        shortage = queue.waiting.tryAdd(ChangeQueue.WAITING, claimant, 1);
        if (shortage.isPresent()) {
            return Optional.of(Refusal.QUEUE_FULL);
        }
        try {
            beforeWait.run();
            own.holdUntil(OptionalLong.empty());
            if (!own.awaitFront(latestStart) || now() - latestStart >= 0) {
                return Optional.of(Refusal.TIMED_OUT);
            }
            return isContested(own.footprint) ? awaitOtherNodes(own.footprint, length) : Optional.empty();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return Optional.of(Refusal.STOPPING);
        } finally {
            queue.waiting.add(claimant.user(), -1);
        }
    }

    private Optional<Refusal> awaitOtherNodes(ChangeFootprint footprint, Duration length) {
        // Changes that invalidate nothing run in parallel, so their reservations would fill the list.
        if (attemptStart.isEmpty() && footprint.invalidates().isEmpty()) {
            return queue.cluster.awaitFront(reservation, footprint, latestStart);
        }
        reservation = OptionalLong.of(queue.cluster.nextNumber());
        return queue.cluster
                .reserve(reservation.getAsLong(), footprint, length, latestStart)
                .or(() -> queue.cluster.awaitFront(reservation, footprint, latestStart));
    }

    /** Ties the reservation, if there is one, to the command of the current attempt. */
    public Command enclose(Command command) {
        return reservation.isPresent()
                ? new ComputedChange.UnderReservation(reservation.getAsLong(), (Command.ClientCommand) command)
                : command;
    }

    /** The state machine keeps a reservation only after a refusal of its own guard. After any other, the next attempt needs a new one. */
    public void forgetReservation() {
        reservation = OptionalLong.empty();
    }

    /** Called repeatedly while the members vote on the current attempt. */
    public void stillPending(ConfigProposal pending) {
        if (attemptStart.isPresent() && isOver()) {
            queue.absentVoters.forget(proposal);
            proposal = pending.id();
            queue.absentVoters.overdue(pending);
        }
        if (place != null && (isOver() || queue.absentVoters.areNeededBy(pending))) {
            release();
        }
    }

    private boolean isOver() {
        return now() - end >= 0;
    }

    private long now() {
        return queue.nanos.getAsLong();
    }

    private void release() {
        if (place != null) {
            place.leave();
            place = null;
        }
        reservation.ifPresent(queue.cluster::cancel);
        reservation = OptionalLong.empty();
    }

    @Override
    public void close() {
        queue.absentVoters.forget(proposal);
        release();
    }
}
